package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.storage.LogSlice;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * What a fetch got from one partition.
 *
 * @param records the batches that hold the acquired offsets; whoever takes this must release them
 * @param suspect whether the records have failed so often that they come apart from others
 * @param cut the acquired records alone, in the place of {@code records}
 */
public record Delivered(
        SharePartitionId id,
        Errors error,
        @Nullable LogSlice records,
        @Nullable MemoryRecords cut,
        List<Acquired> acquired,
        boolean suspect) {
    /** The partition cannot deliver. */
    public static Delivered refused(SharePartitionId id, Errors error) {
        return new Delivered(id, error, null, null, List.of(), false);
    }

    int bytes() {
        return records != null ? records.length() : cut == null ? 0 : cut.sizeInBytes();
    }
}
