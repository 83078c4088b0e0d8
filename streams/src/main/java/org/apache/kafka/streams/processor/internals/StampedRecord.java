package org.apache.kafka.streams.processor.internals;

/** Holds a {@code ConsumerRecord} in the field that OpenTelemetry's Java agent reads; see {@link StreamTask}. */
public final class StampedRecord {
    public final Object value;

    StampedRecord(Object value) {
        this.value = value;
    }
}
