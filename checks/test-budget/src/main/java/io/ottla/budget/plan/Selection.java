package io.ottla.budget.plan;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.Layer;
import io.ottla.budget.table.TestClass;
import io.ottla.budget.table.TestSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses classes for {@code .ci/test-system}. Its methods throw an {@link IllegalArgumentException} rather than choose too few. */
record Selection(TestSources sources, CostTable table) {
    /**
     * The lines of a CI run's plan.
     *
     * @param changedFiles paths from the root of the checkout
     */
    List<String> ofCi(Budget budget, long slice, List<String> changedFiles) {
        List<String> problems = new ArrayList<>(table.differencesFrom(sources));
        problems.addAll(budget.problems(table));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(CostTable.FILE + " cannot plan a run:\n" + String.join("\n", problems));
        }
        Change change = Change.of(changedFiles, sources);
        Plan plan = Plan.of(table, budget, slice, change.preferences());
        Set<String> chosen = plan.chosen().stream().map(Cost::name).collect(Collectors.toSet());
        List<String> lines = lines(systemTests().filter(one -> chosen.contains(one.name())));
        Stream.concat(systemTests(), sources.classes().stream().filter(one -> one.layer() == Layer.LONG))
                .filter(one -> !chosen.contains(one.name()))
                .map(one -> "note Left out: make " + (one.layer() == Layer.LONG ? "long" : "test-system") + " CLASSES="
                        + one.name().substring(one.name().lastIndexOf('.') + 1))
                .sorted()
                .forEach(lines::add);
        lines.add("note Left out: the long forms and the methods tagged \"long\" of all classes: make long");
        lines.add("note Changed parts: " + (change.parts().isEmpty() ? "none" : String.join(", ", change.parts())));
        lines.add(
                "note SLICE=%d is turn %d of a rotation of %d runs. It has %d of %d system test classes, planned for %d s."
                        .formatted(
                                slice,
                                plan.turn() + 1,
                                plan.turns(),
                                chosen.size(),
                                systemTests().count(),
                                plan.seconds()));
        return lines;
    }

    /**
     * The lines for a target of the Makefile. A class needs no row for this.
     *
     * @param target {@code test-nodes}, {@code test-system} or {@code long}
     * @param parts only the classes of these parts; empty for all
     * @param names only these classes, by the ends of their names; empty for all
     */
    List<String> of(String target, List<String> parts, List<String> names) {
        List<TestClass> candidates = sources.classes().stream()
                .filter(one -> switch (target) {
                    case "test-nodes" -> one.layer() == Layer.NODES;
                    case "test-system" -> one.layer().isInTestSystem();
                    case "long" -> one.layer() != Layer.UNIT;
                    default -> throw new IllegalArgumentException(target + " is no target with a plan");
                })
                .toList();
        Set<String> known = candidates.stream().map(TestClass::part).collect(Collectors.toCollection(TreeSet::new));
        for (String part : parts) {
            if (!known.contains(part)) {
                throw new IllegalArgumentException(
                        "'make " + target + "' has no part '" + part + "'; use some of " + String.join(",", known));
            }
        }
        List<TestClass> ofParts = candidates.stream()
                .filter(one -> parts.isEmpty() || parts.contains(one.part()))
                .toList();
        for (String name : names) {
            if (ofParts.stream().noneMatch(one -> isNamed(one, name))) {
                throw new IllegalArgumentException("'make " + target + "' has no class '" + name + "'"
                        + (parts.isEmpty() ? "" : " in these parts") + "; a class's tags choose its target");
            }
        }
        Stream<TestClass> chosen =
                ofParts.stream().filter(one -> names.isEmpty() || names.stream().anyMatch(name -> isNamed(one, name)));
        return target.equals("long")
                ? chosen.map(one -> "long " + one.pathInModule()).toList()
                : lines(chosen);
    }

    private static boolean isNamed(TestClass one, String name) {
        return ("." + one.name()).endsWith("." + TestClass.nameOf(name));
    }

    private Stream<TestClass> systemTests() {
        return sources.classes().stream().filter(one -> one.layer().isInTestSystem());
    }

    /** A line for each class, with the Maven run that it belongs to, and one for each release that must be built. */
    private List<String> lines(Stream<TestClass> chosen) {
        List<String> lines = new ArrayList<>();
        Set<String> releases = new TreeSet<>();
        chosen.forEach(one -> {
            lines.add((one.layer() == Layer.FAULTS ? "faults " : "system ") + one.pathInModule());
            table.find(one.name()).ifPresent(row -> releases.addAll(row.needs()));
        });
        releases.forEach(release -> lines.add("release " + release));
        return lines;
    }
}
