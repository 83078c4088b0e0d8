package io.ottla.coordinators.group.state.streams;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of one streams group.
 *
 * @param maxMemberBytes the largest description of one member, with its topology
 * @param heartbeatIntervalMs present if an operator set it; otherwise the coordinator's load decides
 * @param initialDelayMs how long an empty group waits for more members
 * @param assignmentIntervalMs the least time between two assignments
 * @param taskOffsetIntervalMs how often members report their {@link ChangelogOffsets}
 */
public record StreamsSettings(
        int maxSize,
        int maxMemberBytes,
        int sessionTimeoutMs,
        OptionalInt heartbeatIntervalMs,
        int initialDelayMs,
        int assignmentIntervalMs,
        int taskOffsetIntervalMs,
        Copies copies) {

    /**
     * The settings that an assignment depends on.
     *
     * @param standbys for each stateful task
     * @param warmups for the whole group
     * @param acceptableLag up to this lag, a copy has caught up
     * @param rackTags the client tags whose values should differ between the copies of a task
     */
    public record Copies(int standbys, int warmups, long acceptableLag, List<String> rackTags) {
        /** As the group's record holds them. A change leads to a new assignment. */
        SortedMap<String, String> stored() {
            return new TreeMap<>(Map.of(
                    "num.standby.replicas", Integer.toString(standbys),
                    "num.warmup.replicas", Integer.toString(warmups),
                    "rack.aware.assignment.tags", String.join(",", rackTags)));
        }
    }
}
