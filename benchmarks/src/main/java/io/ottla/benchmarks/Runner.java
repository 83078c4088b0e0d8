package io.ottla.benchmarks;

import ch.qos.logback.classic.Level;
import io.ottla.benchmarks.results.Aim;
import io.ottla.benchmarks.results.Regressions;
import io.ottla.benchmarks.results.Report;
import io.ottla.benchmarks.results.Results;
import io.ottla.benchmarks.rig.Failures;
import io.ottla.benchmarks.rig.Options;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures benchmarks one after another, and reports, checks or publishes their results. */
@Command(name = "benchmarks/run", sortOptions = false, description = "Measures Ottla beside its peers on this machine.")
public final class Runner implements Callable<Integer> {
    @Parameters(
            paramLabel = "BENCHMARK",
            description = "Some of: ${COMPLETION-CANDIDATES}.",
            completionCandidates = Catalogue.class)
    private List<String> names = List.of();

    @Mixin
    private Options options;

    @Option(names = "--check", description = "Fail if a ratio is more than a fifth worse than the published one.")
    private boolean check;

    @Option(names = "--publish", description = "Replace the results and plots in benchmarks/results.")
    private boolean publish;

    @Option(
            names = "--report",
            paramLabel = "FOLDER",
            description = "Measure nothing; take the results in this folder.")
    private Path earlier;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this text.")
    private boolean help;

    private Runner() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.OFF);
        Failures.exitOnAny();
        System.exit(new CommandLine(new Runner())
                .setExecutionExceptionHandler((failure, command, parsed) -> Failures.explain(failure))
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        options.validate();
        List<Path> files = earlier == null ? measure() : stored();
        List<Aim> aims = Aim.read(Run.CHECKOUT.resolve("benchmarks/aims.tsv"));
        Path published = Run.CHECKOUT.resolve("benchmarks/results");
        List<String> problems = new ArrayList<>();
        for (Path file : files) {
            Results results = Results.read(file);
            Report report = new Report(results, aims);
            System.out.println(report.markdown());
            if (earlier == null) {
                report.write(file.getParent());
            }
            if ((check || publish) && results.objection().isPresent()) {
                problems.add(results.name() + ": " + results.objection().get());
                continue;
            }
            if (check) {
                problems.addAll(Regressions.of(results, published));
            }
            if (publish) {
                report.write(published);
            }
        }
        problems.forEach(System.err::println);
        return problems.isEmpty() ? 0 : 1;
    }

    private List<Path> measure() throws Exception {
        if (names.isEmpty()) {
            throw new Refusal("name a benchmark; --help lists them");
        }
        List<Benchmark> benchmarks = names.stream().map(Catalogue::named).toList();
        Path folder = Files.createDirectories(options.home
                .resolve("results")
                .resolve(LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"))));
        System.err.println("results go to " + folder);
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            try (Run run = new Run(names.get(i), options, folder)) {
                benchmarks.get(i).measure(run);
                files.add(run.results().write(folder));
            }
        }
        return files;
    }

    private List<Path> stored() throws IOException {
        List<Path> files = names.isEmpty()
                ? Results.files(earlier)
                : names.stream().map(name -> Results.file(earlier, name)).toList();
        if (files.isEmpty() || !files.stream().allMatch(Files::exists)) {
            throw new Refusal(
                    earlier + " lacks results" + (names.isEmpty() ? "" : " of " + String.join(" or ", names)));
        }
        return files;
    }
}
