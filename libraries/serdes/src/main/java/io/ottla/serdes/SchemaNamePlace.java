package io.ottla.serdes;

import io.ottla.schemas.Framing;
import io.ottla.serdes.registry.RegisteredSchema;
import java.util.UUID;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** The place in a record where a serializer puts the schema identifier. */
public enum SchemaNamePlace {
    /** Before the data, as the schema's id. */
    PREFIX("PrefixSchemaIdSerializer") {
        @Override
        byte[] put(RegisteredSchema schema, @Nullable Headers headers, boolean key, byte[] inner, byte[] data) {
            return Framing.withId(schema.id(), Framing.join(inner, data));
        }
    },

    /** In a header of the record, as the schema's guid; the data stands alone. */
    HEADER("HeaderSchemaIdSerializer") {
        @Override
        byte[] put(RegisteredSchema schema, @Nullable Headers headers, boolean key, byte[] inner, byte[] data) {
            UUID guid = schema.guid();
            if (guid == null) {
                throw new SerializationException("the schema registry returned no guid for schema " + schema.id()
                        + "; use PrefixSchemaIdSerializer");
            }
            if (headers == null) {
                throw new SerializationException("a record without headers cannot name its schema in one");
            }
            headers.add(Framing.header(key), Framing.withGuid(guid, inner));
            return data;
        }
    };

    private final String setting;

    SchemaNamePlace(String setting) {
        this.setting = setting;
    }

    /** The place of this name; a package in front of it, as in settings written for other serializers, does not matter. */
    static SchemaNamePlace of(String name) {
        String simple = name.substring(name.lastIndexOf('.') + 1);
        for (SchemaNamePlace place : values()) {
            if (place.setting.equals(simple)) {
                return place;
            }
        }
        throw new ConfigException(
                "schema.id.serializer", name, "must be PrefixSchemaIdSerializer or HeaderSchemaIdSerializer");
    }

    /**
     * The bytes of a key or a value whose schema is named.
     *
     * @param headers of the record; null if it has none
     * @param inner what stands between the schema's name and the data
     */
    abstract byte[] put(RegisteredSchema schema, @Nullable Headers headers, boolean key, byte[] inner, byte[] data);
}
