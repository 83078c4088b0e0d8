package io.ottla.schemas;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A resolved schema reference.
 *
 * @param name how the referring text names it
 * @param text its text
 */
public record NamedSchema(String name, String text) {
    private static final int MAX_REFERENCES = 1_000;
    private static final int MAX_DEPTH = 100;

    /** A schema in a registry. Two are equal if they have the same text and references. */
    public interface Source {
        /** Its text. */
        String text();

        /** What it refers to directly, by name and in order. */
        Map<String, ? extends Source> references();
    }

    /**
     * Everything that a schema refers to, directly or not; what others refer to comes first. In Avro and Protobuf a name means one thing.
     * In JSON Schema it is relative, such as {@code ./common.json}, and means the nearest entry before the one that uses it. The very
     * same entry is repeated where that rule needs it.
     *
     * @throws InvalidSchema if there are too many
     */
    public static List<NamedSchema> collect(SchemaType type, Source schema) {
        List<NamedSchema> found = new ArrayList<>();
        collect(type == SchemaType.JSON, schema, new HashMap<>(), new HashMap<>(), found, 0);
        return found;
    }

    @SuppressWarnings("ReferenceEquality") // Equal texts may have different references.
    private static void collect(
            boolean relative,
            Source schema,
            Map<Object, NamedSchema> known,
            Map<String, NamedSchema> nearest,
            List<NamedSchema> found,
            int depth) {
        if (depth > MAX_DEPTH || known.size() > MAX_REFERENCES) {
            throw new InvalidSchema("more than " + MAX_REFERENCES + " references, or references nested deeper than "
                    + MAX_DEPTH + " levels");
        }
        List<NamedSchema> direct = new ArrayList<>();
        schema.references().forEach((name, target) -> {
            NamedSchema entry = new NamedSchema(name, target.text());
            NamedSchema before = known.putIfAbsent(relative ? List.of(name, target) : name, entry);
            if (before == null) {
                collect(relative, target, known, nearest, found, depth + 1);
                found.add(entry);
                nearest.put(name, entry);
            }
            direct.add(before == null ? entry : before);
        });
        direct.stream()
                .filter(entry -> relative && nearest.put(entry.name(), entry) != entry)
                .forEach(found::add);
    }
}
