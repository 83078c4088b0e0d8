package io.ottla.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Recognises the byte order marks of UTF-8 and UTF-16. */
final class ByteOrderMark {
    static final String TEXT = Character.toString(0xFEFF);

    private static final List<Charset> CHARSETS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private ByteOrderMark() {}

    /** The encoding whose mark the bytes start with. */
    static Optional<Charset> charset(byte[] bytes) {
        return CHARSETS.stream()
                .filter(charset -> startsWith(bytes, TEXT.getBytes(charset)))
                .findFirst();
    }

    /** Whether the bytes hold nothing but a mark or the start of one. */
    static boolean covers(byte[] bytes) {
        return CHARSETS.stream().anyMatch(charset -> startsWith(TEXT.getBytes(charset), bytes));
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }
}
