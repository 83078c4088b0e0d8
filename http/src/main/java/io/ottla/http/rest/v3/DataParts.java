package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.DataFormat;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads keys and values of produce requests. */
record DataParts(SchemaFormats schemas, boolean strict) {
    private static final Set<String> FIELDS =
            Set.of("type", "data", "schema", "schema_id", "schema_version", "subject", "subject_name_strategy", "size");
    private static final int UNPROCESSABLE = 422;

    /**
     * The key or value in this field of a record; may block where a schema has to be asked for.
     *
     * @throws HttpError if it is not one
     */
    DataPart read(String topic, boolean key, JsonNode field) {
        if (field.isMissingNode() || field.isNull()) {
            return DataPart.NONE;
        }
        if (!field.isObject()) {
            throw HttpError.of(400, "A key or value must be a JSON object with type and data");
        }
        requireOnly(field, FIELDS);
        JsonNode data = field.path("data");
        Optional<String> type = Fields.text(field, "type");
        if (type.isPresent() && !SchemaFormats.TYPES.contains(type.get())) {
            return plain(type.get(), data);
        }
        return bySchema(topic, key, type, field, data);
    }

    /** A misspelt field would be dropped, and a record without its value deletes its key (safety rule S4). */
    void requireOnly(JsonNode object, Set<String> known) {
        object.fieldNames().forEachRemaining(name -> {
            if (strict && !known.contains(name)) {
                throw HttpError.of(
                        400, "The field " + name + " is unknown; correct it, or add strict=false to drop it");
            }
        });
    }

    private static DataPart plain(String type, JsonNode data) {
        DataFormat format =
                DataFormat.named(type).orElseThrow(() -> HttpError.of(400, "The type " + type + " is not known"));
        return new DataPart(format.write(data), type, Optional.empty());
    }

    private DataPart bySchema(String topic, boolean key, Optional<String> type, JsonNode field, JsonNode data) {
        Optional<Integer> id = Fields.number(field, "schema_id");
        Optional<Integer> version = Fields.number(field, "schema_version");
        if (type.isPresent() && (id.isPresent() || version.isPresent())) {
            throw HttpError.of(400, "'type' cannot be used with 'schema_id' or 'schema_version'");
        }
        SchemaFormats.Field chosen = new SchemaFormats.Field(
                topic,
                key,
                type,
                Fields.text(field, "schema"),
                id,
                version,
                Fields.text(field, "subject"),
                Fields.text(field, "subject_name_strategy"));
        return encode(chosen, data);
    }

    /** Version 3 has no finer codes for a schema that cannot be had. */
    private DataPart encode(SchemaFormats.Field field, JsonNode data) {
        try {
            if (data.isMissingNode() || data.isNull()) {
                schemas.requireNullable(field);
                return DataPart.NONE;
            }
            SchemaFormats.Encoded encoded = schemas.encode(field, data);
            return new DataPart(encoded.bytes(), encoded.type(), Optional.of(encoded));
        } catch (HttpError refusal) {
            throw refusal.status() == UNPROCESSABLE ? HttpError.of(UNPROCESSABLE, refusal.reason()) : refusal;
        }
    }

    /** The bytes of a header's value; null for none. */
    static byte @Nullable [] base64(JsonNode data) {
        try {
            return DataFormat.BINARY.write(data);
        } catch (HttpError notBase64) {
            throw HttpError.of(400, "The value of a header must be base64 in a string");
        }
    }
}
