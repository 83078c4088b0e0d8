package io.ottla.http.rest.v3;

import akka.stream.scaladsl.Framing.FramingException;
import io.ottla.text.TextChunks;
import io.ottla.web.JsonStrings;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the JSON objects in a sequence of chunks, without validating them. White space, commas and square brackets may
 * separate them. Unlike Akka's {@code JsonFraming}, it does not copy an unfinished object again with each chunk.
 */
final class JsonSplitter {
    private static final String SEPARATORS = "\n\r\t ,[]";
    private static final byte[] NO_BYTES = {};

    private final int maxObjectBytes;
    private final TextChunks text = new TextChunks();
    private byte[] chunk = NO_BYTES;
    private int position;
    private int depth;
    private boolean inString;
    private boolean escaped;

    /** What earlier chunks held of the current object. */
    private ByteArrayOutputStream earlier = new ByteArrayOutputStream(0);

    /** An object exceeds the limit, and may well be valid. */
    static final class TooLarge extends FramingException {
        private static final long serialVersionUID = 1L;

        TooLarge(int maxBytes) {
            super("a JSON object is larger than " + maxBytes + " bytes");
        }
    }

    JsonSplitter(int maxObjectBytes) {
        this.maxObjectBytes = maxObjectBytes;
    }

    /** Takes the next chunk, after {@link #next} has returned null. */
    void offer(byte[] bytes) {
        chunk = text.toUtf8(bytes);
        position = 0;
    }

    /** The heap of the unfinished object, whose buffer grows by doubling. */
    long heldBytes() {
        return 2L * earlier.size();
    }

    /** Frees the buffers. No call may follow. */
    void close() {
        offer(NO_BYTES);
        earlier = new ByteArrayOutputStream(0);
    }

    boolean isInsideObject() {
        return depth > 0;
    }

    /**
     * The next object, or null if another chunk is needed.
     *
     * @throws FramingException if the object is too large, or something else comes in its place
     */
    byte @Nullable [] next() {
        if (depth == 0) {
            skipSeparators();
        }
        int start = position;
        boolean complete = scanObject();
        if (position - start > maxObjectBytes - earlier.size()) {
            throw new TooLarge(maxObjectBytes);
        }
        if (complete && earlier.size() == 0) {
            return Arrays.copyOfRange(chunk, start, position);
        }
        earlier.write(chunk, start, position - start);
        if (!complete) {
            offer(NO_BYTES); // An idle stream must not retain its last chunk.
            return null;
        }
        byte[] object = earlier.toByteArray();
        earlier = new ByteArrayOutputStream(0);
        return object;
    }

    private void skipSeparators() {
        while (position < chunk.length && chunk[position] != '{') {
            if (SEPARATORS.indexOf(Byte.toUnsignedInt(chunk[position++])) < 0) {
                throw new FramingException("a JSON object was expected");
            }
        }
    }

    /** Advances to the end of the object and returns true, or to the end of the chunk. */
    private boolean scanObject() {
        while (position < chunk.length) {
            byte current = chunk[position++];
            if (escaped) {
                escaped = false;
            } else if (current == '"') {
                inString = !inString;
            } else if (inString && current == '\\') {
                escaped = true;
            } else if (inString) {
                position = JsonStrings.nextQuoteOrEscape(chunk, position);
            } else if (current == '{') {
                depth++;
            } else if (current == '}' && --depth == 0) {
                return true;
            }
        }
        return false;
    }
}
