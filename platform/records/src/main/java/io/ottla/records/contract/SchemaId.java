package io.ottla.records.contract;

import io.ottla.schemas.Framing;
import io.ottla.schemas.MalformedRecord;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The schema that a key or a value names: by its guid, or else by its id. */
public record SchemaId(boolean key, int id, @Nullable UUID guid) {
    /** Reads it, and leaves the buffer at the data; null if the bytes name no schema. */
    public static @Nullable SchemaId read(boolean key, ByteBuffer framed) {
        try {
            return Framing.read(framed, id -> new SchemaId(key, id, null), guid -> new SchemaId(key, 0, guid));
        } catch (MalformedRecord unframed) {
            return null;
        }
    }

    @Override
    public String toString() {
        return "schema " + (guid == null ? String.valueOf(id) : guid.toString());
    }
}
