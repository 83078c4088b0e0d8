package io.ottla.streams.task;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** The input record that caused the current work. A punctuation has no topic. */
@SuppressWarnings("ArrayRecordComponent") // The bytes are passed on and never compared.
public record Origin(
        @Nullable String topic,
        int partition,
        long offset,
        long timestamp,
        Headers headers,
        byte @Nullable [] sourceRawKey,
        byte @Nullable [] sourceRawValue)
        implements RecordContext, RecordMetadata {
    /** The origin of what a punctuator forwards. */
    public static Origin at(long timestamp) {
        return new Origin(null, -1, -1, timestamp, new RecordHeaders(), null, null);
    }

    static Origin of(ConsumerRecord<byte[], byte[]> raw, long timestamp) {
        return new Origin(raw.topic(), raw.partition(), raw.offset(), timestamp, raw.headers(), raw.key(), raw.value());
    }

    static Origin of(RecordContext source, long timestamp, Headers headers) {
        return new Origin(
                source.topic(),
                source.partition(),
                source.offset(),
                timestamp,
                headers,
                source.sourceRawKey(),
                source.sourceRawValue());
    }

    /** The origin of a record without the record's bytes, for keeping it in a cache. */
    public static Origin withoutBytes(RecordContext source) {
        return new Origin(
                source.topic(), source.partition(), source.offset(), source.timestamp(), source.headers(), null, null);
    }
}
