package io.ottla.coordinators.group.state.streams;

import java.util.Map;

/**
 * How far a member's copies of state are, as sums over each task's changelogs. It is not stored: members report it again to a new
 * coordinator.
 */
public record ChangelogOffsets(Map<Task, Long> offsets, Map<Task, Long> endOffsets) {
    static final ChangelogOffsets UNKNOWN = new ChangelogOffsets(Map.of(), Map.of());

    boolean hasCaughtUp(Task task, long acceptableLag) {
        Long offset = offsets.get(task);
        Long end = endOffsets.get(task);
        return offset != null && end != null && offset >= 0 && end >= 0 && end - offset <= acceptableLag;
    }
}
