package io.ottla.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.Optional;

/** Turns text that arrives in chunks into UTF-8 without a byte order mark. Only a mark says that it is UTF-16. For one stream. */
public final class TextChunks {
    private byte[] held = {};
    private boolean begun;
    private Optional<CharsetDecoder> utf16 = Optional.empty();

    /** A new stream. */
    public TextChunks() {}

    /** What the chunk completes. UTF-8 is passed on without a copy. */
    public byte[] toUtf8(byte[] chunk) {
        if (begun && utf16.isEmpty()) {
            return chunk;
        }
        ByteBuffer bytes = ByteBuffer.allocate(held.length + chunk.length)
                .put(held)
                .put(chunk)
                .flip();
        if (!begun && !ByteOrderMark.covers(bytes.array())) {
            begun = true;
            Optional<Charset> marked = ByteOrderMark.charset(bytes.array());
            marked.ifPresent(charset -> bytes.position(ByteOrderMark.TEXT.getBytes(charset).length));
            utf16 = marked.filter(charset -> !charset.equals(UTF_8))
                    .map(charset -> charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE));
        }
        if (begun && utf16.isEmpty()) {
            return Arrays.copyOfRange(bytes.array(), bytes.position(), bytes.limit());
        }
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        utf16.ifPresent(decoder -> decoder.decode(bytes, text, false));
        held = Arrays.copyOfRange(bytes.array(), bytes.position(), bytes.limit());
        return text.flip().toString().getBytes(UTF_8);
    }
}
