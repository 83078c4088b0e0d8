package io.ottla.streams.operator;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;

/**
 * The key of a record that waits for the grace period of a stream-table join. Its value is a {@link BufferedUpdate}.
 *
 * <pre>
 * | 0: 1 | timestamp: 8 | key | sequence number: 4 |
 * </pre>
 */
final class GraceKey {
    private static final byte PREFIX = 0;
    private static final int KEY_OFFSET = Byte.BYTES + Long.BYTES;

    /** Sorts behind all keys. */
    static final Bytes END = Bytes.wrap(new byte[] {PREFIX + 1});

    private GraceKey() {}

    static Bytes encode(long timestamp, byte[] key, int sequence) {
        return Bytes.wrap(ByteBuffer.allocate(KEY_OFFSET + key.length + Integer.BYTES)
                .put(PREFIX)
                .putLong(timestamp)
                .put(key)
                .putInt(sequence)
                .array());
    }

    /** Sorts before all keys of this timestamp, and after all earlier ones. */
    static Bytes before(long timestamp) {
        return Bytes.wrap(
                ByteBuffer.allocate(KEY_OFFSET).put(PREFIX).putLong(timestamp).array());
    }

    static byte[] key(Bytes encoded) {
        return Arrays.copyOfRange(encoded.get(), KEY_OFFSET, encoded.get().length - Integer.BYTES);
    }
}
