package io.ottla.serdes.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.ParsedSchema;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.serdes.RegistrySerializer;
import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.WriterSchemas;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.RegistryClient;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes objects as JSON whose schema is registered: the schema of the object's class, or the one that comes with a {@link
 * JsonRecord}. See {@link SerdeSettings}. Thread-safe once configured.
 *
 * @param <T> what is written
 */
public final class JsonSchemaSerializer<T> extends RegistrySerializer<T> {
    private static final Logger log = LoggerFactory.getLogger(JsonSchemaSerializer.class);
    private static final int CACHED = 1000;

    private final JsonValidators validators = new JsonValidators();
    private final LruCache<List<Object>, SchemaText> texts = new LruCache<>(CACHED);
    private @Nullable ObjectMapper mapper;

    /** Kafka clients call this constructor and then {@code configure}. */
    public JsonSchemaSerializer() {
        super(new JsonSchemaLanguage());
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        super.configure(given, isKey);
        mapper = JsonMapper.of(context().settings());
    }

    @Override
    protected byte[] write(String topic, @Nullable Headers headers, T value) throws IOException {
        SerdeContext context = context();
        ObjectMapper json = Objects.requireNonNull(mapper);
        byte[] bytes = json.writeValueAsBytes(value instanceof JsonRecord given ? given.data() : value);
        String subject;
        SchemaText own;
        if (value instanceof JsonRecord given) {
            JsonNode title = given.schema().get("title");
            subject = context.subject(topic, title == null ? null : title.asText());
            own = SchemaText.of(SchemaKind.JSON, given.schema().toString());
        } else {
            Class<?> type = value.getClass();
            subject = context.subject(topic, type.getSimpleName());
            own = texts.get(List.of(subject, type), _ -> schemaFor(subject, type, DerivedSchema.of(json, type)));
        }
        RegisteredSchema chosen = context.writerSchemas().choose(subject, own);
        boolean unproven = context.writerSchemas().isStrict() && !fitsBySchema(value, own, chosen);
        if (unproven || context.settings().getBoolean(SerdeSettings.JSON_FAIL_INVALID)) {
            JsonNode data = json.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .readTree(bytes);
            // In a tree or a map, a null is meant. A class has no other way to lack a value.
            if (value instanceof JsonRecord || value instanceof Map || value instanceof JsonNode) {
                validators.validate(chosen.schema(), context, data, bytes.length);
            } else if (validators.dropForbiddenNulls(chosen.schema(), context, data, bytes.length)) {
                bytes = json.writeValueAsBytes(data);
            }
        }
        return context.frame(subject, chosen, headers, new byte[0], bytes);
    }

    /** The derived schema, unless the subject has one that an earlier release derived. */
    private SchemaText schemaFor(String subject, Class<?> type, JsonNode described) {
        WriterSchemas writers = context().writerSchemas();
        RegistryClient registry = context().registry();
        boolean normalize = context().settings().getBoolean(SerdeSettings.NORMALIZE);
        SchemaText own = SchemaText.of(SchemaKind.JSON, described.toString());
        Supplier<SchemaText> earlier =
                () -> FieldSchemas.of(type, context().settings().getBoolean(SerdeSettings.JSON_ONEOF_NULLABLES));
        boolean staysWithEarlier = writers.writesWithOwn()
                ? find(() -> registry.lookup(subject, own, normalize)).isEmpty()
                        && find(() -> registry.latest(subject))
                                .filter(latest -> FieldSchemas.isOne(latest)
                                        || find(() -> registry.lookup(subject, earlier.get(), normalize))
                                                .isPresent())
                                .isPresent()
                : FieldSchemas.isOne(writers.selected(subject).schema());
        if (staysWithEarlier) {
            log.info(
                    "subject {} keeps a schema in the form of Ottla 0.3.0, which may not describe the nulls and names of {}",
                    subject,
                    type.getName());
        }
        return staysWithEarlier ? earlier.get() : own;
    }

    /** Empty if the subject or the schema is not there. */
    private static Optional<SchemaText> find(Supplier<RegisteredSchema> request) {
        try {
            return Optional.of(request.get().schema());
        } catch (RegistryException e) {
            if (e.errorCode() / 100 == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Maps and trees have no schema to compare, and a derived schema allows more than its class can write. */
    private boolean fitsBySchema(Object value, SchemaText own, RegisteredSchema chosen) {
        if (value instanceof Map || value instanceof JsonNode) {
            return false;
        }
        Supplier<ParsedSchema> parsed = () -> context()
                .parse(new SchemaText(
                        SchemaKind.JSON, own.text(), chosen.schema().references()));
        return context().incompatibilities(chosen, own, parsed).isEmpty();
    }
}
