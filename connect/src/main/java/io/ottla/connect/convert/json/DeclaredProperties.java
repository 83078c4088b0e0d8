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

    DeclaredProperties(SchemaNode object) {
        add(object, false);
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

    /** The schemas of which a property's value has one. The last common declaration with a shape holds for all branches. */
    List<SchemaNode> of(String name) {
        List<SchemaNode> common = always.getOrDefault(name, List.of());
        List<SchemaNode> shaped =
                common.stream().filter(node -> !node.allowsAnyValue()).toList();
        if (!shaped.isEmpty()) {
            return List.of(shaped.get(shaped.size() - 1));
        }
        List<SchemaNode> variants = inBranches.getOrDefault(name, List.of()).stream()
                .filter(node -> !node.allowsAnyValue())
                .toList();
        return variants.isEmpty()
                ? List.of(
                        common.isEmpty() ? inBranches.getOrDefault(name, common).get(0) : common.get(0))
                : variants;
    }

    /** A property that Connect did not write is optional unless it is listed as required. */
    boolean isOptional(String name) {
        return !required.contains(name)
                && always.getOrDefault(name, List.of()).stream()
                        .noneMatch(node -> node.json().has("connect.index"));
    }
}
