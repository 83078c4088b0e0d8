package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Turns JSON into the bytes of one schema, and back. Thread-safe. */
public interface DataCodec {
    /** The name by which subjects are called where they are named after records; empty if the schema has none. */
    Optional<String> recordName();

    /**
     * The bytes behind the schema's id.
     *
     * @throws UnfitData if the data does not fit the schema
     */
    byte[] encode(JsonNode data);

    /**
     * The data in the bytes behind the schema's id, as JSON in UTF-8. A tree could take 50 times as much.
     *
     * @throws UnfitData if the bytes were not written with the schema, or expand beyond the limit
     */
    byte[] decode(ByteBuffer bytes, DecodeLimit limit);
}
