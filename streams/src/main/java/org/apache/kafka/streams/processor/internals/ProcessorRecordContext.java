package org.apache.kafka.streams.processor.internals;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.api.RecordMetadata;

/** The origin of a record, as tests of topic name extractors create it. */
@SuppressWarnings("ArrayRecordComponent") // The raw bytes are passed on, never compared.
public record ProcessorRecordContext(
        long timestamp,
        long offset,
        int partition,
        String topic,
        Headers headers,
        byte[] sourceRawKey,
        byte[] sourceRawValue)
        implements RecordContext, RecordMetadata {
    public ProcessorRecordContext(long timestamp, long offset, int partition, String topic, Headers headers) {
        this(timestamp, offset, partition, topic, headers, null, null);
    }
}
