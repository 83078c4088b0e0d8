package io.ottla.coordinators.share.state;

import io.ottla.storage.EpochStart;
import java.util.List;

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

        /** The read of a leader below level 4, whose writes have no {@link Revision}. */
        public Read(SharePartitionId id, int leaderEpoch) {
            this(id, leaderEpoch, 0, List.of());
        }
    }

    /** Adds a leader's progress to the state. */
    record Write(SharePartitionId id, StoredState state) implements StateRequest {}

    /** Reads the state, and fences nobody. */
    record Summarize(SharePartitionId id) implements StateRequest {}

    /** Deletes the state. */
    record Delete(SharePartitionId id) implements StateRequest {}
}
