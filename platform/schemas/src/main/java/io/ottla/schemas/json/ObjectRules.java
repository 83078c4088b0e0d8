package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the constraints on objects: properties, additional properties and dependencies. */
final class ObjectRules {
    private ObjectRules() {}

    static void compare(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        compareRequired(comparison, reader, writer, path);
        compareProperties(comparison, reader, writer, path);
        compareOthers(comparison, reader, writer, path);
        comparePatterns(comparison, reader, writer, path);
        compareDependencies(comparison, reader, writer, path);
        Limits.compareLeast(comparison, reader, writer, "minProperties", path);
        Limits.compareMost(comparison, reader, writer, "maxProperties", path);
        if (reader.has("propertyNames")) {
            comparison.compare(reader.child("propertyNames"), writer.child("propertyNames"), path + "/propertyNames");
        }
    }

    /** A validator puts no default in, so only a lenient comparison lets a property with one become required. */
    private static void compareRequired(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        Set<String> written = names(writer.get("required"));
        for (String name : names(reader.get("required"))) {
            boolean hasDefault = reader.get("properties").path(name).has("default");
            if (!written.contains(name) && !(hasDefault && comparison.isLenient())) {
                comparison.report(
                        "REQUIRED_ATTRIBUTE_ADDED",
                        path + "/required",
                        "demands '" + name + "', which the writing schema did not"
                                + (hasDefault ? Comparison.LENIENT_ACCEPTS : ""));
            }
        }
    }

    private static void compareProperties(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        Set<String> all = new HashSet<>();
        reader.get("properties").fieldNames().forEachRemaining(all::add);
        writer.get("properties").fieldNames().forEachRemaining(all::add);
        all.stream().sorted().forEach(name -> {
            String place = path + "/properties/" + Keywords.escaped(name);
            SchemaView read = Properties.of(reader, name);
            SchemaView written = Properties.of(writer, name);
            boolean added = !writer.get("properties").has(name);
            boolean removed = !reader.get("properties").has(name);
            if (comparison.isLenient()
                    && ((added && written.acceptsEverything()) || (removed && read.acceptsNothing()))) {
                return;
            }
            if (added && !written.acceptsNothing() && !comparison.accepts(read, written)) {
                comparison.report(
                        "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
                        place,
                        "is new, but the writing schema allowed other values under this name;"
                                + " compatibilityPolicy LENIENT accepts optional properties in open objects");
            } else if (removed && read.acceptsNothing() && !written.acceptsNothing()) {
                reportRemoved(comparison, place);
            } else {
                comparison.compare(read, written, place);
            }
        });
    }

    static void reportRemoved(Comparison comparison, String place) {
        comparison.report(
                "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL",
                place,
                "is gone, and the reading schema allows no others");
    }

    /** Properties that neither schema names. */
    private static void compareOthers(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        SchemaView written = writer.child("additionalProperties");
        if (comparison.isLenient()
                && (written.acceptsEverything()
                        || reader.child("additionalProperties").acceptsNothing())) {
            return;
        }
        if (reader.child("additionalProperties").acceptsNothing() && !written.acceptsNothing()) {
            comparison.report(
                    "ADDITIONAL_PROPERTIES_REMOVED",
                    path + "/additionalProperties",
                    "is closed, and was open when writing");
        } else {
            comparison.compare(reader.child("additionalProperties"), written, path + "/additionalProperties");
        }
    }

    private static void comparePatterns(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        Set<String> patterns = new HashSet<>();
        reader.get("patternProperties").fieldNames().forEachRemaining(patterns::add);
        writer.get("patternProperties").fieldNames().forEachRemaining(patterns::add);
        patterns.stream()
                .sorted()
                .forEach(pattern -> comparison.compare(
                        Properties.ofPattern(reader, pattern),
                        Properties.ofPattern(writer, pattern),
                        path + "/patternProperties/" + Keywords.escaped(pattern)));
        if (!comparison.isLenient()) {
            reader.get("patternProperties").fieldNames().forEachRemaining(pattern -> {
                if (!writer.get("patternProperties").has(pattern)) {
                    compareNewPattern(comparison, Properties.ofPattern(reader, pattern), pattern, writer, path);
                }
            });
        }
    }

    /** A new pattern also applies to what was written under each old pattern that may match the same name. */
    private static void compareNewPattern(
            Comparison comparison, SchemaView read, String pattern, SchemaView writer, String path) {
        Stream<Map.Entry<String, JsonNode>> names = Properties.canMatch(pattern)
                ? Stream.empty()
                : writer.get("properties").propertyStream();
        Stream<Map.Entry<String, JsonNode>> patterns = writer.get("patternProperties")
                .propertyStream()
                .filter(old -> comparison.progress().glance(1) && Properties.mayOverlap(pattern, old.getKey()));
        Stream.concat(names, patterns)
                .filter(old -> !comparison.accepts(read, writer.with(old.getValue())))
                .findFirst()
                .ifPresent(old -> comparison.report(
                        "PATTERN_PROPERTY_ADDED",
                        path + "/patternProperties/" + Keywords.escaped(pattern),
                        "is new, and may refuse what was written under '" + old.getKey() + "'"
                                + Comparison.LENIENT_ACCEPTS));
    }

    private static void compareDependencies(Comparison comparison, SchemaView reader, SchemaView writer, String path) {
        for (String keyword : new String[] {"dependencies", "dependentRequired", "dependentSchemas"}) {
            reader.get(keyword).properties().forEach(dependency -> {
                String name = dependency.getKey();
                String place = path + "/" + keyword + "/" + Keywords.escaped(name);
                JsonNode written = writer.get(keyword).path(name);
                if (dependency.getValue().isArray()) {
                    Set<String> demanded = names(dependency.getValue());
                    demanded.removeAll(names(written));
                    demanded.removeAll(names(writer.get("required")));
                    if (!demanded.isEmpty()) {
                        comparison.report(
                                "DEPENDENCY_ARRAY_ADDED",
                                place,
                                "demands what the writing schema did not: " + demanded);
                    }
                } else {
                    SchemaView wide = writer.with(written.isObject() || written.isBoolean() ? written : writer.node());
                    comparison.compare(reader.with(dependency.getValue()), wide, place);
                }
            });
        }
    }

    private static Set<String> names(JsonNode list) {
        Set<String> names = new HashSet<>();
        list.forEach(name -> names.add(name.asText()));
        return names;
    }
}
