package io.ottla.connect.convert;

import static java.util.Objects.requireNonNullElse;

import io.ottla.clients.Outages;
import io.ottla.schemas.LruCache;
import io.ottla.serdes.registry.RegistryException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Values;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * A converter whose schemas live in a registry.
 *
 * @param <S> a schema of the format
 * @param <V> what the format's serializer takes
 */
public abstract class RegistryConverter<S, V> implements Converter {
    private final LruCache<Schema, S> translated = new LruCache<>(1000);
    private final Serializer<V> serializer;
    private final Deserializer<SchemaAndValue> deserializer;
    private Options options = Options.of(Map.of());
    private volatile Map.@Nullable Entry<Schema, S> last;
    /** It configures and closes both. */
    protected RegistryConverter(Serializer<V> serializer, Deserializer<SchemaAndValue> deserializer) {
        this.serializer = serializer;
        this.deserializer = deserializer;
    }
    /** Translates a schema. The result is cached. */
    protected abstract S translate(Schema schema, Options options);
    /** Translates a value. */
    protected abstract V encode(Schema schema, S target, Object value, Options options);

    /** Translates a value that has no schema. */
    protected V encodeSchemaless(Object value) {
        Schema schema = Values.inferSchema(value);
        if (schema == null) {
            throw new DataException("it has no schema; use JsonConverter for such data");
        }
        return encode(schema, target(schema), value, options);
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        if (!settings.containsKey("schema.registry.url")) {
            throw new ConfigException(
                    "the converter needs a schema registry, and this node serves none: add registry to --roles,"
                            + " or set schema.registry.url for the converter or in the worker file");
        }
        options = Options.of(settings);
        serializer.configure(settings, isKey);
        deserializer.configure(settings, isKey);
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        return fromConnectData(topic, null, schema, value);
    }

    @Override
    public byte @Nullable [] fromConnectData(
            String topic, @Nullable Headers headers, @Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        try {
            return serializer.serialize(
                    topic,
                    headers,
                    schema == null ? encodeSchemaless(value) : encode(schema, target(schema), value, options));
        } catch (RuntimeException e) {
            throw failure(topic, e);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Hashing a schema costs as much as writing a record.
    private S target(Schema schema) {
        var known = last;
        if (known == null || known.getKey() != schema) {
            known = Map.entry(schema, translated.get(schema, _ -> translate(schema, options)));
            last = known;
        }
        return known.getValue();
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] bytes) {
        return toConnectData(topic, null, bytes);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, @Nullable Headers headers, byte[] bytes) {
        try {
            return requireNonNullElse(deserializer.deserialize(topic, headers, bytes), SchemaAndValue.NULL);
        } catch (RuntimeException e) {
            throw failure(topic, e);
        }
    }

    private static ConnectException failure(String topic, RuntimeException error) {
        return isOutage(error)
                ? new ServiceUnavailable(error)
                : new DataException("cannot convert a record of topic " + topic + ": " + error.getMessage(), error);
    }

    private static boolean isOutage(@Nullable Throwable error) {
        return error instanceof RegistryException refusal
                ? !Outages.isAboutASchema(Integer.toString(refusal.errorCode()))
                : error != null && isOutage(error.getCause());
    }

    @Override
    public void close() {
        serializer.close();
        deserializer.close();
    }
}
