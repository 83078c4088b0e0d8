package io.ottla.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Encodes the characters of a UTF-16 reader as UTF-8, one chunk at a time. */
final class Utf8Stream extends InputStream {
    private final Reader reader;
    private final char[] chars = new char[8192];
    private ByteBuffer encoded = ByteBuffer.allocate(0);

    Utf8Stream(Reader reader) {
        this.reader = reader;
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(encoded.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, encoded.remaining());
        encoded.get(target, offset, count);
        return count;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private boolean fill() throws IOException {
        if (encoded.hasRemaining()) {
            return true;
        }
        try {
            // The decoder never splits a surrogate pair between two reads of this size.
            int count = reader.read(chars);
            encoded = StandardCharsets.UTF_8.encode(new String(chars, 0, Math.max(0, count)));
            return encoded.hasRemaining();
        } catch (CharacterCodingException e) {
            throw new IOException("the input starts as UTF-16 but is not valid UTF-16: save it as UTF-8", e);
        }
    }
}
