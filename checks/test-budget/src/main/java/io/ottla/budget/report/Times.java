package io.ottla.budget.report;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.Layer;
import io.ottla.budget.table.TestSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The program behind {@code .ci/times}, which describes it. */
public final class Times {
    private static final List<String> RUNS = List.of("test", "system", "faults");
    private static final String WRITE = "--write";
    private static final int SLOWEST = 30;

    private Times() {}

    /** Takes {@code --write}, or the runs to print. It runs in the root of a checkout. */
    public static void main(String[] arguments) throws IOException {
        try {
            System.out.print(run(Path.of("").toAbsolutePath(), List.of(arguments)));
        } catch (IllegalArgumentException refused) {
            System.err.println(refused.getMessage());
            System.exit(2);
        }
    }

    /** Returns what to print. */
    static String run(Path root, List<String> arguments) throws IOException {
        boolean write = arguments.equals(List.of(WRITE));
        if (!write && !RUNS.containsAll(arguments)) {
            throw new IllegalArgumentException("use " + WRITE + ", or some of " + String.join(" ", RUNS));
        }
        List<ClassReport> reports = new ArrayList<>();
        for (String run : write || arguments.isEmpty() ? RUNS : arguments) {
            reports.addAll(ClassReport.readAll(root.resolve("target/test-reports"), run));
        }
        Measurements measurements = new Measurements(reports, TestSources.of(root), CostTable.of(root));
        if (write) {
            return write(root, measurements);
        }
        return reports.isEmpty()
                ? "There are no reports in target/test-reports; run 'make test' or 'make test-system'.\n"
                : summary(reports, measurements);
    }

    private static String write(Path root, Measurements measurements) throws IOException {
        CostTable renewed = measurements.renewedTable();
        List<String> unmeasured = renewed.rows().stream()
                .filter(row -> row.seconds() == 0)
                .map(Cost::name)
                .toList();
        List<Cost> measured = renewed.rows().stream()
                .filter(row -> row.seconds() > 0 || row.layer() == Layer.UNIT)
                .toList();
        Files.writeString(root.resolve(CostTable.FILE), new CostTable(measured).text());
        return "Wrote %s. The measured times were divided by %.2f.\n".formatted(CostTable.FILE, measurements.slowness())
                + section("These have not run to their end, so they are not measured", unmeasured);
    }

    private static String summary(List<ClassReport> reports, Measurements measurements) {
        List<String> slowest = reports.stream()
                .sorted(Comparator.comparingDouble(ClassReport::seconds).reversed())
                .limit(SLOWEST)
                .map(one -> "%7.0f s  %-7s %s".formatted(one.seconds(), one.run(), one.name()))
                .toList();
        List<String> parts = measurements.byPart().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingDouble(some -> -sum(some))))
                .map(part -> "%7.0f s  %-19s %4d classes"
                        .formatted(
                                sum(part.getValue()),
                                part.getKey(),
                                part.getValue().size()))
                .toList();
        List<String> failures =
                reports.stream().flatMap(one -> one.failures().stream()).toList();
        return section("The slowest classes", slowest)
                + section("The sum for each part (a module ends with /)", parts)
                + "\nThese classes took %.2f times the seconds of %s.\n"
                        .formatted(measurements.slowness(), CostTable.FILE)
                + section("Much slower than their rows; '.ci/times --write' renews them", measurements.outgrownRows())
                + section("The tests that failed", failures);
    }

    private static double sum(List<ClassReport> reports) {
        return reports.stream().mapToDouble(ClassReport::seconds).sum();
    }

    private static String section(String title, List<String> lines) {
        return lines.isEmpty() ? "" : "\n" + title + "\n" + String.join("\n", lines) + "\n";
    }
}
