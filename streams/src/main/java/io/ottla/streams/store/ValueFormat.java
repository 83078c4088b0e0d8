package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.HeadersBytesStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.apache.kafka.streams.state.TimestampedBytesStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.TimestampedWindowStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.jspecify.annotations.Nullable;

/**
 * What a store keeps beside each value, as bytes and as the object that processors see. Byte stores of users get the
 * same bytes from Kafka's library. A changelog has the bare value, with timestamp and headers in the record's own fields.
 *
 * <pre>
 * PLAIN                                           | value |
 * TIMESTAMPED                      | timestamp: 8 | value |
 * HEADERS          | {@link HeaderBlock} | timestamp: 8 | value |
 * SESSION_HEADERS                  | {@link HeaderBlock}  | value |
 * </pre>
 */
public enum ValueFormat {
    PLAIN("plain", false, false),
    TIMESTAMPED("timestamped", true, false),
    HEADERS("timestamped and headers-aware", true, true),
    SESSION_HEADERS("headers-aware", false, true);

    /** The timestamp of a value that was stored without one. */
    public static final long NO_TIMESTAMP = -1;

    private static final byte[] NOTHING = {};

    final String description;
    final boolean hasTimestamp;
    final boolean hasHeaders;

    ValueFormat(String description, boolean hasTimestamp, boolean hasHeaders) {
        this.description = description;
        this.hasTimestamp = hasTimestamp;
        this.hasHeaders = hasHeaders;
    }

    /** The format of the objects that a typed store takes and returns. */
    public static ValueFormat of(@Nullable Object store) {
        if (store instanceof TimestampedKeyValueStore<?, ?> || store instanceof TimestampedWindowStore<?, ?>) {
            return TIMESTAMPED;
        }
        if (store instanceof TimestampedKeyValueStoreWithHeaders<?, ?>
                || store instanceof TimestampedWindowStoreWithHeaders<?, ?>) {
            return HEADERS;
        }
        return store instanceof SessionStoreWithHeaders<?, ?> ? SESSION_HEADERS : PLAIN;
    }

    /** The format that a byte store announces with its marker interfaces. */
    static ValueFormat announcedBy(StateStore bytes) {
        if (bytes instanceof HeadersBytesStore) {
            return bytes instanceof SessionStore<?, ?> ? SESSION_HEADERS : HEADERS;
        }
        return bytes instanceof TimestampedBytesStore && !(bytes instanceof SessionStore<?, ?>) ? TIMESTAMPED : PLAIN;
    }

    /** The format in which a byte store gets these values. A persistent one loses what it does not announce. */
    ValueFormat storedIn(StateStore bytes) {
        ValueFormat announced = announcedBy(bytes);
        return announced.hasHeaders || (bytes.persistent() && covers(announced)) ? announced : this;
    }

    /** Whether this format keeps all that the other keeps. */
    public boolean covers(ValueFormat other) {
        return (hasTimestamp || !other.hasTimestamp) && (hasHeaders || !other.hasHeaders);
    }

    byte @Nullable [] encode(byte @Nullable [] value, long timestamp, @Nullable Headers headers) {
        if (value == null || this == PLAIN) {
            return value;
        }
        byte[] block = hasHeaders ? HeaderBlock.encode(headers) : NOTHING;
        ByteBuffer out = ByteBuffer.allocate(block.length + (hasTimestamp ? Long.BYTES : 0) + value.length)
                .put(block);
        return (hasTimestamp ? out.putLong(timestamp) : out).put(value).array();
    }

    byte @Nullable [] value(byte @Nullable [] stored) {
        return stored == null || this == PLAIN
                ? stored
                : Arrays.copyOfRange(stored, afterHeaders(stored) + (hasTimestamp ? Long.BYTES : 0), stored.length);
    }

    long timestamp(byte[] stored) {
        return hasTimestamp ? ByteBuffer.wrap(stored).getLong(afterHeaders(stored)) : NO_TIMESTAMP;
    }

    @Nullable
    Headers headers(byte[] stored) {
        return hasHeaders ? HeaderBlock.decode(stored) : null;
    }

    private int afterHeaders(byte[] stored) {
        return hasHeaders ? HeaderBlock.length(stored) : 0;
    }

    /** Converts a stored value from this format to another. Null stays null. */
    public byte @Nullable [] convert(byte @Nullable [] stored, ValueFormat target) {
        return stored == null || target == this
                ? stored
                : target.encode(value(stored), timestamp(stored), target.hasHeaders ? headers(stored) : null);
    }

    /** The object that a store of this format takes. It is null for a null value. Null headers are no headers. */
    public @Nullable Object wrap(@Nullable Object value, long timestamp, @Nullable Headers headers) {
        return switch (this) {
            case PLAIN -> value;
            case TIMESTAMPED -> ValueAndTimestamp.make(value, timestamp);
            case HEADERS -> ValueTimestampHeaders.make(value, timestamp, headers);
            case SESSION_HEADERS -> AggregationWithHeaders.make(value, headers == null ? new RecordHeaders() : headers);
        };
    }

    /** The bare value in an object of this format. */
    public @Nullable Object valueOf(@Nullable Object wrapped) {
        return switch (this) {
            case PLAIN -> wrapped;
            case TIMESTAMPED -> ValueAndTimestamp.getValueOrNull((ValueAndTimestamp<?>) wrapped);
            case HEADERS -> ValueTimestampHeaders.getValueOrNull((ValueTimestampHeaders<?>) wrapped);
            case SESSION_HEADERS -> AggregationWithHeaders.getAggregationOrNull((AggregationWithHeaders<?>) wrapped);
        };
    }

    /** The timestamp in an object of this format, or {@link #NO_TIMESTAMP}. */
    public long timestampOf(Object wrapped) {
        return switch (this) {
            case PLAIN, SESSION_HEADERS -> NO_TIMESTAMP;
            case TIMESTAMPED -> ((ValueAndTimestamp<?>) wrapped).timestamp();
            case HEADERS -> ((ValueTimestampHeaders<?>) wrapped).timestamp();
        };
    }

    /** The headers in an object of this format, or null if the format has none. */
    public @Nullable Headers headersOf(Object wrapped) {
        return switch (this) {
            case PLAIN, TIMESTAMPED -> null;
            case HEADERS -> ((ValueTimestampHeaders<?>) wrapped).headers();
            case SESSION_HEADERS -> ((AggregationWithHeaders<?>) wrapped).headers();
        };
    }

    /** Converts an object from this format to another. Null stays null. */
    public @Nullable Object rewrap(@Nullable Object wrapped, ValueFormat target) {
        return wrapped == null || target == this
                ? wrapped
                : target.wrap(valueOf(wrapped), timestampOf(wrapped), headersOf(wrapped));
    }
}
