package io.ottla.schemas;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The wire format that identifies a record's schema: byte 0 and a 4-byte id, or byte 1 and a 16-byte guid, big-endian.
 * The identifier precedes the data or is the value of a record header.
 */
public final class Framing {
    private static final byte MAGIC_ID = 0;
    private static final byte MAGIC_GUID = 1;
    private static final String NOT_FRAMED = ": it was not written by a serializer of a schema registry";

    private Framing() {}

    /** The name of the header that may identify the schema of a key or a value. */
    public static String header(boolean key) {
        return key ? "__key_schema_id" : "__value_schema_id";
    }

    /** A schema id followed by the payload. */
    public static byte[] withId(int id, byte[] payload) {
        return ByteBuffer.allocate(1 + Integer.BYTES + payload.length)
                .put(MAGIC_ID)
                .putInt(id)
                .put(payload)
                .array();
    }

    /** A schema guid followed by the payload. */
    public static byte[] withGuid(UUID guid, byte[] payload) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + payload.length)
                .put(MAGIC_GUID)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .put(payload)
                .array();
    }

    /** Concatenates a prefix and data. Returns {@code data} itself if the prefix is null or empty. */
    public static byte[] join(byte @Nullable [] prefix, byte[] data) {
        return prefix == null || prefix.length == 0
                ? data
                : ByteBuffer.allocate(prefix.length + data.length)
                        .put(prefix)
                        .put(data)
                        .array();
    }

    /**
     * Reads the identifier, passes it to the matching function and leaves the buffer at the payload.
     *
     * @throws MalformedRecord if the buffer does not start with an identifier
     */
    public static <T> T read(ByteBuffer framed, IntFunction<T> byId, Function<UUID, T> byGuid) {
        int length = framed.remaining();
        try {
            byte magic = framed.get();
            return switch (magic) {
                case MAGIC_ID -> byId.apply(framed.getInt());
                case MAGIC_GUID -> byGuid.apply(new UUID(framed.getLong(), framed.getLong()));
                default -> throw new MalformedRecord("begins with byte " + magic + " instead of 0" + NOT_FRAMED);
            };
        } catch (BufferUnderflowException e) {
            throw new MalformedRecord("has " + length + " bytes and no schema id" + NOT_FRAMED);
        }
    }
}
