package io.ottla.streams.simulation;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** A consumer without a group. Its public methods are those of {@link Consumer} that the engine calls. */
class SimulatedConsumer {
    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    final SimulatedLog log;
    final Set<TopicPartition> assigned = new TreeSet<>(ORDER);
    final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Set<TopicPartition> paused = new HashSet<>();
    private final Random random;

    SimulatedConsumer(SimulatedLog log, Random random) {
        this.log = log;
        this.random = random;
    }

    public void assign(Collection<TopicPartition> partitions) {
        assigned.clear();
        assigned.addAll(partitions);
        positions.keySet().retainAll(assigned);
        paused.retainAll(assigned);
    }

    public Set<TopicPartition> assignment() {
        return new LinkedHashSet<>(assigned);
    }

    void requireAssigned(Collection<TopicPartition> partitions) {
        if (!assigned.containsAll(partitions)) {
            throw new IllegalStateException("The consumer has " + assigned + ", and not " + partitions);
        }
    }

    public void pause(Collection<TopicPartition> partitions) {
        requireAssigned(partitions);
        paused.addAll(partitions);
    }

    public void resume(Collection<TopicPartition> partitions) {
        requireAssigned(partitions);
        paused.removeAll(partitions);
    }

    public Set<TopicPartition> paused() {
        return new HashSet<>(paused);
    }

    public void seek(TopicPartition partition, long offset) {
        requireAssigned(Set.of(partition));
        positions.put(partition, offset);
    }

    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        seek(partition, offset.offset());
    }

    public void seekToBeginning(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> seek(partition, 0));
    }

    public void seekToEnd(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> seek(partition, log.end(partition)));
    }

    public long position(TopicPartition partition, Duration timeout) {
        return positions.get(partition);
    }

    public OptionalLong currentLag(TopicPartition partition) {
        requireAssigned(Set.of(partition));
        return log.absent || !positions.containsKey(partition)
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, log.stableEnd(partition) - positions.get(partition)));
    }

    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return log.describe(topic);
    }

    public List<PartitionInfo> partitionsFor(String topic) {
        return log.describe(topic);
    }

    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = new TreeMap<>(ORDER);
        partitions.forEach(partition -> ends.put(partition, log.stableEnd(partition)));
        return ends;
    }

    /** Whether it stands at the end of each partition of a topic. */
    boolean hasRead(String topic) {
        return log.describe(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .allMatch(partition -> positions.getOrDefault(partition, 0L) == log.end(partition));
    }

    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (TopicPartition partition : assigned) {
            Long from = positions.get(partition);
            boolean answers = !log.absent && !log.offline.contains(partition);
            if (answers && from != null && !paused.contains(partition) && from < log.end(partition)) {
                SimulatedLog.Fetch fetch = log.fetch(partition, from, 1 + random.nextInt(40));
                positions.put(partition, fetch.next());
                next.put(partition, new OffsetAndMetadata(fetch.next()));
                if (!fetch.records().isEmpty()) {
                    records.put(partition, fetch.records());
                }
            }
        }
        return new ConsumerRecords<>(records, next);
    }

    public Map<MetricName, Metric> metrics() {
        return Map.of();
    }

    public void close() {}
}
