package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.GroupError;
import java.util.List;
import java.util.Optional;

/**
 * A share group for administrators.
 *
 * @param refusal present if there is no description
 * @param initialized the partitions that have a stored state
 * @param added the other partitions of their topics that will begin at their first record
 */
public record ShareGroupDescription(
        Optional<GroupError> refusal,
        String state,
        int epoch,
        int targetEpoch,
        List<Member> members,
        PartitionSet initialized,
        PartitionSet added) {
    /** The name of the only assignor. */
    public static final String ASSIGNOR = "simple";

    /** One member. */
    public record Member(String id, ShareSubscription subscription, ShareAssignment assignment) {}

    /** No description, for this reason. */
    public static ShareGroupDescription refused(GroupError refusal) {
        return new ShareGroupDescription(
                Optional.of(refusal), "", 0, 0, List.of(), PartitionSet.EMPTY, PartitionSet.EMPTY);
    }
}
