package org.apache.kafka.streams.state;

import io.ottla.streams.store.ValueFormat;

/** Marks a byte store whose values start with a timestamp of 8 bytes. */
public interface TimestampedBytesStore {
    static byte[] convertToTimestampedFormat(byte[] plainValue) {
        return ValueFormat.PLAIN.convert(plainValue, ValueFormat.TIMESTAMPED);
    }
}
