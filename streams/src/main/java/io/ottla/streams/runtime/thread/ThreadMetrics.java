package io.ottla.streams.runtime.thread;

import io.ottla.streams.metrics.MetricGroup;
import io.ottla.streams.metrics.PushedMetrics;
import io.ottla.streams.runtime.Instance;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Sensor;
import org.jspecify.annotations.Nullable;

/** The metrics of one stream thread. They are recorded for each batch, in milliseconds. */
final class ThreadMetrics {
    /** The clients' metrics that add up to the thread's blocked time. */
    private static final Set<String> WAITS = Set.of(
            "io-wait-time-ns-total",
            "io-time-ns-total",
            "committed-time-ns-total",
            "commit-sync-time-ns-total",
            "bufferpool-wait-time-ns-total",
            "flush-time-ns-total",
            "metadata-wait-time-ns-total",
            "txn-init-time-ns-total",
            "txn-begin-time-ns-total",
            "txn-send-offsets-time-ns-total",
            "txn-commit-time-ns-total",
            "txn-abort-time-ns-total");

    /** One kind of work: its calls and its share of the thread's time. */
    private record Work(Sensor calls, Sensor share) {
        void record(long ms) {
            calls.record((double) ms);
            share.record((double) ms);
        }
    }

    private final Instance app;
    private final MetricGroup group;
    private final Work polls;
    private final Work commits;
    private final Work punctuations;
    private final Sensor pollSizes;
    private final Sensor processedRecords;
    private final Sensor processSizes;
    private final Sensor processLatency;
    private final Sensor processShare;
    private final Sensor createdTasks;
    private final Sensor closedTasks;
    private @Nullable PushedMetrics pushed;

    ThreadMetrics(Instance app, String thread) {
        this.app = app;
        group = new MetricGroup(app.metrics(), "stream-thread-metrics", Map.of("thread-id", thread));
        polls = new Work(group.latency("poll"), group.ratio("poll"));
        commits = new Work(group.latency("commit"), group.ratio("commit"));
        punctuations = new Work(group.latency("punctuate"), group.ratio("punctuate"));
        pollSizes = group.spread("poll-records");
        processedRecords = group.amounts("process");
        processSizes = group.spread("process-records");
        processLatency = group.spread("process-latency");
        processShare = group.ratio("process");
        createdTasks = group.calls("task-created");
        closedTasks = group.calls("task-closed");
        long startMs = app.time().milliseconds();
        group.gauge("thread-start-time", () -> startMs);
    }

    /** Adds the gauges, once the thread has its clients. */
    void watch(StreamThread thread) {
        Consumer<?, ?> consumer = thread.group().consumer();
        List<StreamThread.Phase> numbers = List.of(StreamThread.Phase.values());
        group.gauge("state", () -> thread.phase().name());
        group.gauge("idle-by-version", () -> thread.group().idleByVersion() ? 1 : 0);
        group.with(Map.of("process-id", app.processId())).gauge("thread-state", () -> numbers.indexOf(thread.phase()));
        group.gauge(
                "blocked-time-ns-total",
                () -> waitedNs(consumer.metrics())
                        + waitedNs(thread.restorer().consumer().metrics())
                        + thread.output()
                                .client()
                                .map(producer -> waitedNs(producer.metrics()))
                                .orElse(0.0));
        if (app.settings().pushMetrics()) {
            Set<String> threads =
                    new HashSet<>(List.of(thread.getName(), thread.restorer().getName()));
            pushed = new PushedMetrics(
                    name -> threads.contains(name.tags().get("thread-id")),
                    consumer::registerMetricForSubscription,
                    consumer::unregisterMetricFromSubscription);
            app.metrics().addReporter(pushed);
        }
    }

    private static double waitedNs(Map<MetricName, ? extends Metric> client) {
        double total = 0;
        for (Metric metric : client.values()) {
            MetricName name = metric.metricName();
            boolean senderThread =
                    name.group().startsWith("producer") && name.name().startsWith("io-");
            if (!senderThread && WAITS.contains(name.name()) && metric.metricValue() instanceof Number value) {
                total += value.doubleValue();
            }
        }
        return total;
    }

    void polled(int records, long ms) {
        polls.record(ms);
        pollSizes.record(records);
    }

    void processed(int records, long ms) {
        processedRecords.record(records);
        processSizes.record(records);
        processLatency.record((double) ms / records);
        processShare.record((double) ms);
    }

    void punctuated(long ms) {
        punctuations.record(ms);
    }

    void committed(long ms) {
        commits.record(ms);
    }

    void taskCreated() {
        createdTasks.record();
    }

    void taskClosed() {
        closedTasks.record();
    }

    void remove() {
        if (pushed != null) {
            app.metrics().removeReporter(pushed);
        }
        group.remove();
    }
}
