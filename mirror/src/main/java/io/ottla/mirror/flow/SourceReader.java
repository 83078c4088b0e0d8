package io.ottla.mirror.flow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads the committed records of a plan's partitions. */
final class SourceReader implements AutoCloseable {
    /** The approximate heap size of a record without its data, so that empty records count too. */
    private static final int RECORD_OVERHEAD_BYTES = 100;

    private final CopyPlan plan;
    private final Consumer<byte[], byte[]> consumer;
    private volatile boolean closed;

    /** Consecutive records of one partition. */
    record Chunk(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, int bytes) {}

    SourceReader(CopyPlan plan, Cluster source, Map<TopicPartition, OffsetAndMetadata> offsets) {
        this.plan = plan;
        // A socket buffer of -1 lets the operating system grow the TCP window on long round trips.
        // max.poll.records keeps its default: it is the only limit on the decompressed size of a poll.
        consumer = source.consumer(Map.of(
                "auto.offset.reset",
                "none",
                "receive.buffer.bytes",
                -1,
                "max.partition.fetch.bytes",
                8 << 20,
                "fetch.max.bytes",
                16 << 20));
        consumer.assign(offsets.keySet());
        offsets.forEach((partition, offset) -> {
            consumer.seek(partition, offset);
            plan.flow().backlog().starts(partition, offset.offset(), System.currentTimeMillis());
        });
    }

    synchronized List<Chunk> poll(int chunkBytes) {
        if (closed || consumer.assignment().isEmpty()) {
            throw new CopyPlan.Outdated();
        }
        ConsumerRecords<byte[], byte[]> records = fetch();
        records.nextOffsets()
                .forEach((partition, next) -> plan.flow()
                        .metrics()
                        .read(
                                partition,
                                records.records(partition),
                                next.offset(),
                                consumer.currentLag(partition).orElse(0)));
        return records.partitions().stream()
                .flatMap(partition -> chunks(partition, records.records(partition), chunkBytes).stream())
                .toList();
    }

    /** A chunk ends with the record that reaches {@code chunkBytes}. */
    static List<Chunk> chunks(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, int chunkBytes) {
        List<Chunk> chunks = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < records.size(); i++) {
            bytes += weight(records.get(i));
            if (bytes >= chunkBytes || i == records.size() - 1) {
                chunks.add(
                        new Chunk(partition, records.subList(from, i + 1), (int) Math.min(Integer.MAX_VALUE, bytes)));
                from = i + 1;
                bytes = 0;
            }
        }
        return chunks;
    }

    /** The size of a record with its headers and its overhead. */
    static long weight(ConsumerRecord<byte[], byte[]> record) {
        return RECORD_OVERHEAD_BYTES + size(record.key(), record.value(), record.headers());
    }

    static long size(byte @Nullable [] key, byte @Nullable [] value, Iterable<Header> headers) {
        long bytes = (key == null ? 0L : key.length) + (value == null ? 0 : value.length);
        for (Header header : headers) {
            bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }

    static long size(ConsumerRecord<byte[], byte[]> record) {
        return (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }

    private ConsumerRecords<byte[], byte[]> fetch() {
        try {
            return consumer.poll(Duration.ofMillis(100));
        } catch (LogTruncationException e) {
            e.offsetOutOfRangePartitions().forEach((partition, position) -> {
                OffsetAndMetadata divergent = e.divergentOffsets().get(partition);
                long offset = divergent == null ? position : divergent.offset();
                plan.flow()
                        .problems()
                        .report(
                                "offsets of " + partition,
                                divergent == null
                                        ? "the source was truncated at an unknown offset; the copy may lack records before offset "
                                                + offset
                                        : "the source lost its records from offset " + offset
                                                + "; the copy keeps them");
                consumer.seek(partition, offset);
                plan.flow().backlog().starts(partition, offset, System.currentTimeMillis());
            });
            return ConsumerRecords.empty();
        } catch (OffsetOutOfRangeException e) {
            throw new CopyPlan.Outdated();
        } catch (TopicAuthorizationException e) {
            throw stop(partition -> e.unauthorizedTopics().contains(partition.topic()), e);
        } catch (KafkaException e) {
            // The consumer names the partition of a corrupt batch only in its message.
            List<String> words = List.of(String.valueOf(e.getMessage()).split("\\.?(\\s|$)"));
            throw stop(partition -> words.contains(partition.toString()), e);
        }
    }

    private RuntimeException stop(Predicate<TopicPartition> concerned, KafkaException failure) {
        List<TopicPartition> partitions =
                plan.topicIds().keySet().stream().filter(concerned).toList();
        partitions.forEach(partition -> plan.stopped().stop(partition, failure));
        return partitions.isEmpty() ? failure : new CopyPlan.Outdated();
    }

    /** Waits for a running poll, because a consumer allows one thread at a time. */
    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            consumer.close();
        }
    }
}
