package io.ottla.actors.partition;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.Arrivals;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.batch.BatchIdentity;
import io.ottla.storage.producer.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/** How a replica reaches tiered storage, which another module implements. No method blocks. */
public interface Tiering {
    /** For a node whose topics are not tiered. */
    Tiering NONE = new Tiering() {
        @Override
        public RemoteLog records(TopicIdPartition partition, TierPointer pointer) {
            throw new IllegalStateException(partition + " is tiered on a node without tiered storage");
        }

        @Override
        public CompletableFuture<Handover> handover(TopicIdPartition partition, TierPointer pointer, long leastOffset) {
            return CompletableFuture.failedFuture(new IllegalStateException("this node has no tiered storage"));
        }

        @Override
        public CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log) {
            return CompletableFuture.failedFuture(new IllegalStateException("this node has no tiered storage"));
        }

        @Override
        public void advance(TopicIdPartition partition, int leaderEpoch, long start) {
            // No partition has a pointer.
        }

        @Override
        public boolean skipsToTail() {
            return false;
        }
    };

    /** Reads the records that this pointer commits. */
    RemoteLog records(TopicIdPartition partition, TierPointer pointer);

    /** Loads the handover at the first end of a stored entry at or above this offset. Completing the future cancels the attempt. */
    CompletableFuture<Handover> handover(TopicIdPartition partition, TierPointer pointer, long leastOffset);

    /** Finds the first offset at which the log and the store have different records. Completing the future cancels the attempt. */
    CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log);

    /**
     * Some batches of a backup.
     *
     * @param aborted at the end of the load, the aborted transactions that began before it and touch its last batches
     * @param arrivals when the cluster took the late records among them
     */
    record Loaded(ByteBuffer batches, List<AbortedTransaction> aborted, Arrivals arrivals) {}

    /**
     * How a log ends below a load's end.
     *
     * @param epoch of its last record; -1 without one
     */
    record Tail(int epoch, Optional<BatchIdentity> batch) {
        /** Every backup continues it. */
        public static final Tail NONE = new Tail(-1, Optional.empty());
    }

    /**
     * Reads the next batches of a load, from the one with this offset on. At the load's end there are none, and the last ones' transactions.
     * The result is empty if the log has other records than the backup.
     */
    default CompletableFuture<Optional<Loaded>> load(TierPointer load, long offset, Tail tail) {
        return CompletableFuture.failedFuture(new IllegalStateException("this node has no store"));
    }

    /** Asks the controller to raise the log start, for as long as this node leads in the epoch. The new pointer arrives with the metadata. */
    void advance(TopicIdPartition partition, int leaderEpoch, long start);

    /** Whether a new follower begins at the store's end, and not at the leader's first local segment (KIP-1023). */
    boolean skipsToTail();
}
