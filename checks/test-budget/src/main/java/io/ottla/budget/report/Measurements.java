package io.ottla.budget.report;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.Layer;
import io.ottla.budget.table.TestClass;
import io.ottla.budget.table.TestSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reports of the last runs, by the rows of the table that they belong to. */
final class Measurements {
    /** A shorter row says little about the machine's speed. */
    private static final int TELLING_SECONDS = 5;

    private static final int TELLING_ROWS = 10;

    private final Map<String, List<ClassReport>> byRow = new HashMap<>();
    private final TestSources sources;
    private final CostTable table;

    Measurements(List<ClassReport> reports, TestSources sources, CostTable table) {
        this.sources = sources;
        this.table = table;
        Map<String, TestClass> classes = new HashMap<>();
        sources.classes().forEach(one -> classes.put(one.name(), one));
        for (ClassReport report : reports) {
            TestClass source = classes.get(report.name());
            if (source != null) {
                byRow.computeIfAbsent(rowOf(source, report), row -> new ArrayList<>())
                        .add(report);
            }
        }
    }

    /** A seeded class runs twice. Its few seeds in {@code make test} count for its module. */
    private static String rowOf(TestClass source, ClassReport report) {
        boolean fewSeeds = source.layer() == Layer.SEEDED && report.run().equals("test");
        return source.layer() == Layer.UNIT || fewSeeds ? source.module() : source.name();
    }

    /** How much longer this machine took than the table says: the median of the rows that ran, or 1 if they are few. */
    double slowness() {
        double[] ratios = table.rows().stream()
                .filter(row -> row.seconds() >= TELLING_SECONDS && isWhole(row))
                .mapToDouble(row -> secondsOf(row) / row.seconds())
                .sorted()
                .toArray();
        return ratios.length < TELLING_ROWS ? 1 : ratios[ratios.length / 2];
    }

    /** The table with a row for each class of the sources, and with the figures of those that ran. */
    CostTable renewedTable() {
        double slowness = slowness();
        List<Cost> rows = new ArrayList<>(
                table.rows().stream().filter(row -> row.layer() == Layer.BUILD).toList());
        for (Cost blank : sources.unmeasuredRows()) {
            Optional<Cost> old = table.find(blank.name());
            Cost row = old.map(known -> retagged(known, blank)).orElse(blank);
            rows.add(isWhole(row) ? renewed(row, slowness) : row);
        }
        return new CostTable(rows);
    }

    private static Cost retagged(Cost row, Cost tags) {
        boolean always = tags.always() || (row.always() && !row.layer().isInMakeTest());
        return new Cost(
                row.name(), tags.part(), tags.layer(), always, row.nodes(), row.jvms(), row.seconds(), row.needs());
    }

    private Cost renewed(Cost row, double slowness) {
        int seconds = Math.max(1, (int) Math.round(secondsOf(row) / slowness));
        ClassReport first = reportsOf(row).get(0);
        return row.layer() == Layer.UNIT
                ? row.measured(0, 0, seconds)
                : row.measured(first.starts().nodes(), first.starts().jvms(), seconds);
    }

    /** A skipped or failed test would make a class look cheap. A module has too many tests for that. */
    private boolean isWhole(Cost row) {
        return !reportsOf(row).isEmpty()
                && (row.layer() == Layer.UNIT || reportsOf(row).stream().allMatch(ClassReport::whole));
    }

    /** The rows that took more than twice their time, beyond the machine's slowness. */
    List<String> outgrownRows() {
        double slowness = slowness();
        return table.rows().stream()
                .filter(row -> secondsOf(row) / slowness > 2.0 * Math.max(row.seconds(), TELLING_SECONDS))
                .map(row -> "%7.0f s  %s, whose row has %d s".formatted(secondsOf(row), row.name(), row.seconds()))
                .toList();
    }

    /** The classes that ran, by their part; those without one by their module. */
    Map<String, List<ClassReport>> byPart() {
        Map<String, List<ClassReport>> byPart = new HashMap<>();
        byRow.forEach((row, reports) -> {
            String part = table.find(row).map(Cost::part).orElse(Cost.NONE);
            byPart.computeIfAbsent(part.equals(Cost.NONE) ? row : part, name -> new ArrayList<>())
                    .addAll(reports);
        });
        return byPart;
    }

    private double secondsOf(Cost row) {
        return reportsOf(row).stream().mapToDouble(ClassReport::seconds).sum();
    }

    private List<ClassReport> reportsOf(Cost row) {
        return byRow.getOrDefault(row.name(), List.of());
    }
}
