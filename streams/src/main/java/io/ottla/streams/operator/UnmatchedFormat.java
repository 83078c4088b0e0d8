package io.ottla.streams.operator;

import io.ottla.streams.task.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the shared store of a left or outer join: the records of one time, side and key that have no partner.
 * A side is 1 for left and 0 for right.
 *
 * <pre>
 * key    | timestamp: 8 | side: 1 | key |
 * value  | 1: 1 | count: 4 | length of side and value: 4 | side: 1 | value | ... |
 * </pre>
 */
final class UnmatchedFormat {
    /** Sorts after all keys, because no timestamp is negative. */
    static final Bytes END = before(Long.MIN_VALUE);

    /** Kafka's list serializer marks with this byte that each element has its length. */
    private static final byte WITH_LENGTHS = 1;

    private static final int COUNT_OFFSET = Byte.BYTES;
    private static final int ELEMENTS_OFFSET = COUNT_OFFSET + Integer.BYTES;
    private static final int SIDE_OFFSET = Long.BYTES;
    private static final byte LEFT = 1;
    private static final byte RIGHT = 0;

    private UnmatchedFormat() {}

    static Bytes key(long time, boolean left, byte @Nullable [] key) {
        return Bytes.wrap(
                new ByteWriter().int64(time).int8(left ? LEFT : RIGHT).raw(key).toArray());
    }

    /** Sorts before all keys of this time, and after all earlier ones. */
    static Bytes before(long time) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(time).array());
    }

    static long timeOf(Bytes key) {
        return ByteBuffer.wrap(key.get()).getLong();
    }

    static boolean isLeft(Bytes key) {
        return key.get()[SIDE_OFFSET] == LEFT;
    }

    static byte[] recordKey(Bytes key) {
        return Arrays.copyOfRange(key.get(), SIDE_OFFSET + Byte.BYTES, key.get().length);
    }

    /** The list with one more value. Null is the empty list. */
    static byte[] plus(byte @Nullable [] list, boolean left, byte[] value) {
        int length = list == null ? ELEMENTS_OFFSET : list.length;
        ByteBuffer out = ByteBuffer.allocate(length + Integer.BYTES + Byte.BYTES + value.length);
        if (list == null) {
            out.put(WITH_LENGTHS).putInt(1);
        } else {
            out.put(list).putInt(COUNT_OFFSET, count(list) + 1);
        }
        return out.putInt(Byte.BYTES + value.length)
                .put(left ? LEFT : RIGHT)
                .put(value)
                .array();
    }

    static int count(byte[] list) {
        return ByteBuffer.wrap(list).getInt(COUNT_OFFSET);
    }

    static List<byte[]> values(byte[] list) {
        List<byte[]> values = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(list).position(ELEMENTS_OFFSET); in.hasRemaining(); ) {
            int length = in.getInt() - Byte.BYTES;
            values.add(Objects.requireNonNull(ByteWriter.take(in.position(in.position() + Byte.BYTES), length)));
        }
        return values;
    }
}
