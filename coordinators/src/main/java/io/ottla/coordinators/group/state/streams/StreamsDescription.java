package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.GroupError;
import java.util.List;
import java.util.Optional;

/**
 * A streams group for administrators.
 *
 * @param refusal present if there is no description
 * @param topology with the partition counts of its internal topics, once they all exist
 */
public record StreamsDescription(
        Optional<GroupError> refusal,
        String state,
        int epoch,
        int targetEpoch,
        Topology topology,
        List<Member> members) {

    /** The name of the only assignor. */
    public static final String ASSIGNOR = "sticky";

    /** One member. */
    public record Member(
            String id, StreamsMember traits, TaskAssignment current, Tasks target, ChangelogOffsets progress) {}

    /** No description, for this reason. */
    public static StreamsDescription refused(GroupError refusal) {
        return new StreamsDescription(Optional.of(refusal), "", 0, 0, Topology.NONE, List.of());
    }
}
