package io.ottla.streams.testing;

import io.ottla.streams.task.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Applies max.task.idle.ms in the test driver: buffered records wait that long for each empty input. */
public final class IdleInputs {
    private final Map<TopicPartition, Long> emptySinceMs = new HashMap<>();
    private final Task task;
    private final List<TopicPartition> inputs;
    private final long maxIdleMs;

    /** Watches partition 0 of each topic. */
    public IdleInputs(Task task, Set<String> topics, long maxIdleMs) {
        this.task = task;
        this.maxIdleMs = maxIdleMs;
        inputs = topics.stream().map(topic -> new TopicPartition(topic, 0)).toList();
    }

    /** Whether the task holds records back because an input has been empty for less than the idle time. */
    public boolean mustWait(long nowMs) {
        if (maxIdleMs <= 0 || inputs.stream().allMatch(input -> task.buffered(input) == 0)) {
            return false;
        }
        for (TopicPartition input : inputs) {
            if (task.buffered(input) == 0) {
                emptySinceMs.putIfAbsent(input, nowMs);
            } else {
                emptySinceMs.remove(input);
            }
        }
        return emptySinceMs.values().stream().anyMatch(sinceMs -> nowMs - sinceMs < maxIdleMs);
    }
}
