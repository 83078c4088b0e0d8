package io.ottla.text;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognises the byte order marks of UTF-8 and UTF-16. */
final class ByteOrderMark {
    static final String TEXT = Character.toString(0xFEFF);

    private static final List<Mark> MARKS = Stream.of(
                    StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
            .map(charset -> new Mark(charset, ByteBuffer.wrap(TEXT.getBytes(charset))))
            .toList();

    private record Mark(Charset charset, ByteBuffer bytes) {}

    private ByteOrderMark() {}

    /** The encoding whose mark the bytes start with. */
    static Optional<Charset> charset(byte[] bytes) {
        for (Mark mark : MARKS) {
            if (startsWith(bytes, mark.bytes().array())) {
                return Optional.of(mark.charset());
            }
        }
        return Optional.empty();
    }

    /** Whether the bytes hold nothing but a mark or the start of one. */
    static boolean covers(byte[] bytes) {
        return MARKS.stream().anyMatch(mark -> startsWith(mark.bytes().array(), bytes));
    }

    private static boolean startsWith(byte[] bytes, byte[] prefix) {
        return bytes.length >= prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }
}
