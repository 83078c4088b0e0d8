package io.ottla.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the time of Avro's parser (safety rule X1). To resolve names, it walks from every record to all types that the record uses.
 * That takes minutes for a chain of some thousand records.
 */
public final class AvroParseCost {
    private static final int MAX_STEPS = 3_000_000;

    /** The types that each record's fields use, by full name. */
    private final Map<String, List<String>> uses = new HashMap<>();

    private final List<String> newRecords = new ArrayList<>();
    private long stepsOfAText;
    private long steps;

    private AvroParseCost() {}

    /** Throws {@link InvalidSchema} if parsing would take too long. */
    public static void check(String text, List<NamedSchema> references) {
        AvroParseCost cost = new AvroParseCost();
        references.forEach(reference -> cost.add(reference.text()));
        cost.add(text);
        cost.resolve();
    }

    /** Like {@link #check}, but for a parse that resolves the names again after each reference. */
    static void checkOneByOne(String text, List<NamedSchema> references) {
        AvroParseCost cost = new AvroParseCost();
        for (NamedSchema reference : references) {
            cost.add(reference.text());
            cost.resolve();
        }
        cost.add(text);
        cost.resolve();
    }

    private void add(String text) {
        try {
            collect(JsonText.parse(text), "", new ArrayList<>(), newRecords);
        } catch (InvalidSchema notJson) {
            // The parser names the cause.
        }
    }

    private void resolve() {
        steps += stepsOfAText;
        newRecords.forEach(this::walk);
        newRecords.clear();
        requireSteps();
    }

    private void collect(JsonNode type, String namespace, List<String> used, List<String> records) {
        if (type.isTextual()) {
            used.add(fullName(type.textValue(), namespace));
        } else if (type.isArray()) {
            type.forEach(branch -> collect(branch, namespace, used, records));
        } else if (type.has("fields")) {
            String name =
                    fullName(type.path("name").asText(), type.path("namespace").asText(namespace));
            String inner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            used.add(name);
            if (uses.putIfAbsent(name, new ArrayList<>()) == null) {
                records.add(name);
            }
            List<String> own = uses.getOrDefault(name, used);
            type.path("fields").forEach(field -> collect(field.path("type"), inner, own, records));
        } else if (type.isObject()) {
            List.of("type", "items", "values").forEach(member -> collect(type.path(member), namespace, used, records));
        }
    }

    private static String fullName(String name, String namespace) {
        return name.contains(".") ? name : namespace + "." + name;
    }

    private void walk(String record) {
        Set<String> seen = new HashSet<>(Set.of(record));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String name = open.pop();
            // A name that its namespace lacks means the type without a namespace.
            List<String> used =
                    uses.getOrDefault(name, uses.getOrDefault(name.substring(name.lastIndexOf('.')), List.of()));
            used.stream().filter(seen::add).forEach(open::push);
            stepsOfAText += used.size();
            steps += used.size();
            requireSteps();
        }
    }

    private void requireSteps() {
        if (steps > MAX_STEPS) {
            throw new InvalidSchema(
                    "its records use too many types: counted for each record, directly or through others, "
                            + "they may use " + MAX_STEPS + "; shorten the chains of records that use each other");
        }
    }
}
