package io.ottla.web;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Passes over the strings in JSON, which hold most bytes of a record, eight bytes at a time. */
public final class JsonStrings {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;

    private JsonStrings() {}

    /** The index of the next quote or backslash from this one on; the length if there is none. */
    public static int nextQuoteOrEscape(byte[] bytes, int from) {
        int at = from;
        for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
            long word = (long) WORDS.get(bytes, at);
            long found = firstZero(word ^ (EACH_BYTE * '"')) | firstZero(word ^ (EACH_BYTE * '\\'));
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < bytes.length && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
        return Math.min(at, bytes.length);
    }

    /** Has its lowest bit in the word's first zero byte, and is 0 without one. */
    private static long firstZero(long word) {
        return (word - EACH_BYTE) & ~word & (EACH_BYTE << 7);
    }
}
