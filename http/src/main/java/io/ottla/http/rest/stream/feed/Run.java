package io.ottla.http.rest.stream.feed;

import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.SharedRecord;
import io.ottla.limits.records.RecordLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * All records that a partition has for a reader from the offset {@code from} up to {@code to}. Markers and aborted records leave holes.
 *
 * @param epoch a leader epoch in which the log had them all
 */
record Run(TopicPartition partition, long from, long to, int epoch, List<SharedRecord> records, long bytes) {
    static Run of(TopicPartition partition, long from, long to, int epoch, List<SharedRecord> records) {
        long bytes = 0;
        for (SharedRecord record : records) {
            bytes += record.bytes();
        }
        return new Run(partition, from, to, epoch, records, bytes);
    }

    /** The records of a poll, by partition. */
    static Map<TopicPartition, List<SharedRecord>> grouped(List<ConsumerRecord<byte[], byte[]>> polled) {
        Map<TopicPartition, List<SharedRecord>> grouped = new HashMap<>();
        List<SharedRecord> current = List.of();
        ConsumerRecord<byte[], byte[]> previous = null;
        for (ConsumerRecord<byte[], byte[]> record : polled) {
            if (previous == null
                    || previous.partition() != record.partition()
                    || !previous.topic().equals(record.topic())) {
                current = grouped.computeIfAbsent(
                        new TopicPartition(record.topic(), record.partition()), first -> new ArrayList<>());
            }
            current.add(new SharedRecord(record));
            previous = record;
        }
        return grouped;
    }

    /** Whether it has a record above {@link RecordLimit#LARGE_BYTES}, which a {@link RecordReader} gives alone. */
    boolean isLarge() {
        return records.stream().anyMatch(record -> record.bytes() > RecordLimit.LARGE_BYTES);
    }

    /** Its part before this offset. */
    Run before(long end) {
        return end >= to
                ? this
                : of(
                        partition,
                        from,
                        end,
                        epoch,
                        records.stream()
                                .filter(record -> record.record().offset() < end)
                                .toList());
    }
}
