package io.ottla.budget.plan;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.TestClass;
import io.ottla.budget.table.TestSources;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a set of changed files concerns.
 *
 * @param classes the test classes that changed themselves
 * @param parts the parts whose product code changed
 */
record Change(Set<String> classes, Set<String> parts) {
    /** The parts whose tests use a folder's code most. */
    static final Map<String, List<String>> PARTS_BY_FOLDER = Map.ofEntries(
            Map.entry("storage", List.of("broker", "release")),
            Map.entry("actors", List.of("broker", "cluster", "release")),
            Map.entry("coordinators", List.of("broker", "queues")),
            Map.entry("protocol", List.of("broker", "clients", "security")),
            Map.entry("tier", List.of("tier")),
            Map.entry("tier/node", List.of("tier")),
            Map.entry("tier/s3", List.of("tier")),
            Map.entry("server", List.of("cli", "cluster")),
            Map.entry("http", List.of("http", "queues")),
            Map.entry("registry", List.of("http")),
            Map.entry("console", List.of("http")),
            Map.entry("libraries/serdes", List.of("http", "release")),
            Map.entry("connect", List.of("connect")),
            Map.entry("mirror", List.of("mirror")),
            Map.entry("streams", List.of("streams")),
            Map.entry("streams/node", List.of("streams")),
            Map.entry("libraries/testkit", List.of("release")),
            Map.entry("packaging", List.of("packaging")),
            Map.entry("ottla", List.of("cli", "packaging")),
            Map.entry("platform/admin", List.of("cli")),
            Map.entry("platform/balance", List.of("cluster")),
            Map.entry("platform/clients", List.of("http", "connect")),
            Map.entry("platform/keys", List.of("security")),
            Map.entry("platform/limits", List.of("security")),
            Map.entry("platform/parts", List.of("connect", "mirror")),
            Map.entry("platform/records", List.of("http", "cli")),
            Map.entry("platform/schemas", List.of("http")),
            Map.entry("platform/text", List.of("cli")),
            Map.entry("platform/web", List.of("http", "security")));

    /** The change of these paths from the root of the checkout. */
    static Change of(List<String> files, TestSources sources) {
        Set<String> classes = sources.classes().stream()
                .filter(one -> files.contains(one.path()))
                .map(TestClass::name)
                .collect(Collectors.toSet());
        List<String> product = files.stream()
                .filter(file -> !file.contains("/src/test/") && !file.endsWith(".md"))
                .toList();
        Set<String> parts = new TreeSet<>();
        PARTS_BY_FOLDER.forEach((folder, concerned) -> {
            if (product.stream().anyMatch(file -> (file + "/").startsWith(folder + "/"))) {
                parts.addAll(concerned);
            }
        });
        return new Change(classes, parts);
    }

    /** The rows that it concerns, the most concerned first. */
    List<Predicate<Cost>> preferences() {
        return List.of(row -> classes.contains(row.name()), row -> parts.contains(row.part()));
    }
}
