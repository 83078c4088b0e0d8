package io.ottla.coordinators.share.state;

import io.ottla.storage.epoch.EpochStart;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** A request to the share coordinator. Each may be repeated without harm. */
public sealed interface StateRequest {
    /** The share partition it is about. */
    SharePartitionId id();

    /** Creates the state. With a start offset and a higher state epoch, it also replaces an existing one. */
    record Initialize(SharePartitionId id, int stateEpoch, long startOffset) implements StateRequest {}

    /**
     * Reads the state for the partition's leader, and fences earlier leaders.
     *
     * @param epochs where the newest leader epochs begin in the leader's log, in rising order
     */
    record Read(SharePartitionId id, int leaderEpoch, long writer, List<EpochStart> epochs) implements StateRequest {
        private static final int MAX_EPOCHS = 1_000;

        /** Keeps the newest epochs. */
        public Read {
            epochs = List.copyOf(epochs.subList(Math.max(0, epochs.size() - MAX_EPOCHS), epochs.size()));
        }

        /** A read as Kafka's API has it. Its caller's writes have no {@link Revision}. */
        public Read(SharePartitionId id, int leaderEpoch) {
            this(id, leaderEpoch, 0, List.of());
        }
    }

    /**
     * Adds a leader's progress to the state.
     *
     * @param since 0 if the state is whole. Otherwise it has only the batches that have changed since the leader's write of this sequence
     */
    record Write(SharePartitionId id, StoredState state, long since) implements StateRequest {
        /** The answer of a coordinator that has lost the write which a change builds on. The leader then sends the whole state. */
        public static final Errors WHOLE_STATE_NEEDED = Errors.INVALID_FETCH_SESSION_EPOCH;

        /** A write of the whole state. */
        public Write(SharePartitionId id, StoredState state) {
            this(id, state, 0);
        }
    }

    /** Reads the state, and fences nobody. */
    record Summarize(SharePartitionId id) implements StateRequest {}

    /** Deletes the state. */
    record Delete(SharePartitionId id) implements StateRequest {}
}
