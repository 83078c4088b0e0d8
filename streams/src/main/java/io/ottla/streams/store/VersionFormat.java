package io.ottla.streams.store;

import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * One version in the files of a versioned store. The versions of a key sort newest first.
 *
 * <pre>
 * key    | 0: 8 | key, see {@link OrderedKeys} | Long.MAX_VALUE - timestamp: 8 |
 * value  | timestamp, or -1 if retractable: 8 | value |      empty for a deletion
 * </pre>
 */
final class VersionFormat {
    private static final long PREFIX = 0;
    private static final long RETRACTABLE = -1;

    private VersionFormat() {}

    /** The start of all versions of a key. */
    static byte[] prefix(Bytes key) {
        return OrderedKeys.encode(PREFIX, key);
    }

    /** The smallest key behind all versions. */
    static byte[] end() {
        return OrderedKeys.bytesOf(PREFIX + 1);
    }

    static byte[] slot(Bytes key, long timestamp) {
        return OrderedKeys.encode(PREFIX, key, Long.MAX_VALUE - timestamp);
    }

    static long timeOf(byte[] slot) {
        return Long.MAX_VALUE - OrderedKeys.longFromEnd(slot, Long.BYTES);
    }

    static byte @Nullable [] stored(byte @Nullable [] value, long timestamp, boolean retractable) {
        return value == null
                ? new byte[0]
                : ValueFormat.TIMESTAMPED.encode(value, retractable ? RETRACTABLE : timestamp, null);
    }

    static boolean isDeletion(byte[] stored) {
        return stored.length == 0;
    }

    static boolean isRetractable(byte[] stored) {
        return !isDeletion(stored) && ValueFormat.TIMESTAMPED.timestamp(stored) == RETRACTABLE;
    }

    /** The value of an entry in {@link ValueFormat#TIMESTAMPED}. */
    static byte[] timestamped(KeyValue<byte[], byte[]> version) {
        return isRetractable(version.value)
                ? ByteBuffer.wrap(version.value.clone())
                        .putLong(timeOf(version.key))
                        .array()
                : version.value;
    }
}
