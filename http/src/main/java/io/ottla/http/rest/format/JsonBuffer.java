package io.ottla.http.rest.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.util.ByteString;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Joins pieces of JSON for responses with many records. Jackson's generator takes no finished UTF-8, and copies each byte twice. */
public final class JsonBuffer {
    private static final int LONGEST_NUMBER = 20;
    private static final byte[] QUOTE = {'"'};

    private byte[] bytes;
    private int size;
    private byte[] base64 = {};

    /** A buffer that grows beyond this capacity. */
    public JsonBuffer(int capacity) {
        bytes = new byte[capacity];
    }

    /** Appends finished JSON. */
    public JsonBuffer raw(byte[] json) {
        return raw(json, json.length);
    }

    /** Appends the first bytes of finished JSON. */
    public JsonBuffer raw(byte[] json, int length) {
        makeRoom(length);
        System.arraycopy(json, 0, bytes, size, length);
        size += length;
        return this;
    }

    /** Appends a text as it is. */
    public JsonBuffer raw(String json) {
        return raw(json.getBytes(UTF_8));
    }

    /** Appends a text in quotes, with escapes. */
    public JsonBuffer string(String text) {
        return raw(QUOTE)
                .raw(new String(JsonStringEncoder.getInstance().quoteAsString(text)))
                .raw(QUOTE);
    }

    /** Appends bytes as a string of base64. */
    JsonBuffer base64(byte[] data) {
        if (base64.length < base64Bytes(data)) {
            base64 = new byte[Math.toIntExact(base64Bytes(data))];
        }
        return raw(QUOTE).raw(base64, Base64.getEncoder().encode(data, base64)).raw(QUOTE);
    }

    static long base64Bytes(byte @Nullable [] data) {
        return data == null ? 0 : (data.length + 2L) / 3 * 4;
    }

    /** Appends a key or a value, or null. */
    public JsonBuffer data(@Nullable Decoded data) {
        if (data == null) {
            return raw("null");
        }
        return switch (data.type()) {
            case "BINARY" -> base64(data.content());
            case "STRING" -> string(new String(data.content(), UTF_8));
            default -> raw(data.content());
        };
    }

    /** Appends a number. */
    public JsonBuffer number(long number) {
        makeRoom(LONGEST_NUMBER);
        size = NumberOutput.outputLong(number, bytes, size);
        return this;
    }

    /** How many bytes it holds. */
    public int size() {
        return size;
    }

    /** Takes the closing brace of an object back, so that another field can follow. */
    public JsonBuffer reopen() {
        size--;
        return this;
    }

    byte[] copyFrom(int start) {
        return Arrays.copyOfRange(bytes, start, size);
    }

    /** What it holds, without a copy. */
    public ByteString result() {
        return ByteString.fromArrayUnsafe(bytes, 0, size);
    }

    private void makeRoom(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), 2 * size));
        }
    }
}
