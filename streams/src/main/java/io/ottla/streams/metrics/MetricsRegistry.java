package io.ottla.streams.metrics;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.StreamsMetrics;
import org.apache.kafka.streams.processor.TaskId;

/** The metrics that processors and stores register themselves. */
public final class MetricsRegistry implements StreamsMetrics {
    private final Metrics registry;

    /** Wraps the registry of an instance or a test driver. */
    public MetricsRegistry(Metrics registry) {
        this.registry = registry;
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return Collections.unmodifiableMap(registry.metrics());
    }

    @Override
    public Sensor addLatencyRateTotalSensor(
            String scope, String entity, String operation, Sensor.RecordingLevel level, String... tags) {
        return group(scope, entity, level, tags).latency(operation);
    }

    @Override
    public Sensor addRateTotalSensor(
            String scope, String entity, String operation, Sensor.RecordingLevel level, String... tags) {
        return group(scope, entity, level, tags).calls(operation);
    }

    private MetricGroup group(String scope, String entity, Sensor.RecordingLevel level, String[] pairs) {
        if (pairs.length % 2 != 0) {
            throw new IllegalArgumentException("Tags must be pairs of name and value");
        }
        Map<String, String> tags =
                new HashMap<>(Map.of("thread-id", Thread.currentThread().getName(), scope + "-id", entity));
        for (int i = 0; i < pairs.length; i += 2) {
            tags.put(pairs[i], pairs[i + 1]);
        }
        return new MetricGroup(registry, "stream-" + scope + "-metrics", tags, level);
    }

    @Override
    public Sensor addSensor(String name, Sensor.RecordingLevel level) {
        return registry.sensor(name, level);
    }

    @Override
    public Sensor addSensor(String name, Sensor.RecordingLevel level, Sensor... parents) {
        return registry.sensor(name, level, parents);
    }

    @Override
    public void removeSensor(Sensor sensor) {
        registry.removeSensor(sensor.name());
    }

    /** Registers the metrics of a task under the name of the calling thread. */
    public TaskMetrics forTask(TaskId task) {
        return new TaskMetrics(registry, task);
    }
}
