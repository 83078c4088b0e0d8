package io.ottla.storage.batch;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Walks the bytes of records through one reused window, whether they lie in a buffer or come out of a decompressor, without an object per record.
 * One thread.
 *
 * <pre>
 *   source ---refill---> [ consumed | at ... limit | free ]  window
 * </pre>
 */
final class RecordWindow {
    private static final int WINDOW_BYTES = 16 * 1024;

    /** After a skipped value of this size only a few bytes are copied, because the next value is probably skipped too. */
    private static final int LARGE_VALUE_BYTES = 512;

    private static final int PEEK_BYTES = 64;

    private final byte[] window = new byte[WINDOW_BYTES];
    private int at;
    private int limit;
    private int copyBytes;
    private long refilled;
    private long maxBytes;
    private @Nullable ByteBuffer buffer;
    private @Nullable InputStream stream;

    void startOn(ByteBuffer bytes) {
        start(Long.MAX_VALUE);
        buffer = bytes;
        stream = null;
    }

    /** Starts on a decompressor's output, and fails once it exceeds {@code maxDecompressedBytes}. */
    void startOn(InputStream decompressed, long maxDecompressedBytes) {
        start(maxDecompressedBytes);
        stream = decompressed;
        buffer = null;
    }

    private void start(long bound) {
        at = 0;
        limit = 0;
        copyBytes = PEEK_BYTES;
        refilled = 0;
        maxBytes = bound;
    }

    /** Bytes read or skipped since the start. */
    long consumed() {
        return refilled - (limit - at);
    }

    boolean atEnd() throws IOException {
        return at == limit && !refill();
    }

    byte readByte() throws IOException {
        if (at == limit && !refill()) {
            throw new EOFException("the batch ends within a record");
        }
        return window[at++];
    }

    /** A zig-zag encoded int. */
    int readVarint() throws IOException {
        long value = readVarlong();
        if (value != (int) value) {
            throw new MalformedRecordException("a number is larger than 32 bits: " + value);
        }
        return (int) value;
    }

    /** A zig-zag encoded long. */
    long readVarlong() throws IOException {
        // Nearly all numbers in a record take one or two bytes.
        if (limit - at >= 2) {
            int first = window[at];
            if (first >= 0) {
                at++;
                return zigZag(first);
            }
            int second = window[at + 1];
            if (second >= 0) {
                at += 2;
                return zigZag((first & 0x7f) | (second << 7));
            }
        }
        return readLongVarlong();
    }

    private static long zigZag(long raw) {
        return (raw >>> 1) ^ -(raw & 1);
    }

    private long readLongVarlong() throws IOException {
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            byte next = readByte();
            raw |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return zigZag(raw);
            }
        }
        throw new MalformedRecordException("a number takes more than 10 bytes");
    }

    void skip(int bytes) throws IOException {
        int left = bytes;
        while (left > limit - at) {
            left -= limit - at;
            at = limit;
            copyBytes = bytes >= LARGE_VALUE_BYTES ? PEEK_BYTES : WINDOW_BYTES;
            left -= skipInBuffer(left);
            if (left > 0 && !refill()) {
                throw new EOFException("the batch ends within a record");
            }
        }
        at += left;
    }

    /** Copies this many bytes to the sink, a window at a time. */
    void copy(int bytes, Sink sink) throws IOException {
        int left = bytes;
        while (left > 0) {
            copyBytes = left >= LARGE_VALUE_BYTES ? WINDOW_BYTES : copyBytes;
            if (atEnd()) {
                throw new EOFException("the batch ends within a record");
            }
            int piece = Math.min(left, limit - at);
            sink.write(window, at, piece);
            at += piece;
            left -= piece;
        }
    }

    /** Receives bytes, which are valid only during the call. */
    interface Sink {
        void write(byte[] bytes, int from, int length) throws IOException;
    }

    /** Skips bytes of an uncompressed buffer without copying them into the window. */
    private int skipInBuffer(int bytes) {
        if (buffer == null) {
            return 0;
        }
        int skipped = Math.min(bytes, buffer.remaining());
        buffer.position(buffer.position() + skipped);
        refilled += skipped;
        return skipped;
    }

    private boolean refill() throws IOException {
        at = 0;
        limit = 0;
        if (buffer != null) {
            limit = Math.min(copyBytes, buffer.remaining());
            buffer.get(window, 0, limit);
        } else {
            limit = Math.max(0, Objects.requireNonNull(stream).read(window, 0, WINDOW_BYTES));
        }
        refilled += limit;
        if (refilled > maxBytes) {
            throw new DecompressedTooLargeException(maxBytes);
        }
        return limit > 0;
    }
}
