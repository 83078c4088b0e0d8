package io.ottla.http.rest.format;

import io.ottla.limits.records.RecordLimit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Sizes of records, in bytes. */
public final class RecordSize {
    private static final int OVERHEAD_BYTES = 100;

    private RecordSize() {}

    /** Key and value. */
    public static long payload(ConsumerRecord<?, ?> record) {
        return (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
    }

    /** Key, value, headers and the record's other fields. */
    public static long total(ConsumerRecord<?, ?> record) {
        long bytes = OVERHEAD_BYTES + payload(record);
        for (Header header : record.headers()) {
            bytes += RecordLimit.HEADER_BYTES
                    + header.key().length()
                    + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
