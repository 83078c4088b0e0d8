package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.protobuf.ProtobufLanguage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The data of one schema as people write it: decimals as numbers, times as dates, unions without the name of their branch. */
public interface PlainCodec {
    /**
     * Data and its type.
     *
     * @param message the full name of a Protobuf message, because a file may have several; null in other languages
     * @param branches the members that were added to name the branch of an Avro union
     */
    record Data(JsonNode json, @Nullable String message, Set<String> branches) {
        /** Data that names no branch. */
        public Data(JsonNode json, @Nullable String message) {
            this(json, message, Set.of());
        }
    }

    /**
     * The data in the bytes behind a schema's id.
     *
     * @throws UnfitData unless the schema accounts for all the bytes, and they stay within the limit
     */
    Data read(ByteBuffer bytes, DecodeLimit limit);

    /**
     * The bytes behind a schema's id.
     *
     * @throws UnfitData with the path of a field that does not fit
     */
    byte[] write(Data data);

    /** The same for data that {@code former} has read. What its JSON leaves open keeps the meaning that it had there. */
    default byte[] rewrite(Data data, PlainCodec former) {
        return write(data);
    }

    /** Data that shows the fields, for somebody to fill in. */
    JsonNode sample();

    /**
     * The codec of a schema.
     *
     * @param fromLevel1 whether it was registered at {@code ottla.version} 1
     * @throws InvalidSchema if the text is no schema
     */
    static PlainCodec of(SchemaType type, String text, List<NamedSchema> references, boolean fromLevel1) {
        return switch (type) {
            case AVRO ->
                new PlainAvro(new AvroLanguage().parse(text, references, false).schema());
            case JSON -> new PlainJson(text, references);
            case PROTOBUF ->
                new PlainProtobuf(
                        new ProtobufLanguage().parse(text, references, false).file(), fromLevel1);
        };
    }
}
