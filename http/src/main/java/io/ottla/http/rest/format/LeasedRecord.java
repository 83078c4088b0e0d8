package io.ottla.http.rest.format;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A record of a queue, which is told with the receipt and the duration of its lease. */
public final class LeasedRecord extends ConsumerRecord<byte[], byte[]> {
    private final ConsumerRecord<byte[], byte[]> plain;
    private final String receipt;
    private final int leaseMs;
    private final long leaseEndsAtMs;

    /** The record with its lease. */
    public LeasedRecord(ConsumerRecord<byte[], byte[]> record, String receipt, int leaseMs) {
        super(
                record.topic(),
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.timestampType(),
                record.serializedKeySize(),
                record.serializedValueSize(),
                record.key(),
                record.value(),
                record.headers(),
                record.leaderEpoch(),
                record.deliveryCount());
        this.plain = record;
        this.receipt = receipt;
        this.leaseMs = leaseMs;
        this.leaseEndsAtMs = System.currentTimeMillis() + leaseMs;
    }

    /** The record without its lease. */
    public ConsumerRecord<byte[], byte[]> plain() {
        return plain;
    }

    /** What acknowledges the record. */
    public String receipt() {
        return receipt;
    }

    /** When the lease ends unless it is renewed, by this node's wall clock. A streamed record may wait in buffers. */
    public long leaseEndsAtMs() {
        return leaseEndsAtMs;
    }

    /** How long the lease lasts unless it is renewed. */
    public int leaseMs() {
        return leaseMs;
    }
}
