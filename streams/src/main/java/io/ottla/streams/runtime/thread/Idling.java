package io.ottla.streams.runtime.thread;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * The rule of {@code max.task.idle.ms}: a task goes on without an empty input once that input has had neither records
 * nor lag for this long. Each input has its own clock, so a quiet table delays only the first batch of a busy stream.
 */
final class Idling {
    private final Map<TopicPartition, Long> quietSinceMs = new HashMap<>();
    private final long maxIdleMs;

    Idling(long maxIdleMs) {
        this.maxIdleMs = maxIdleMs;
    }

    void received(TopicPartition input) {
        quietSinceMs.remove(input);
    }

    /** Whether the task has waited long enough for an input whose buffer is empty. An unknown lag counts as lag. */
    boolean waitedFor(TopicPartition input, OptionalLong lag, long nowMs) {
        if (lag.orElse(1) > 0) {
            quietSinceMs.remove(input);
            return false;
        }
        return nowMs - quietSinceMs.merge(input, nowMs, Math::min) >= maxIdleMs;
    }
}
