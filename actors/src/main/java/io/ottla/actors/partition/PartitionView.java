package io.ottla.actors.partition;

import io.ottla.storage.LogView;

/**
 * A replica's state for readers: role, epoch and log, published as one object so that they are checked and read
 * together (safety rule R4).
 *
 * @param role what this replica is
 * @param leaderEpoch the epoch of the partition's leader
 * @param log the log as it stood when this view was published
 * @param electedAtOffset where the log ended when the leader began this epoch, which the log of a mirror does not record
 */
public record PartitionView(Role role, int leaderEpoch, LogView log, long electedAtOffset) {

    /** What a replica can be. */
    public enum Role {
        LEADING,
        FOLLOWING,
        /** Not opened yet, or its disk failed. */
        OFFLINE
    }

    /** Whether this replica leads. */
    public boolean leads() {
        return role == Role.LEADING;
    }

    PartitionView resigned() {
        return new PartitionView(Role.FOLLOWING, leaderEpoch, log, electedAtOffset);
    }
}
