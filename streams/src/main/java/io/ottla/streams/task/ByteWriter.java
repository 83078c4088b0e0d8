package io.ottla.streams.task;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds big-endian byte layouts. */
public final class ByteWriter {
    private ByteBuffer buffer = ByteBuffer.allocate(64);

    private ByteBuffer room(int count) {
        if (buffer.remaining() < count) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + count).put(buffer.flip());
        }
        return buffer;
    }

    /** Appends the lowest byte of a number. */
    public ByteWriter int8(int value) {
        room(Byte.BYTES).put((byte) value);
        return this;
    }

    /** Appends 4 bytes. */
    public ByteWriter int32(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    /** Appends 8 bytes. */
    public ByteWriter int64(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    /** Appends bytes as they are, and nothing for null. */
    public ByteWriter raw(byte @Nullable [] bytes) {
        if (bytes != null) {
            room(bytes.length).put(bytes);
        }
        return this;
    }

    /** Appends the length in 4 bytes, -1 for null, and then the bytes. */
    public ByteWriter sized(byte @Nullable [] bytes) {
        return int32(bytes == null ? -1 : bytes.length).raw(bytes);
    }

    /** A copy of all that was appended. */
    public byte[] toArray() {
        byte[] bytes = new byte[buffer.position()];
        buffer.get(0, bytes);
        return bytes;
    }
    /** Reads a field back. A negative length stands for null. */
    public static byte @Nullable [] take(ByteBuffer in, int length) {
        if (length < 0) {
            return null;
        }
        Objects.checkFromIndexSize(0, length, in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
