package io.ottla.mirror.flow;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.ottla.mirror.job.MirrorMakerBeans;
import io.ottla.mirror.job.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.connect.mirror.Checkpoint;

/** A flow's metrics: MirrorMaker's JMX beans and {@code ottla_mirror_*}. They are updated for each batch. Thread-safe. */
final class FlowMetrics implements AutoCloseable {
    private final MirrorMakerBeans beans;
    private final Map<TopicPartition, LagGauges> lags = new HashMap<>();
    private final Naming naming;
    private final Backlog backlog;
    private final MeterRegistry registry;
    private final Tags tags;

    /** The gauges of a partition. Between a lag becoming unknown and their removal, they keep their last values. */
    private final class LagGauges {
        final List<Gauge> gauges;
        private final TopicPartition partition;
        private volatile Backlog.Lag last;

        LagGauges(TopicPartition partition, Backlog.Lag first) {
            this.partition = partition;
            last = first;
            Tags all = tags.and("topic", partition.topic()).and("partition", String.valueOf(partition.partition()));
            gauges = List.of(
                    Gauge.builder("ottla.mirror.lag.records", () -> lag().records())
                            .tags(all)
                            .register(registry),
                    Gauge.builder("ottla.mirror.lag.seconds", () -> lag().seconds())
                            .tags(all)
                            .register(registry));
        }

        private Backlog.Lag lag() {
            Backlog.Lag lag = backlog.lag(partition, System.currentTimeMillis()).orElse(last);
            last = lag;
            return lag;
        }
    }

    FlowMetrics(FlowSettings settings, Naming naming, Problems problems, Backlog backlog, MeterRegistry registry) {
        beans = new MirrorMakerBeans(settings.source, settings.target);
        this.naming = naming;
        this.backlog = backlog;
        this.registry = registry;
        tags = Tags.of("source", settings.source, "target", settings.target);
        Gauge.builder("ottla.mirror.problems", () -> problems.current().size())
                .tags(tags)
                .register(registry);
        Gauge.builder("ottla.mirror.stalled.seconds", () -> {
                    long nowMs = System.currentTimeMillis();
                    return backlog.stall(problems.current(), nowMs)
                            .map(stall -> stall.seconds(nowMs))
                            .orElse(0.0);
                })
                .tags(tags)
                .register(registry);
    }

    /** Gives gauges to the partitions whose lag is known, and removes all others. */
    synchronized void showKnownLags(long nowMs) {
        Map<TopicPartition, Backlog.Lag> known = new HashMap<>();
        backlog.partitions()
                .forEach(partition -> backlog.lag(partition, nowMs).ifPresent(lag -> known.put(partition, lag)));
        for (TopicPartition partition : List.copyOf(lags.keySet())) {
            if (!known.containsKey(partition)) {
                requireNonNull(lags.remove(partition)).gauges.forEach(gauge -> registry.remove(gauge));
            }
        }
        known.forEach((partition, lag) -> lags.computeIfAbsent(partition, unused -> new LagGauges(partition, lag)));
    }

    synchronized void read(
            TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long position, long unread) {
        backlog.read(partition, records, position, unread, System.currentTimeMillis());
        if (!records.isEmpty()) {
            recordAges("record-age-ms", partition, records);
        }
    }

    void skipped(int records) {
        registry.counter("ottla.mirror.skipped.records", tags).increment(records);
    }

    synchronized void copied(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        double bytes = (double) records.stream().mapToLong(SourceReader::size).sum();
        registry.counter("ottla.mirror.records", tags).increment(records.size());
        registry.counter("ottla.mirror.bytes", tags).increment(bytes);
        beans.sensor("record", "", naming.rules().remote(partition)).record(records.size());
        beans.sensor("byte", "", naming.rules().remote(partition)).record(bytes);
        recordAges("replication-latency-ms", partition, records);
        backlog.copied(partition, records.get(records.size() - 1), System.currentTimeMillis());
    }

    synchronized void checkpointed(Checkpoint checkpoint, long latencyMs) {
        beans.sensor("checkpoint-latency-ms", checkpoint.consumerGroupId(), checkpoint.topicPartition())
                .record((double) latencyMs);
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
