package io.ottla.connect.source;

import io.ottla.connect.task.TaskMemory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The offsets that a run has committed last. A source may bring a further record with such an offset. If the run then fails before that
 * record is written, a restart would go on behind it (safety rule P6). Thread-safe.
 */
final class CommittedOffsets {
    private static final int MAX_PARTITIONS = 10_000;

    private final TaskMemory memory;

    /** The partition with the oldest commit comes first. */
    private final Map<Map<String, ?>, Map<String, ?>> last = new LinkedHashMap<>();

    CommittedOffsets(TaskMemory memory) {
        this.memory = memory;
    }

    synchronized void committed(Map<Map<String, ?>, Map<String, ?>> offsets) {
        offsets.forEach((partition, offset) -> {
            last.remove(partition);
            if (isPosition(offset)) {
                last.put(partition, new LinkedHashMap<>(offset));
            }
            if (last.size() > MAX_PARTITIONS) {
                last.remove(last.keySet().iterator().next());
            }
        });
    }

    /** A restart begins a snapshot anew, and an offset without values leads nowhere. */
    private static boolean isPosition(Map<String, ?> offset) {
        return offset != null
                && !TaskMemory.isInSnapshot(offset)
                && offset.values().stream().anyMatch(Objects::nonNull);
    }

    /** The run has failed, and these are the offsets of the first unwritten record of each partition. */
    synchronized void failedBefore(Map<Map<String, ?>, Map<String, ?>> unwritten) {
        unwritten.forEach((partition, offset) -> {
            if (offset != null && offset.equals(last.get(partition))) {
                memory.forbidRestart("The offset " + offset + " of source partition " + partition
                        + " is committed, and a record with that offset is not written. A restart may skip it, so the task stays"
                        + " failed. Stop the connector, set an earlier offset, and resume it.");
            }
        });
    }
}
