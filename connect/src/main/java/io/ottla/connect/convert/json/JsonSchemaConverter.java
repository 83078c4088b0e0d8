package io.ottla.connect.convert.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.convert.ConnectData;
import io.ottla.connect.convert.Options;
import io.ottla.connect.convert.RegistryConverter;
import io.ottla.serdes.json.JsonRecord;
import io.ottla.serdes.json.JsonSchemaSerializer;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Stands in for {@code io.confluent.connect.json.JsonSchemaConverter}. */
public final class JsonSchemaConverter extends RegistryConverter<JsonNode, JsonRecord> {
    static final String UNION = ConnectData.JSON_UNION;
    /** The name of a string that holds any JSON value: a text as it is, and another value as JSON. */
    static final String ANY = "io.ottla.connect.json.Any";

    static final String ENUM = "io.confluent.connect.json.Enum";
    static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    /** The worker calls {@code configure} next. */
    public JsonSchemaConverter() {
        super(new JsonSchemaSerializer<>(), new JsonReader());
    }

    @Override
    protected ObjectNode translate(Schema schema, Options options) {
        return new ToJsonSchema(options).document(schema);
    }

    @Override
    protected JsonRecord encode(Schema schema, JsonNode target, Object value, Options options) {
        return new JsonRecord(target, JSON.valueToTree(plain(schema, value, options)));
    }

    static Object plain(Schema schema, @Nullable Object value, Options options) {
        if (value == null) {
            return JSON.nullNode();
        }
        if (value instanceof List<?> items) {
            return items.stream()
                    .map(item -> plain(schema.valueSchema(), item, options))
                    .toList();
        }
        if (value instanceof Struct struct) {
            ConnectData.requireFields(schema, struct);
            if (UNION.equals(schema.name())) {
                return ConnectData.branch(struct)
                        .map(field -> plain(field.schema(), struct.get(field), options))
                        .orElse(JSON.nullNode());
            }
            Map<String, Object> fields = new LinkedHashMap<>();
            schema.fields()
                    .forEach(field ->
                            fields.put(field.name(), plain(field.schema(), options.value(struct, field), options)));
            return fields;
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, item) ->
                    entries.put(plain(schema.keySchema(), key, options), plain(schema.valueSchema(), item, options)));
            return ConnectData.hasStringKeys(schema)
                    ? entries
                    : entries.entrySet().stream()
                            .map(entry -> new TreeMap<>(Map.of("key", entry.getKey(), "value", entry.getValue())))
                            .toList();
        }
        return value instanceof BigDecimal && options.numericDecimals() ? value : ConnectData.physical(schema, value);
    }
}
