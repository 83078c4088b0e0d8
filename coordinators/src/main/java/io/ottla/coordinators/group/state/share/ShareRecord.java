package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.Optional;

/** A share group's record in the offsets topic. An empty value deletes what the key had. */
public sealed interface ShareRecord extends CoordinatorRecord {
    /** An epoch, with the hash of the group's topics or the time of the assignment. */
    record Stamp(int epoch, long mark) {}

    /** The group's epoch. The group exists as long as this record does. */
    record GroupEpoch(String entityId, Optional<Stamp> value) implements ShareRecord {}

    /** The epoch for which the targets were computed. */
    record TargetEpoch(String entityId, Optional<Stamp> value) implements ShareRecord {}

    /** What a member wants. */
    record Subscribed(String entityId, String memberId, Optional<ShareSubscription> value) implements ShareRecord {}

    /** What a member is to have. */
    record Targeted(String entityId, String memberId, Optional<PartitionSet> value) implements ShareRecord {}

    /** What a member was told. */
    record Assigned(String entityId, String memberId, Optional<ShareAssignment> value) implements ShareRecord {}

    /** The partitions that have a state. */
    record States(String entityId, Optional<StatePartitions> value) implements ShareRecord {}
}
