package io.ottla.connect.convert;

import io.ottla.schemas.LruCache;
import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.registry.RegisteredSchema;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.serdes.registry.SchemaText;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses the schema that a sink sees. Thread-safe. */
public final class ReaderSchemas {
    private final LruCache<List<Object>, Integer> versions = new LruCache<>(1000);

    /**
     * The subject's latest schema if {@code use.latest.version} or {@code use.latest.with.metadata} asks for it, else the writer's.
     *
     * @param recordName the name that a subject naming strategy may need
     */
    public SchemaText of(
            SerdeContext context, String topic, SchemaText written, Supplier<@Nullable String> recordName) {
        if (!context.writerSchemas().selectsLatest()) {
            return written;
        }
        String subject = context.subject(topic, recordName.get());
        RegisteredSchema latest = context.writerSchemas().latest(subject);
        // The latest schema is cached. Reading a newer record with it would drop that record's new fields.
        boolean outdated = !context.writerSchemas().selectsByMetadata()
                && !latest.schema().equals(written)
                && versions.get(List.of(subject, written), _ -> version(context, subject, written)) > latest.version();
        return outdated ? written : latest.schema();
    }

    private static int version(SerdeContext context, String subject, SchemaText schema) {
        try {
            return context.registry().lookup(subject, schema, false).version();
        } catch (RegistryException e) {
            if (Integer.toString(e.errorCode()).matches("(403|404|422).*")) {
                return -1;
            }
            throw e;
        }
    }
}
