package io.ottla.mirror.job;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Asks a leader where a leader epoch ends (KIP-320). Clients ask that only to validate a position. */
public final class EpochEnd {
    private static final long BEYOND_ALL = Long.MAX_VALUE - 1;

    private EpochEnd() {}

    /**
     * The end, with the last epoch before it; empty if the leader does not know. Blocks.
     *
     * @param asker has {@code auto.offset.reset=none} and no assignment
     */
    public static Optional<OffsetAndMetadata> of(Consumer<?, ?> asker, TopicPartition partition, int epoch) {
        asker.assign(List.of(partition));
        try {
            // A position is validated only if the leader is known.
            asker.endOffsets(List.of(partition));
            asker.seek(partition, new OffsetAndMetadata(BEYOND_ALL, Optional.of(epoch), ""));
            asker.position(partition);
            return Optional.empty();
        } catch (LogTruncationException e) {
            return Optional.ofNullable(e.divergentOffsets().get(partition));
        } finally {
            asker.unsubscribe();
        }
    }
}
