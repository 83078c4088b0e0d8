package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.Optional;
import java.util.SortedMap;

/** A streams group's record in the offsets topic. An empty value deletes what the key had. */
public sealed interface StreamsRecord extends CoordinatorRecord {
    /**
     * An epoch of the group, and what it was begun for.
     *
     * @param readyTopologyEpoch the topology's epoch if all its topics were there, or else -1
     */
    record Epoch(int number, long metadataHash, int readyTopologyEpoch, SortedMap<String, String> settings) {}

    /** The epoch for which the targets were computed, and when (wall clock). */
    record Computed(int epoch, long atMs) {}

    /** The group's epoch. The group exists as long as this record does. */
    record GroupEpoch(String entityId, Optional<Epoch> value) implements StreamsRecord {}

    /** The epoch of the targets. */
    record TargetEpoch(String entityId, Optional<Computed> value) implements StreamsRecord {}

    /** The group's topology, as a member sent it. */
    record TopologySet(String entityId, Optional<Topology> value) implements StreamsRecord {}

    /** Who a member is. */
    record Joined(String entityId, String memberId, Optional<StreamsMember> value) implements StreamsRecord {}

    /** What a member is to have. */
    record Targeted(String entityId, String memberId, Optional<Tasks> value) implements StreamsRecord {}

    /** What a member was told. */
    record Assigned(String entityId, String memberId, Optional<TaskAssignment> value) implements StreamsRecord {}
}
