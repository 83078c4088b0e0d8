package io.ottla.connect.convert.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.connect.convert.ReaderSchemas;
import io.ottla.connect.convert.SchemaVersions;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.SchemaSources;
import io.ottla.serdes.WireFormat;
import io.ottla.serdes.registry.SchemaText;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads JSON records as Connect data of their registered schema. */
final class JsonReader extends RegistryDeserializer<SchemaAndValue> {
    private static final Logger log = LoggerFactory.getLogger(JsonReader.class);
    private static final int MAX_WARNINGS = 100;

    private final LruCache<List<Object>, Plan> plans = new LruCache<>(1000);
    private final ReaderSchemas readerSchemas = new ReaderSchemas();
    private final Set<List<String>> warned = ConcurrentHashMap.newKeySet();

    /** A schema that allows any value gives records without a schema. */
    private record Plan(@Nullable Schema schema, JsonValues values) {}

    JsonReader() {
        super(new JsonSchemaLanguage());
    }

    @Override
    protected Object read(String topic, WireFormat.Framed framed) throws IOException {
        SchemaText written = context().writerSchema(topic, framed.schema());
        SchemaText text = readerSchemas.of(
                context(),
                topic,
                written,
                () -> root(written).json().path("title").textValue());
        JsonNode json = JsonSchemaConverter.JSON.readTree(framed.bytes(), framed.begin(), framed.length());
        Plan plan = plans.get(List.of(topic, text), _ -> plan(topic, text));
        Schema schema = plan.schema();
        return new SchemaAndValue(
                schema, schema == null ? schemaless(json) : plan.values().value(schema, json));
    }

    private Plan plan(String topic, SchemaText text) {
        SchemaNode root = root(text);
        FromJsonSchema translation = new FromJsonSchema();
        return new Plan(
                root.allowsAnyValue()
                        ? null
                        : SchemaVersions.add(translation.schema(root, false), context(), topic, text),
                new JsonValues(translation.constants(), name -> warn(topic, name)));
    }

    private SchemaNode root(SchemaText text) {
        return SchemaNode.root(text.text(), SchemaSources.of(text, context().registry()));
    }

    /** As Kafka's JsonConverter reads it. */
    private static @Nullable Object schemaless(JsonNode json) {
        if (json.isObject()) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            json.properties().forEach(entry -> map.put(entry.getKey(), schemaless(entry.getValue())));
            return map;
        }
        if (json.isArray()) {
            return json.valueStream().map(JsonReader::schemaless).toList();
        }
        if (json.isIntegralNumber()) {
            return json.canConvertToLong() ? json.longValue() : json.asText();
        }
        return json.isNumber()
                ? (Object) json.doubleValue()
                : json.isBoolean() ? (Object) json.booleanValue() : json.textValue();
    }

    private void warn(String topic, String property) {
        if (warned.size() < MAX_WARNINGS && warned.add(List.of(topic, property))) {
            log.warn(
                    "records of topic {} have the property {}, which their schema does not declare; it is left out",
                    topic,
                    TextNode.valueOf(property));
        }
    }
}
