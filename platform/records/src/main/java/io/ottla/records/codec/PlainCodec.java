package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.UnfitData;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.avro.AvroParseCost;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data of one schema in two forms. People read and write the plain form: decimals as numbers, times as dates, unions without the
 * name of their branch. Programs exchange the standard form, which is the JSON encoding of the schema's language. Thread-safe.
 */
public interface PlainCodec {
    /**
     * Data and its type.
     *
     * @param message the full name of a Protobuf message, because a file may have several; null in other languages
     * @param branches the members that were added to name the branch of an Avro union
     * @param omitted a sentence that names the fields of the bytes which the schema lacks; null if there are none
     */
    record Data(
            JsonNode json,
            @Nullable String message,
            Set<String> branches,
            @Nullable String omitted) {
        /** Data that names no branch. */
        public Data(JsonNode json, @Nullable String message) {
            this(json, message, Set.of(), null);
        }
    }

    /**
     * The data in the bytes behind a schema's id.
     *
     * @throws UnfitData unless the bytes are of the schema, and stay within the limit
     */
    Data read(ByteBuffer bytes, DecodeLimit limit);

    /**
     * The bytes behind a schema's id.
     *
     * @throws UnfitData with the path of a field that does not fit
     */
    byte[] write(Data data);

    /** Like {@link #write}, but for data that {@code former} has read. What the JSON leaves open keeps the meaning that it had there. */
    default byte[] rewrite(Data data, PlainCodec former) {
        return write(data);
    }

    /**
     * The standard form of the bytes behind a schema's id, as one line of UTF-8.
     *
     * @throws UnfitData unless the bytes are of the schema, and stay within the limit
     */
    byte[] decode(ByteBuffer bytes, DecodeLimit limit);

    /**
     * The bytes of data in the standard form.
     *
     * @param strict whether to refuse what Avro's own decoder drops: unknown fields, and characters that are no bytes
     * @throws UnfitData with the path of a field that does not fit
     */
    byte[] encode(JsonNode data, boolean strict);

    /**
     * Why the bytes behind a schema's id are not wholly of the schema; empty if they are. The sentence names the field, and quotes no data.
     *
     * @param formats whether a JSON Schema's keyword "format" is a demand
     * @throws UnfitData if the check would take too much work or memory
     */
    Optional<String> misfit(ByteBuffer bytes, DecodeLimit limit, boolean formats);

    /** Throws {@link InvalidSchema} if a part of the schema cannot judge any data. */
    default void requireCheckable() {}

    /** The name of the schema's record, first message or title; empty if it has none. */
    Optional<String> recordName();

    /** The full names of the Protobuf messages, the usual one first. */
    default List<String> messages() {
        return List.of();
    }

    /** Data that shows the fields, for somebody to fill in. */
    JsonNode sample();

    /** Like {@link #sample()}, but for one of the {@link #messages}. */
    default JsonNode sample(String message) {
        return sample();
    }

    /**
     * The codec of a schema.
     *
     * @param fromLevel1 whether it was registered at {@code ottla.version} 1
     * @throws InvalidSchema if the text is no schema
     */
    static PlainCodec of(SchemaType type, String text, List<NamedSchema> references, boolean fromLevel1) {
        return switch (type) {
            case AVRO -> {
                AvroParseCost.check(text, references);
                yield new PlainAvro(
                        new AvroLanguage().parse(text, references, false).schema());
            }
            case JSON -> new PlainJson(text, references);
            case PROTOBUF ->
                new PlainProtobuf(
                        new ProtobufLanguage().parse(text, references, false).file(), fromLevel1);
        };
    }
}
