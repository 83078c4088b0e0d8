package io.ottla.streams.testing;

import io.ottla.streams.metrics.MetricsRegistry;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.Placement;
import io.ottla.streams.task.TaskHost;
import java.io.File;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** A host without a cluster: a manual clock, one partition for each topic, and output in a queue. */
public final class LocalHost implements TaskHost {
    public final Queue<ProducerRecord<byte[], byte[]>> sent = new ArrayDeque<>();
    public final Map<String, StateStore> globals = new HashMap<>();
    public long now;
    /** The count that partitioners see. All records still go to one task. */
    public int partitions = 1;
    /** Whether a test may end the task between two commits. */
    public boolean killable;

    /** Set the recording level before the first task is created. */
    public final MetricConfig metricConfig = new MetricConfig();

    private final MetricsRegistry metrics = new MetricsRegistry(new Metrics(metricConfig, new ManualTime()));
    private final Function<TaskId, File> directories;
    private final CacheBudget budget;

    /** The host's clock, for the rates of its metrics. */
    private final class ManualTime implements Time {
        @Override
        public long milliseconds() {
            return now;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(now);
        }

        @Override
        public void sleep(long ms) {
            throw new UnsupportedOperationException("metrics do not sleep");
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException("metrics do not wait");
        }
    }

    /** Starts at time 0. The function gives each task its folder. */
    public LocalHost(Function<TaskId, File> directories, CacheBudget budget) {
        this.directories = directories;
        this.budget = budget;
    }

    /** Fills in the required settings that a test does not need. */
    public static StreamsConfig config(Properties given) {
        Map<Object, Object> all = new HashMap<>(given);
        all.putIfAbsent("application.id", "dummy-topology-test-driver-app-id-" + UUID.randomUUID());
        all.putIfAbsent("bootstrap.servers", "unused.invalid:9092");
        // The simulated clock may never advance, so final results must not wait for it.
        all.putIfAbsent("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        all.putIfAbsent("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        return new StreamsConfig(all);
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record, String node, @Nullable RecordContext source) {
        sent.add(record);
    }

    @Override
    public int partitionCount(String topic) {
        return partitions;
    }

    @Override
    public Placement placement() {
        return Placement.WHOLE;
    }

    @Override
    public boolean keepsUncommittedWrites() {
        return killable;
    }

    @Override
    public long wallClockMs() {
        return now;
    }

    @Override
    public File stateDir(TaskId task) {
        return directories.apply(task);
    }

    @Override
    public MetricsRegistry metrics() {
        return metrics;
    }

    @Override
    public CacheBudget cacheBudget() {
        return budget;
    }

    @Override
    public @Nullable StateStore globalStore(String name) {
        return globals.get(name);
    }
}
