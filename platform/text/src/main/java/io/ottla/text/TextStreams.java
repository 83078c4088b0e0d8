package io.ottla.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Handles the byte order mark of a stream that may be text or binary. */
public final class TextStreams {
    private static final int SAMPLE_BYTES = 8192;

    private TextStreams() {}

    /**
     * Drops a leading UTF-8 mark, and converts marked UTF-16 text to UTF-8. Any other stream is passed on unchanged.
     * Blocks only until the first bytes arrive, so interactive input works.
     */
    public static InputStream withoutMark(InputStream in) throws IOException {
        byte[] sample = sample(in);
        // A sample ends within a mark only at the end of the input. A terminal reports that end just once.
        InputStream rest = ByteOrderMark.covers(sample) ? InputStream.nullInputStream() : in;
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(sample), rest);
        Optional<Charset> marked = ByteOrderMark.charset(sample)
                .filter(charset -> charset.equals(StandardCharsets.UTF_8) || isUtf16Text(sample, charset));
        if (marked.isEmpty()) {
            return whole;
        }
        Charset encoding = marked.get();
        whole.skipNBytes(ByteOrderMark.TEXT.getBytes(encoding).length);
        return encoding.equals(StandardCharsets.UTF_8)
                ? whole
                : new Utf8Stream(new InputStreamReader(whole, encoding.newDecoder()));
    }

    private static byte[] sample(InputStream in) throws IOException {
        byte[] buffer = new byte[SAMPLE_BYTES];
        int length = 0;
        while (ByteOrderMark.covers(Arrays.copyOf(buffer, length))) {
            int read = in.read(buffer, length, buffer.length - length);
            if (read < 0) {
                break;
            }
            length += read;
        }
        return Arrays.copyOf(buffer, length);
    }

    /** Binary data can start with FF FE too. Text has ASCII characters, and no control characters but white space. */
    private static boolean isUtf16Text(byte[] sample, Charset charset) {
        String text = new String(sample, charset).substring(1);
        boolean aligned = sample.length % 2 == 0 || text.contains("\n");
        return aligned
                && (text.isEmpty() || text.chars().anyMatch(c -> c < 0x80))
                && text.chars().noneMatch(c -> c < ' ' && !Character.isWhitespace(c));
    }
}
