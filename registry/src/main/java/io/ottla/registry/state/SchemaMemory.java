package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.Reference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells the heap that users' schemas take, stored and parsed (safety rule X1). The sizes are estimates from above. */
public final class SchemaMemory {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** For each cache of parsed schemas. */
    public static final long CACHE_BYTES = HEAP_BYTES / 16;

    static final long PARSED_BYTES = HEAP_BYTES / 4;
    static final long STORED_BYTES = HEAP_BYTES / 8;

    private static final int CHAR_BYTES = 4;
    private static final int VALUE_BYTES = 48;
    private static final int CONTAINER_BYTES = 160;
    private static final int ENTRY_BYTES = 500;

    private SchemaMemory() {}

    /** What a schema takes when it is parsed with all that it refers to. The count ends soon after the limit. */
    public static long parsed(String text, List<NamedSchema> references) {
        long bytes = parsed(text);
        for (NamedSchema reference : references) {
            bytes += bytes > PARSED_BYTES ? 0 : parsed(reference.text());
        }
        return bytes;
    }

    private static long parsed(String text) {
        long bytes = (long) CHAR_BYTES * text.length();
        for (int index = 0; index < text.length(); index++) {
            bytes += switch (text.charAt(index)) {
                case '{', '[', ';' -> CONTAINER_BYTES;
                case ',', ':' -> VALUE_BYTES;
                default -> 0;
            };
        }
        return bytes;
    }

    static void requireParsable(long bytes) {
        if (bytes > PARSED_BYTES) {
            throw Refused.tooLarge(
                    "Schema too large: with its references it would take more than " + (PARSED_BYTES >> 20)
                            + " MiB when it is parsed. That is a quarter of the heap, which OTTLA_HEAP_OPTS sets.");
        }
    }

    /** How much more the registry holds after these entries; what they remove does not count. */
    static long added(RegistryImage image, List<LogEntry> entries) {
        return entries.stream().mapToLong(entry -> added(image, entry)).sum();
    }

    private static long added(RegistryImage image, LogEntry entry) {
        if (entry instanceof LogEntry.SchemaPut put) {
            return image.version(put.schema().key()).isPresent() ? 0 : stored(put.schema());
        } else if (entry instanceof LogEntry.ConfigPut put) {
            return stored(put.scope(), put.config())
                    - image.ownConfig(put.scope())
                            .map(before -> stored(put.scope(), before))
                            .orElse(0L);
        } else if (entry instanceof LogEntry.ModePut put) {
            return image.ownMode(put.scope()).isPresent() ? 0 : stored(put.scope());
        }
        return 0;
    }

    static long stored(RegistryImage image) {
        return image.all().mapToLong(SchemaMemory::stored).sum()
                + image.configs.entrySet().stream()
                        .mapToLong(config -> stored(config.getKey(), config.getValue()))
                        .sum()
                + image.modes.keySet().stream().mapToLong(SchemaMemory::stored).sum();
    }

    static long stored(SchemaVersion schema) {
        SchemaContent content = schema.content();
        long bytes = stored(schema.subject()) + content.text().length();
        for (Reference reference : content.references()) {
            bytes += CONTAINER_BYTES
                    + reference.name().length()
                    + reference.subject().length();
        }
        return bytes + stored(content.metadata()) + stored(content.ruleSet());
    }

    private static long stored(SubjectName scope, Config config) {
        return stored(scope)
                + config.fields().values().stream()
                        .mapToLong(SchemaMemory::stored)
                        .sum();
    }

    private static long stored(SubjectName scope) {
        return (long) ENTRY_BYTES + scope.context().length() + scope.name().length();
    }

    private static long stored(@Nullable JsonNode tree) {
        if (tree == null) {
            return 0;
        }
        long bytes = tree.isContainerNode()
                ? CONTAINER_BYTES
                : VALUE_BYTES + tree.asText().length();
        for (var field : tree.properties()) {
            bytes += VALUE_BYTES + field.getKey().length();
        }
        for (JsonNode value : tree) {
            bytes += stored(value);
        }
        return bytes;
    }
}
