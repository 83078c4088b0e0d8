package io.ottla.budget.plan;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.Layer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * The time of a CI run, in the table's seconds. The run compiles and lints, runs {@code make test}, and then its system tests.
 *
 * @param makeTestSeconds the largest sum of the rows of {@code make test}, whose classes run side by side
 * @param alwaysSeconds the longest time of the system tests that every run has
 * @param systemSeconds the time of all system tests of a run. The slice is what the others leave of it.
 */
public record Budget(int makeTestSeconds, int alwaysSeconds, int systemSeconds) {
    /** With the compilation and the lint, this is a run of about 35 minutes. */
    public static final Budget OF_CI = new Budget(1200, 1040, 1210);

    /** How many JVMs run the classes that are not fault tests. {@code .ci/test-system} starts so many. */
    private static final int SYSTEM_JVMS = 2;

    /** The time of these system tests. The releases are built first. Then fault tests run one at a time, beside the others. */
    static int secondsOf(Collection<Cost> chosen, CostTable table) {
        int builds = chosen.stream()
                .flatMap(row -> row.needs().stream())
                .distinct()
                .flatMap(release -> table.find(release).stream())
                .mapToInt(Cost::seconds)
                .sum();
        int faults = sum(chosen, row -> row.layer() == Layer.FAULTS);
        int others = sum(chosen, row -> row.layer() != Layer.FAULTS);
        return builds + Math.max(faults, others / SYSTEM_JVMS);
    }

    /** The system tests that every run has. */
    static List<Cost> always(CostTable table) {
        return table.rows().stream()
                .filter(row -> row.layer().isInTestSystem() && row.always())
                .toList();
    }

    /** The system tests that take turns. */
    static List<Cost> rotation(CostTable table) {
        return table.rows().stream()
                .filter(row -> row.layer().isInTestSystem() && !row.always())
                .toList();
    }

    /** One line for each way in which the table breaks this budget, or lacks what every run must have. */
    public List<String> problems(CostTable table) {
        List<String> problems = new ArrayList<>();
        int makeTest = sum(table.rows(), row -> row.layer().isInMakeTest());
        if (makeTest > makeTestSeconds) {
            problems.add("the classes of 'make test' take " + makeTest + " s of " + makeTestSeconds
                    + " s: make some cheaper, or tag them \"system\"");
        }
        int always = secondsOf(always(table), table);
        if (always > alwaysSeconds) {
            problems.add("the system tests that always run take " + always + " s of " + alwaysSeconds
                    + " s: share clusters, or move classes into the rotation");
        }
        for (Cost row : rotation(table)) {
            List<Cost> run = new ArrayList<>(always(table));
            run.add(row);
            if (secondsOf(run, table) > systemSeconds) {
                problems.add(row.name() + " fits into no slice: split it, or tag it \"long\"");
            }
        }
        table.rows().stream()
                .filter(row -> row.layer().isInTestSystem())
                .filter(row -> always(table).stream().noneMatch(other -> standsFor(other, row)))
                .map(row -> "no " + (row.layer() == Layer.FAULTS ? "fault test" : "tour") + " of the part " + row.part()
                        + " always runs")
                .distinct()
                .forEach(problems::add);
        return problems;
    }

    private static boolean standsFor(Cost one, Cost other) {
        return one.part().equals(other.part()) && (one.layer() == Layer.FAULTS) == (other.layer() == Layer.FAULTS);
    }

    private static int sum(Collection<Cost> rows, Predicate<Cost> counts) {
        return rows.stream().filter(counts).mapToInt(Cost::seconds).sum();
    }
}
