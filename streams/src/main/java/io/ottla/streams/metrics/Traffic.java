package io.ottla.streams.metrics;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Counts the records and bytes between one node and one topic. It has a single writer and takes no lock. */
public final class Traffic {
    /** Timestamp, offset and partition, which Kafka's metrics include in the size of a record. */
    private static final int FIXED_BYTES = 20;

    private final AtomicLong records = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final int overheadBytes;

    Traffic(MetricGroup group, String direction, String topic) {
        overheadBytes = FIXED_BYTES + topic.length();
        group.gauge("records-" + direction + "-total", records::doubleValue);
        group.gauge("bytes-" + direction + "-total", bytes::doubleValue);
    }

    /** Counts one serialized record. */
    public void record(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = overheadBytes + length(key) + length(value);
        for (var header : headers.toArray()) {
            size += header.key().length() + length(header.value());
        }
        records.setRelease(records.getPlain() + 1);
        bytes.setRelease(bytes.getPlain() + size);
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
