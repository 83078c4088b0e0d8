package io.ottla.mirror.flow;

import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.MirrorMakerBeans;
import io.ottla.mirror.job.Problems;
import io.ottla.mirror.job.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.connect.mirror.Checkpoint;

/** A flow's metrics: MirrorMaker's JMX beans and {@code ottla_mirror_*}. They are updated for each batch. Thread-safe. */
final class FlowMetrics implements AutoCloseable {
    private final MirrorMakerBeans beans;
    private final Naming naming;
    private final Problems problems;
    private final Backlog backlog;
    private final Map<String, String> labels;
    /** A counter appears with the first thing that it counts. */
    private final Map<String, Double> counters = new ConcurrentHashMap<>();

    FlowMetrics(FlowSettings settings, Naming naming, Problems problems, Backlog backlog) {
        beans = new MirrorMakerBeans(settings.source, settings.target);
        this.naming = naming;
        this.problems = problems;
        this.backlog = backlog;
        labels = new TreeMap<>(Map.of("source", settings.source, "target", settings.target));
    }

    /** The values of {@code ottla_mirror_*}. A partition whose lag is unknown has none. */
    List<Sample> samples(long nowMs) {
        List<Sample> samples = new ArrayList<>();
        counters.forEach((name, count) -> samples.add(new Sample(name, labels, count)));
        Map<String, String> current = problems.current();
        samples.add(new Sample("ottla_mirror_problems", labels, current.size()));
        double stalled =
                backlog.stall(current, nowMs).map(stall -> stall.seconds(nowMs)).orElse(0.0);
        samples.add(new Sample("ottla_mirror_stalled_seconds", labels, stalled));
        for (TopicPartition partition : backlog.partitions()) {
            backlog.lag(partition, nowMs).ifPresent(lag -> {
                Map<String, String> all = new TreeMap<>(labels);
                all.put("topic", partition.topic());
                all.put("partition", String.valueOf(partition.partition()));
                samples.add(new Sample("ottla_mirror_lag_records", all, (double) lag.records()));
                samples.add(new Sample("ottla_mirror_lag_seconds", all, lag.seconds()));
            });
        }
        return samples;
    }

    synchronized void read(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long position, long unread) {
        backlog.read(partition, records, position, unread, System.currentTimeMillis());
        if (!records.isEmpty()) {
            recordAges("record-age-ms", partition, records);
        }
    }

    void skipped(int records) {
        count("ottla_mirror_skipped_records_total", records);
    }

    synchronized void copied(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        double bytes = (double) records.stream().mapToLong(SourceReader::size).sum();
        count("ottla_mirror_records_total", records.size());
        count("ottla_mirror_bytes_total", bytes);
        beans.sensor("record", "", naming.rules().remote(partition)).record(records.size());
        beans.sensor("byte", "", naming.rules().remote(partition)).record(bytes);
        recordAges("replication-latency-ms", partition, records);
        backlog.copied(partition, records.get(records.size() - 1), System.currentTimeMillis());
    }

    synchronized void checkpointed(Checkpoint checkpoint, long latencyMs) {
        beans.sensor("checkpoint-latency-ms", checkpoint.consumerGroupId(), checkpoint.topicPartition())
                .record((double) latencyMs);
    }

    private void count(String name, double amount) {
        counters.merge(name, amount, Double::sum);
    }

    private void recordAges(String name, TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        Sensor sensor = beans.sensor(name, "", naming.rules().remote(partition));
        for (var record : List.of(records.get(0), records.get(records.size() - 1))) {
            if (record.timestamp() >= 0) {
                sensor.record((double) (System.currentTimeMillis() - record.timestamp()));
            }
        }
    }

    @Override
    public void close() {
        beans.close();
    }
}
