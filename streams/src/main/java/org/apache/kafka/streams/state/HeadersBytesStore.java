package org.apache.kafka.streams.state;

import io.ottla.streams.store.ValueFormat;

/** Marks a byte store whose values start with their headers. */
public interface HeadersBytesStore {
    /** Puts empty headers in front of a timestamped value or of a session's aggregate. */
    static byte[] convertToHeaderFormat(byte[] value) {
        return ValueFormat.PLAIN.convert(value, ValueFormat.SESSION_HEADERS);
    }

    /** Puts empty headers and the timestamp -1 in front of a plain value. */
    static byte[] convertFromPlainToHeaderFormat(byte[] value) {
        return ValueFormat.PLAIN.convert(value, ValueFormat.HEADERS);
    }
}
