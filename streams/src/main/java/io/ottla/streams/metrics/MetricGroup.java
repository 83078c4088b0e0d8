package io.ottla.streams.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Avg;
import org.apache.kafka.common.metrics.stats.CumulativeCount;
import org.apache.kafka.common.metrics.stats.CumulativeSum;
import org.apache.kafka.common.metrics.stats.Max;
import org.apache.kafka.common.metrics.stats.Min;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.WindowedCount;
import org.apache.kafka.common.metrics.stats.WindowedSum;

/** The metrics of one client, thread or task. They share their tags and are removed together. */
public final class MetricGroup {
    private final List<Runnable> removals = new ArrayList<>();
    private final Metrics registry;
    private final String group;
    private final Map<String, String> tags;
    private final Sensor.RecordingLevel level;

    MetricGroup(Metrics registry, String group, Map<String, String> tags, Sensor.RecordingLevel level) {
        this.registry = registry;
        this.group = group;
        this.tags = tags;
        this.level = level;
    }

    /** A group whose sensors record at every level. */
    public MetricGroup(Metrics registry, String group, Map<String, String> tags) {
        this(registry, group, tags, Sensor.RecordingLevel.INFO);
    }

    /** A value that is read on demand, from any thread. */
    public <T> void gauge(String name, Supplier<T> value) {
        Gauge<T> gauge = (config, now) -> value.get();
        registry.addMetricIfAbsent(name(name), null, gauge);
        removals.add(() -> registry.removeMetric(name(name)));
    }

    /** A child of this group for sensors of another recording level. They are removed with this group. */
    public MetricGroup at(Sensor.RecordingLevel other) {
        return child(group, Map.of(), other);
    }

    /** A child of this group with further tags. It is removed with this group. */
    public MetricGroup with(Map<String, String> moreTags) {
        return child(group, moreTags, level);
    }

    /** Another group with further tags. It is removed with this group. */
    public MetricGroup child(String name, Map<String, String> moreTags, Sensor.RecordingLevel childLevel) {
        Map<String, String> all = new TreeMap<>(tags);
        all.putAll(moreTags);
        MetricGroup child = new MetricGroup(registry, name, all, childLevel);
        removals.add(child::remove);
        return child;
    }

    /** Whether the configured recording level includes this group's. */
    public boolean enabled() {
        return level.shouldRecord(registry.config().recordLevel().id);
    }

    /** The share of the sample window that the recorded milliseconds fill. */
    public Sensor ratio(String name) {
        Sensor sensor = sensor(name + "-ratio");
        sensor.add(name(name + "-ratio"), new Rate(TimeUnit.MILLISECONDS, new WindowedSum()));
        return sensor;
    }

    /** Minimum, average and maximum. */
    public Sensor range(String name) {
        Sensor sensor = spread(name);
        sensor.add(name(name + "-min"), new Min());
        return sensor;
    }

    /** Total and rate of a counter that is kept elsewhere. The rate covers the time since an earlier reading. */
    public void counter(String name, LongSupplier total) {
        gauge(name + "-total", () -> (double) total.getAsLong());
        registry.addMetricIfAbsent(name(name + "-rate"), null, new CounterRate(total));
        removals.add(() -> registry.removeMetric(name(name + "-rate")));
    }

    /** Rate and total of the recorded amounts. */
    public Sensor amounts(String name) {
        Sensor sensor = sensor(name);
        sensor.add(name(name + "-rate"), new Rate());
        sensor.add(name(name + "-total"), new CumulativeSum());
        return sensor;
    }

    /** Rate and total of the number of recordings. */
    public Sensor calls(String name) {
        Sensor sensor = sensor(name);
        sensor.add(name(name + "-rate"), new Rate(new WindowedCount()));
        sensor.add(name(name + "-total"), new CumulativeCount());
        return sensor;
    }

    /** Calls, with the average and maximum of their duration. */
    public Sensor latency(String name) {
        return addSpread(calls(name), name + "-latency");
    }

    /** The rate of a store's operation, with the average and maximum of its duration. */
    public Sensor operation(String name) {
        Sensor sensor = sensor(name);
        sensor.add(name(name + "-rate"), new Rate(new WindowedCount()));
        return addSpread(sensor, name + "-latency");
    }

    /** Average and maximum. */
    public Sensor spread(String name) {
        return addSpread(sensor(name), name);
    }

    private Sensor addSpread(Sensor sensor, String name) {
        sensor.add(name(name + "-avg"), new Avg());
        sensor.add(name(name + "-max"), new Max());
        return sensor;
    }

    private Sensor sensor(String name) {
        String id = group + new TreeMap<>(tags) + name;
        removals.add(() -> registry.removeSensor(id));
        return registry.sensor(id, level);
    }

    private MetricName name(String name) {
        return new MetricName(name, group, "", new TreeMap<>(tags));
    }

    /** Removes all metrics of this group and its children. The group can be filled again. */
    public void remove() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
