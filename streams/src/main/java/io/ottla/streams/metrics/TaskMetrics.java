package io.ottla.streams.metrics;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.processor.TaskId;

/** The metrics of one task. Those of its nodes, topics and stores are removed with them. */
public final class TaskMetrics {
    public final MetricGroup info;
    public final MetricGroup debug;
    public final Sensor dropped;
    public final Sensor lateness;
    public final Sensor enforced;
    public final Sensor busy;
    public final Sensor restored;
    public final Sensor updated;
    public final Latency process;
    public final Latency punctuate;
    public final AtomicLong restoreRemaining = new AtomicLong();
    public final AtomicLong buffered = new AtomicLong();
    public final AtomicLong cachedBytes = new AtomicLong();

    private final MetricGroup nodes;

    TaskMetrics(Metrics registry, TaskId task) {
        info = new MetricGroup(
                registry,
                "stream-task-metrics",
                Map.of("thread-id", Thread.currentThread().getName(), "task-id", task.toString()));
        debug = info.at(Sensor.RecordingLevel.DEBUG);
        nodes = info.at(Sensor.RecordingLevel.INFO);
        dropped = info.amounts("dropped-records");
        busy = info.ratio("active-process");
        lateness = debug.spread("record-lateness");
        enforced = debug.amounts("enforced-processing");
        restored = info.amounts("restore");
        updated = info.amounts("update");
        process = new Latency(debug.latency("process"));
        punctuate = new Latency(debug.latency("punctuate"));
        info.gauge("restore-remaining-records-total", restoreRemaining::doubleValue);
        info.gauge("active-buffer-count", buffered::doubleValue);
        info.gauge("cache-size-bytes-total", cachedBytes::doubleValue);
    }

    /** Removes the metrics of nodes and topics. The next start of the processors adds them anew. */
    public void removeNodes() {
        nodes.remove();
    }

    /** The metrics of a node, until the processors are closed. */
    public MetricGroup node(String node, Sensor.RecordingLevel level) {
        return nodes.child("stream-processor-node-metrics", Map.of("processor-node-id", node), level);
    }

    /** The metrics of a store. The scope names its kind, such as "rocksdb". */
    public MetricGroup store(String scope, String store, Sensor.RecordingLevel level) {
        return info.child("stream-state-metrics", Map.of(scope + "-state-id", store), level);
    }

    /** The age of the records that pass a node. */
    public EndToEnd endToEnd(String node) {
        return new EndToEnd(node(node, Sensor.RecordingLevel.INFO));
    }

    /** The direction is "consumed" or "produced". */
    public Traffic traffic(String node, String topic, String direction) {
        return new Traffic(
                nodes.child(
                        "stream-topic-metrics",
                        Map.of("processor-node-id", node, "topic", topic),
                        Sensor.RecordingLevel.INFO),
                direction,
                topic);
    }
}
