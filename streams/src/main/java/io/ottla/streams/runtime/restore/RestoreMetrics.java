package io.ottla.streams.runtime.restore;

import io.ottla.streams.metrics.MetricGroup;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;

/** The metrics of a {@link RestoreThread}, under the names of Kafka's state updater. Times are in milliseconds. */
final class RestoreMetrics {
    private final MetricGroup group;
    private final Sensor calls;
    private final Sensor records;
    private final Sensor restoring;
    private final Sensor updating;
    private final Sensor checkpointing;
    private final Sensor idling;

    RestoreMetrics(Metrics registry, String thread, ToIntFunction<LocalTask.Phase> tasksIn) {
        group = new MetricGroup(registry, "stream-state-updater-metrics", Map.of("thread-id", thread));
        calls = group.calls("restore-call");
        records = group.amounts("restore-records");
        restoring = group.ratio("active-restore");
        updating = group.ratio("standby-update");
        checkpointing = group.ratio("checkpoint");
        idling = group.ratio("idle");
        group.gauge("active-restoring-tasks", () -> tasksIn.applyAsInt(LocalTask.Phase.RESTORING));
        group.gauge("standby-updating-tasks", () -> tasksIn.applyAsInt(LocalTask.Phase.STANDBY));
        // KafkaStreams.pause() stops no restore.
        group.gauge("active-paused-tasks", () -> 0);
        group.gauge("standby-paused-tasks", () -> 0);
    }

    void read(int count, long ms, boolean active) {
        calls.record();
        records.record(count);
        (active ? restoring : updating).record((double) ms);
    }

    void idled(long ms) {
        idling.record((double) ms);
    }

    void checkpointed(long ms) {
        checkpointing.record((double) ms);
    }

    void remove() {
        group.remove();
    }
}
