package io.ottla.http.rest.schema;

import io.ottla.records.codec.DataCodec;
import io.ottla.records.codec.JsonSchemaCodec;
import io.ottla.records.codec.ProtobufCodec;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaMemory;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.SchemaType;
import io.ottla.schemas.avro.AvroSchema;
import io.ottla.schemas.protobuf.ProtobufSchema;
import java.util.UUID;

/** Creates and caches the codec of each schema. Thread-safe. */
final class Codecs {
    private static final int CACHED_CODECS = 1_000;

    private final SchemaRegistry registry;
    private final LruCache<Key, Known> known = SchemaMemory.cache(CACHED_CODECS, 1, (key, value) -> value.bytes());

    Codecs(SchemaRegistry registry) {
        this.registry = registry;
    }

    /** An import can reuse an id. A guid stays the same when a referenced version is replaced. */
    private record Key(String context, SchemaType type, int id, UUID guid) {}

    private record Known(DataCodec codec, long bytes) {}

    /** The codec of a schema of the registry; waits for the registry unless it is known. */
    DataCodec of(SchemaVersion schema) {
        Key key = new Key(schema.subject().context(), schema.content().type(), schema.id(), schema.guid());
        return known.get(key, unused -> RegistryFormats.ask(registry, image -> known(image, schema)))
                .codec();
    }

    private Known known(RegistryImage image, SchemaVersion schema) {
        return new Known(
                make(image, schema),
                SchemaMemory.parsed(schema.content().text(), registry.schemas().references(image, schema)));
    }

    /** The codec of a schema that need not be registered. */
    DataCodec make(RegistryImage image, SchemaVersion schema) {
        ParsedSchema parsed = registry.schemas().read(image, schema);
        return switch (schema.content().type()) {
            case AVRO -> new AvroCodec(((AvroSchema) parsed).schema());
            case JSON -> jsonSchema(image, schema);
            case PROTOBUF -> new ProtobufCodec(((ProtobufSchema) parsed).file(), schema.isFromLevel1());
        };
    }

    private DataCodec jsonSchema(RegistryImage image, SchemaVersion schema) {
        try {
            return new JsonSchemaCodec(
                    schema.content().text(), registry.schemas().references(image, schema));
        } catch (InvalidSchema invalid) {
            throw Refused.invalidSchema(String.valueOf(invalid.getMessage()));
        }
    }
}
