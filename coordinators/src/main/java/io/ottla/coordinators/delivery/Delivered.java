package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.storage.LogSlice;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a fetch got from one partition.
 *
 * @param records the batches that hold the acquired offsets; whoever takes this must release them
 */
public record Delivered(
        SharePartitionId id, Errors error, @Nullable LogSlice records, List<Acquired> acquired) {
    /** The partition cannot deliver. */
    public static Delivered refused(SharePartitionId id, Errors error) {
        return new Delivered(id, error, null, List.of());
    }
}
