package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;

/** The partitions that a member was told of in its epoch. */
public record ShareAssignment(int memberEpoch, int previousEpoch, PartitionSet partitions) {
    static final ShareAssignment FRESH = new ShareAssignment(0, -1, PartitionSet.EMPTY);
}
