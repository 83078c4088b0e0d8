package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Encodes keys so that they keep their order when more bytes are appended.
 *
 * <pre>
 * | prefix: 8 | key, each 0 written as 0 1 | end mark 0 0 | suffix: 8 | ... |
 * </pre>
 */
final class OrderedKeys {
    private OrderedKeys() {}

    static byte[] encode(long prefix, Bytes key, long... suffixes) {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (1 + suffixes.length) + 2 * key.get().length + 2)
                .putLong(prefix);
        for (byte b : key.get()) {
            out.put(b);
            if (b == 0) {
                out.put((byte) 1);
            }
        }
        out.putShort((short) 0);
        for (long suffix : suffixes) {
            out.putLong(suffix);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    static Bytes key(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded).position(Long.BYTES);
        ByteBuffer out = ByteBuffer.allocate(encoded.length);
        for (byte b = in.get(); b != 0 || in.get() != 0; b = in.get()) {
            out.put(b);
        }
        return Bytes.wrap(Arrays.copyOf(out.array(), out.position()));
    }

    static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static long longFromEnd(byte[] bytes, int distance) {
        return ByteBuffer.wrap(bytes).getLong(bytes.length - distance);
    }

    /** The smallest key that is larger than the given one. */
    static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** The smallest key above all keys with this prefix, or null if there is none. */
    static byte @Nullable [] afterPrefix(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != -1) {
                byte[] next = Arrays.copyOf(prefix, i + 1);
                next[i]++;
                return next;
            }
        }
        return null;
    }
}
