package io.ottla.limits.heap;

/** Sizes of objects on the heap, with compressed references. */
public final class HeapBytes {
    private static final int STRING_BYTES = 48;
    private static final char LAST_OF_ONE_BYTE = 0xff;

    private HeapBytes() {}

    /** What a text takes. One character beyond Latin-1 doubles it. The empty text is shared. */
    public static long of(String text) {
        for (int index = 0; index < text.length(); index++) {
            if (text.charAt(index) > LAST_OF_ONE_BYTE) {
                return STRING_BYTES + 2L * text.length();
            }
        }
        return text.isEmpty() ? 0 : STRING_BYTES + text.length();
    }
}
