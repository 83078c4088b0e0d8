package io.ottla.connect.convert.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** All properties that an object's schema declares: its own, and those of its parts and branches. */
final class DeclaredProperties {
    private final Map<String, List<SchemaNode>> always = new LinkedHashMap<>();
    private final Map<String, List<SchemaNode>> inBranches = new LinkedHashMap<>();
    private final Set<String> required = new HashSet<>();
    private final Set<JsonNode> open = new HashSet<>();

    DeclaredProperties(List<SchemaNode> common, List<SchemaNode> variants) {
        common.forEach(object -> add(object, false));
        variants.forEach(object -> add(object, true));
    }

    private void add(SchemaNode node, boolean inBranch) {
        // A variant may include its own base.
        if (!open.add(node.json())) {
            return;
        }
        node.parts().forEach(part -> add(part, inBranch));
        node.json().path("properties").properties().stream()
                .sorted(Comparator.comparingInt(
                        entry -> entry.getValue().path("connect.index").asInt(Integer.MAX_VALUE)))
                .forEach(entry -> (inBranch ? inBranches : always)
                        .computeIfAbsent(entry.getKey(), name -> new ArrayList<>())
                        .add(node.at(entry.getValue())));
        if (!inBranch) {
            node.json().path("required").forEach(name -> required.add(name.asText()));
        }
        node.branches().forEach(branch -> add(branch, true));
        node.conditionals().forEach(branch -> add(branch, true));
        open.remove(node.json());
    }

    /** Whether a property is declared outside the branches. */
    boolean hasCommon() {
        return !always.isEmpty();
    }

    Set<String> names() {
        Set<String> names = new LinkedHashSet<>(always.keySet());
        names.addAll(inBranches.keySet());
        return names;
    }

    /** The property's declarations outside the branches that say more than "any value". */
    List<SchemaNode> common(String name) {
        return shaped(always.getOrDefault(name, List.of()));
    }

    /** Like {@link #common}, but for the declarations within the branches. A property with neither kind gets its first declaration. */
    List<SchemaNode> variants(String name) {
        List<SchemaNode> declared = inBranches.getOrDefault(name, List.of());
        return shaped(declared).isEmpty() && common(name).isEmpty()
                ? always.getOrDefault(name, declared).subList(0, 1)
                : shaped(declared);
    }

    private static List<SchemaNode> shaped(List<SchemaNode> declarations) {
        return declarations.stream().filter(node -> !node.allowsAnyValue()).toList();
    }

    /** A property that Connect did not write is optional unless it is listed as required. */
    boolean isOptional(String name) {
        return !required.contains(name)
                && always.getOrDefault(name, List.of()).stream()
                        .noneMatch(node -> node.json().has("connect.index"));
    }
}
