package io.ottla.coordinators.share.state;

/** A request to the share coordinator. Each may be repeated without harm. */
public sealed interface StateRequest {
    /** The share partition it is about. */
    SharePartitionId id();

    /** Creates the state. With a start offset and a higher state epoch, it also replaces an existing one. */
    record Initialize(SharePartitionId id, int stateEpoch, long startOffset) implements StateRequest {}

    /** Reads the state for the partition's leader, and fences earlier leaders. */
    record Read(SharePartitionId id, int leaderEpoch, long writer) implements StateRequest {
        /** The read of a leader below level 4, whose writes have no {@link Revision}. */
        public Read(SharePartitionId id, int leaderEpoch) {
            this(id, leaderEpoch, 0);
        }
    }

    /** Adds a leader's progress to the state. */
    record Write(SharePartitionId id, StoredState state) implements StateRequest {}

    /** Reads the state, and fences nobody. */
    record Summarize(SharePartitionId id) implements StateRequest {}

    /** Deletes the state. */
    record Delete(SharePartitionId id) implements StateRequest {}
}
