package io.ottla.limits.records;

import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** Stands for a record beyond the {@link RecordLimit}. It has no key, value or headers, and must not be shown or copied as if it had none. */
public final class OversizedRecord extends ConsumerRecord<byte[], byte[]> {
    private final long bytes;

    @SuppressWarnings("NullAway") // Kafka's record takes null keys and values.
    OversizedRecord(TopicPartition partition, long offset, long timestamp, TimestampType type, long bytes) {
        super(
                partition.topic(),
                partition.partition(),
                offset,
                timestamp,
                type,
                NULL_SIZE,
                NULL_SIZE,
                null,
                null,
                new RecordHeaders(),
                Optional.empty());
        this.bytes = bytes;
    }

    /** What it would take on the heap. */
    public long bytes() {
        return bytes;
    }

    /** Names its size and the limit. */
    public String reason() {
        return RecordLimit.tooLarge(bytes);
    }
}
