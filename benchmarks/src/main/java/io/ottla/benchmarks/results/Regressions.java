package io.ottla.benchmarks.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Compares the ratios of a run with the published ones. */
public final class Regressions {
    /** This metric says how warm a JVM was, and is not compared. */
    public static final String JIT_PERCENT = "jit_share_pct";

    private static final double TOLERATED = 1.2;

    private Regressions() {}

    /** One line for each published ratio that the run lacks, or that is more than a fifth worse in it. */
    public static List<String> of(Results measured, Path publishedFolder) throws IOException {
        Path file = Results.file(publishedFolder, measured.name());
        Results published = Files.exists(file) ? Results.read(file) : new Results(measured.name(), Map.of(), List.of());
        // In a sample of seconds, p99.9 depends on a handful of records.
        List<Figure> checked = published.own().stream()
                // The peer with other settings, such as kafka-fsync, says nothing about this build.
                .filter(figure -> !figure.product().startsWith(published.peer()))
                .filter(figure -> published.ratio(figure).orElse(0.0) > 0
                        && !figure.metric().contains("p99.9")
                        && !figure.metric().equals(JIT_PERCENT))
                .toList();
        if (checked.isEmpty()) {
            return List.of(measured.name() + ": no ratios are published; run it with --publish");
        }
        List<String> problems = new ArrayList<>();
        for (Figure figure : checked) {
            String subject = measured.name() + ": " + figure.workload() + " " + figure.metric();
            double before = published.ratio(figure).orElseThrow();
            Optional<Double> now = measured.find(figure.product(), figure.workload(), figure.metric())
                    .flatMap(measured::ratio);
            if (now.isEmpty()) {
                problems.add(subject + " was not measured");
            } else if (figure.isRate() ? TOLERATED * now.get() < before : now.get() > TOLERATED * before) {
                problems.add(String.format(
                        Locale.ROOT,
                        "%s has the ratio %.2f, more than a fifth worse than the published %.2f",
                        subject,
                        now.get(),
                        before));
            }
        }
        return problems;
    }
}
