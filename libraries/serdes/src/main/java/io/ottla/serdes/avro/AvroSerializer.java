package io.ottla.serdes.avro;

import io.ottla.schemas.LruCache;
import io.ottla.schemas.avro.AvroCheck;
import io.ottla.schemas.avro.AvroLanguage;
import io.ottla.schemas.avro.AvroSchema;
import io.ottla.serdes.RegistrySerializer;
import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.SerdeSettings;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.SchemaKind;
import io.ottla.serdes.registry.SchemaText;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.avro.Schema;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Writes Avro: generic and generated records, strings, bytes, numbers and booleans, and with {@code schema.reflection} any
 * class. See {@link SerdeSettings} for its settings. Thread-safe once configured.
 *
 * @param <T> what is written
 */
public final class AvroSerializer<T> extends RegistrySerializer<T> {
    private static final int CACHED_PAIRS = 1_000;

    private final LruCache<List<Schema>, SchemaDifferences> differences = new LruCache<>(CACHED_PAIRS);

    private final LruCache<Schema, AvroCheck> checks = new LruCache<>(CACHED_PAIRS);

    /** Printing a schema for each record would cost more than writing the record. */
    private final Map<Schema, SchemaText> texts = Collections.synchronizedMap(new WeakHashMap<>());

    /** Kafka clients call this constructor and then {@code configure}. */
    public AvroSerializer() {
        super(new AvroLanguage());
    }

    @Override
    protected byte[] write(String topic, @Nullable Headers headers, T value) throws IOException {
        SerdeContext context = context();
        Schema own = AvroSchemas.of(value, context.settings());
        String subject = context.subject(topic, own.getType() == Schema.Type.RECORD ? own.getFullName() : null);
        RegisteredSchema chosen = context.writerSchemas().choose(subject, texts.computeIfAbsent(own, this::textOf));
        Object datum = value instanceof AvroValue typed ? typed.datum() : value;
        return context.frame(subject, chosen, headers, new byte[0], encode(datum, own, chosen));
    }

    private SchemaText textOf(Schema schema) {
        return SchemaText.of(
                SchemaKind.AVRO,
                AvroSchemas.text(schema, context().settings().getBoolean(SerdeSettings.AVRO_REMOVE_JAVA_PROPERTIES)));
    }

    private byte[] encode(Object value, Schema own, RegisteredSchema chosen) throws IOException {
        SerdeContext context = context();
        if (context.writerSchemas().writesWithOwn()) {
            return checked(own, AvroWriters.encode(value, own, context.settings()));
        }
        Schema target = ((AvroSchema) context.parse(chosen.schema())).schema();
        boolean convertible = context.checkCompatible(chosen, own, () -> AvroSchema.of(own));
        return checked(
                target,
                convertible
                                && own.getType() != Schema.Type.BYTES
                                && target.getType() != Schema.Type.BYTES
                                && !own.equals(target)
                        ? convert(value, own, target)
                        : AvroWriters.encode(value, target, context.settings()));
    }

    /** Without a conversion, Avro's writer takes any string for a UUID and any bytes for a decimal. */
    private byte[] checked(Schema schema, byte[] data) {
        return checks.get(schema, AvroCheck::new).requireMeanings(data);
    }

    private byte[] convert(Object value, Schema own, Schema target) throws IOException {
        SerdeSettings settings = context().settings();
        SchemaDifferences found = differences.get(List.of(own, target), _ -> new SchemaDifferences(own, target));
        Optional<String> change = found.logicalTypeChange();
        if (change.isEmpty()) {
            return AvroWriters.encodeByName(value, own, target, settings);
        }
        if (found.convertible()) {
            return AvroWriters.convertLogicalTypes(AvroWriters.encode(value, own, settings), own, target);
        }
        throw new SerializationException(
                "the selected schema changes " + change.get() + "; build the record with the selected schema");
    }
}
