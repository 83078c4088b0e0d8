package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Interval;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;

/** Reads the committed offsets of all new tasks in one call. After a time-out, running tasks get two thirds of the time. */
final class OffsetLookup {
    private static final long STEP_MS = 100;
    private static final long MAX_WAIT_MS = 1000;
    private final Time time;
    private final Consumer<?, ?> consumer;
    private long waitMs = STEP_MS;
    private Interval pause;

    OffsetLookup(Time time, Consumer<?, ?> consumer) {
        this.time = time;
        this.consumer = consumer;
        pause = new Interval(time, 0);
    }

    void run(Collection<ActiveTask> tasks) {
        List<ActiveTask> waiting =
                tasks.stream().filter(ActiveTask::needsOffsets).toList();
        if (waiting.isEmpty() || (waiting.size() < tasks.size() && !pause.due())) {
            return;
        }
        Duration wait = Duration.ofMillis(waitMs);
        try {
            var found = consumer.committed(
                    waiting.stream()
                            .flatMap(task -> task.topicPartitions().stream())
                            .collect(Collectors.toSet()),
                    wait);
            waiting.forEach(task -> task.startAt(found, wait));
            waitMs = STEP_MS;
        } catch (TimeoutException e) {
            pause = new Interval(time, 2 * waitMs);
            waitMs = Math.min(MAX_WAIT_MS, waitMs + STEP_MS);
        }
    }
}
