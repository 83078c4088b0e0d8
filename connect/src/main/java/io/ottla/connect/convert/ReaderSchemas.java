package io.ottla.connect.convert;

import io.ottla.serdes.SerdeContext;
import io.ottla.serdes.registry.SchemaText;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses the schema that a sink sees. */
public final class ReaderSchemas {
    private ReaderSchemas() {}

    /**
     * The subject's latest schema if {@code use.latest.version} or {@code use.latest.with.metadata} asks for it, else the writer's.
     *
     * @param recordName the name that a subject naming strategy may need
     */
    public static SchemaText of(
            SerdeContext context, String topic, SchemaText written, Supplier<@Nullable String> recordName) {
        return context.writerSchemas().selectsLatest()
                ? context.writerSchemas()
                        .latest(context.subject(topic, recordName.get()))
                        .schema()
                : written;
    }
}
