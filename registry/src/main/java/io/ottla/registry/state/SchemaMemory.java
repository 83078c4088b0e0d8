package io.ottla.registry.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapBytes;
import io.ottla.limits.heap.HeapShare;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.Reference;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** Tells the heap that users' schemas take, stored and parsed (safety rule X1). The sizes are estimates from above. */
public final class SchemaMemory {
    static final long PARSED_BYTES = HeapShare.ONE_PARSED_SCHEMA.bytes();

    /** A character may take two bytes, and a stored schema is copied when it is saved or sent. */
    private static final int STORED_CHAR_BYTES = 3;

    private static final int CHAR_BYTES = 4;
    private static final int VALUE_BYTES = 48;
    private static final int CONTAINER_BYTES = 160;
    private static final int ENTRY_BYTES = 1_000;

    private SchemaMemory() {}

    /** A cache of parsed schemas that draws on the heap's account, with so many entries and this part of {@link HeapShare#SCHEMA_CACHES}. */
    public static <K, V> LruCache<K, V> cache(int capacity, double part, ToLongBiFunction<K, V> bytes) {
        long most = (long) (HeapShare.SCHEMA_CACHES.bytes() * part);
        LruCache<K, V> cache = new LruCache<>(capacity, most, bytes);
        cache.limitBy(HeapAccount.OF_PROCESS
                .work()
                .cache(HeapShare.SCHEMA_CACHES, most, cache, LruCache::weight, LruCache::trim)::limit);
        return cache;
    }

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

    /** How much more the registry holds after this entry; what it removes does not count. */
    static long added(RegistryImage image, LogEntry entry) {
        return switch (entry) {
            case LogEntry.SchemaPut put -> image.version(put.schema().key()).isPresent() ? 0 : stored(put.schema());
            case LogEntry.ConfigPut put ->
                stored(put.scope(), put.config())
                        - image.ownConfig(put.scope())
                                .map(before -> stored(put.scope(), before))
                                .orElse(0L);
            case LogEntry.ModePut put -> image.ownMode(put.scope()).isPresent() ? 0 : stored(put.scope());
            default -> 0;
        };
    }

    /** What the registry holds for each subject or context. */
    static void stored(RegistryImage image, ObjLongConsumer<SubjectName> bytes) {
        image.subjects.forEach((subject, versions) -> bytes.accept(subject, versions.bytes()));
        image.configs.forEach((scope, config) -> bytes.accept(scope, stored(scope, config)));
        image.modes.keySet().forEach(scope -> bytes.accept(scope, stored(scope)));
    }

    static long stored(SchemaVersion schema) {
        SchemaContent content = schema.content();
        long bytes = stored(schema.subject()) + content.text().length() + HeapBytes.of(content.text());
        for (Reference reference : content.references()) {
            bytes += CONTAINER_BYTES
                    + (long) STORED_CHAR_BYTES
                            * (reference.name().length() + reference.subject().length());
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
        return ENTRY_BYTES
                + (long) STORED_CHAR_BYTES
                        * (scope.context().length() + scope.name().length());
    }

    private static long stored(@Nullable JsonNode tree) {
        if (tree == null) {
            return 0;
        }
        long bytes = tree.isContainerNode()
                ? CONTAINER_BYTES
                : VALUE_BYTES + (long) STORED_CHAR_BYTES * tree.asText().length();
        for (var field : tree.properties()) {
            bytes += VALUE_BYTES + (long) STORED_CHAR_BYTES * field.getKey().length();
        }
        for (JsonNode value : tree) {
            bytes += stored(value);
        }
        return bytes;
    }
}
