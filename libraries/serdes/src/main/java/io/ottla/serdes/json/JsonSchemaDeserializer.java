package io.ottla.serdes.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.schemas.json.JsonSchemaLanguage;
import io.ottla.serdes.RegistryDeserializer;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.WireFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON that was written with a registered schema, into the class that {@code json.value.type} or {@code json.key.type}
 * names; without one, objects become maps. See {@link SerdeSettings}. Thread-safe once configured.
 *
 * @param <T> what is read
 */
public final class JsonSchemaDeserializer<T> extends RegistryDeserializer<T> {
    private final JsonValidators validators = new JsonValidators();
    private @Nullable ObjectMapper mapper;
    private Class<?> type = Object.class;

    /** Kafka clients call this constructor and then {@code configure}. */
    public JsonSchemaDeserializer() {
        super(new JsonSchemaLanguage());
    }

    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
        super.configure(given, isKey);
        mapper = JsonMapper.of(context().settings());
        Class<?> asked =
                context().settings().getClass(isKey ? SerdeSettings.JSON_KEY_TYPE : SerdeSettings.JSON_VALUE_TYPE);
        type = asked == null ? Object.class : asked;
    }

    @Override
    protected Object read(String topic, WireFormat.Framed framed) throws IOException {
        ObjectMapper json = Objects.requireNonNull(mapper);
        if (context().settings().getBoolean(SerdeSettings.JSON_FAIL_INVALID)) {
            validators.validate(
                    context().writerSchema(topic, framed.schema()),
                    context(),
                    json.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                            .readTree(new ByteArrayInputStream(framed.bytes(), framed.begin(), framed.length())),
                    framed.length());
        }
        try {
            return json.readValue(framed.bytes(), framed.begin(), framed.length(), type);
        } catch (JacksonException e) {
            throw new SerializationException(
                    "a record of topic " + topic + " cannot be read as a " + type.getName(), e);
        }
    }
}
