package io.ottla.streams.store;

import java.nio.ByteBuffer;

/** Signed numbers in 7-bit groups, lowest first, with the sign in the lowest bit, as in Kafka's records. */
public final class Varints {
    /** The longest encoding of an int. */
    public static final int MAX_BYTES = 5;

    private static final int GROUP_BITS = 7;
    private static final int GROUP = 0x7f;
    private static final int MORE = 0x80;

    private Varints() {}

    /** Appends a number and returns the buffer. */
    public static ByteBuffer put(ByteBuffer out, int number) {
        int rest = (number << 1) ^ (number >> (Integer.SIZE - 1));
        for (; (rest & ~GROUP) != 0; rest >>>= GROUP_BITS) {
            out.put((byte) (rest | MORE));
        }
        return out.put((byte) rest);
    }

    /** Reads a number. */
    public static int get(ByteBuffer in) {
        int bits = 0;
        for (int shift = 0; shift < MAX_BYTES * GROUP_BITS; shift += GROUP_BITS) {
            int group = in.get();
            bits |= (group & GROUP) << shift;
            if ((group & MORE) == 0) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
        throw new IllegalArgumentException("A varint is longer than " + MAX_BYTES + " bytes");
    }
}
