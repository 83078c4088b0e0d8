package io.ottla.server.cli.records;

import io.ottla.records.search.Range;
import io.ottla.records.search.RangeReader;
import io.ottla.server.cli.options.ClusterOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Tells whether a line's key is still at its offset. A name does not show that: the line may be of another cluster, or an earlier topic. */
final class Originals implements AutoCloseable {
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(10);

    /** What is read ahead for the next lines of a partition. */
    private static final int AHEAD_OFFSETS = 500;

    private static final int AHEAD_BYTES = 1 << 20;

    private final ClusterOptions cluster;
    private final Map<Integer, Log> logs = new HashMap<>();
    private @Nullable Consumer<byte[], byte[]> consumer;
    private boolean unreadable;

    /** A partition's offsets at its first line, and the hashes of the keys that were read last. */
    private record Log(Range offsets, NavigableMap<Long, Integer> keys) {}

    Originals(ClusterOptions cluster) {
        this.cluster = cluster;
    }

    /** False too if the topic cannot be read, which a producer needs no right to. */
    boolean has(ConsumerRecord<byte[], byte[]> line) {
        try {
            return !unreadable
                    && line.offset() >= 0
                    && Integer.valueOf(hash(line.key())).equals(keyAt(line));
        } catch (KafkaException refusal) {
            unreadable = true;
            return false;
        }
    }

    private @Nullable Integer keyAt(ConsumerRecord<byte[], byte[]> line) {
        TopicPartition partition = new TopicPartition(line.topic(), line.partition());
        Log log = logs.computeIfAbsent(line.partition(), number -> new Log(offsets(partition), new TreeMap<>()));
        long offset = line.offset();
        boolean known = log.keys().floorKey(offset) != null && log.keys().ceilingKey(offset) != null;
        if (!known && offset >= log.offsets().from() && offset < log.offsets().until()) {
            read(
                    partition,
                    new Range(
                            offset,
                            Math.min(offset + AHEAD_OFFSETS, log.offsets().until())),
                    log.keys());
        }
        return log.keys().get(offset);
    }

    private static int hash(byte @Nullable [] key) {
        return key == null ? 0 : Utils.murmur2(key);
    }

    private Range offsets(TopicPartition partition) {
        return new Range(
                consumer().beginningOffsets(List.of(partition), LOOKUP_TIMEOUT).getOrDefault(partition, 0L),
                consumer().endOffsets(List.of(partition), LOOKUP_TIMEOUT).getOrDefault(partition, 0L));
    }

    private void read(TopicPartition partition, Range range, Map<Long, Integer> keys) {
        long deadline = System.nanoTime() + LOOKUP_TIMEOUT.toNanos();
        long[] bytes = {0};
        keys.clear();
        RangeReader.of(consumer())
                .read(
                        Map.of(partition, range),
                        record -> {
                            keys.put(record.offset(), hash(record.key()));
                            bytes[0] += record.serializedKeySize() + record.serializedValueSize();
                            return bytes[0] < AHEAD_BYTES;
                        },
                        () -> System.nanoTime() - deadline > 0);
        unreadable = keys.isEmpty() && System.nanoTime() - deadline > 0;
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            // A fetch that waits at a partition's end would hold the next one up.
            Map<String, Object> settings = TailConsumer.withoutTraces(cluster.clientSettings(Map.of()));
            settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 0);
            consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        return consumer;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
