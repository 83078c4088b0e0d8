package io.ottla.benchmarks.rig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that change how a benchmark measures. Each benchmark has its own defaults. */
public final class Options {
    private static final Set<String> RECORDED = Set.of("--rounds", "--warm-up", "--seconds", "--size", "--other-jit");

    @Option(names = "--smoke", description = "Check the set-up with one tiny round.")
    boolean smoke;

    @Option(names = "--only", split = ",", paramLabel = "WORKLOAD", description = "Leave the other workloads out.")
    List<String> only = List.of();

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds of each workload.")
    Integer rounds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "The longest warm-up.")
    Integer warmUpSeconds;

    @Option(names = "--seconds", paramLabel = "N", description = "The length of a sample.")
    Double seconds;

    @Option(
            names = "--size",
            paramLabel = "N",
            description = "Records, partitions, topics or MiB of state; see README.md.")
    Integer size;

    @Option(
            names = "--other",
            paramLabel = "FOLDER",
            description = "The peer broker is this built checkout or distribution of Ottla.")
    Path other;

    @Option(
            names = "--other-jit",
            paramLabel = "OPTIONS",
            description = "The peer broker is Ottla with these OTTLA_JIT_OPTS.")
    String otherJit;

    @Option(
            names = "--kafka",
            paramLabel = "VERSION",
            description = "The version of Apache Kafka's broker (${DEFAULT-VALUE}).")
    String kafkaVersion = "4.4.0";

    @Option(names = "--port", paramLabel = "N", description = "The first of 500 ports (${DEFAULT-VALUE}).")
    int port = 20_000;

    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "Holds data, libraries and results (${DEFAULT-VALUE}).")
    public Path home = Path.of(System.getenv().getOrDefault("TMPDIR", "/tmp"), "ottla-bench");

    @Spec(Spec.Target.MIXEE)
    CommandSpec command;

    public void validate() {
        if (Stream.<Number>of(rounds, warmUpSeconds, seconds, size)
                .anyMatch(number -> number != null && number.doubleValue() <= 0)) {
            throw new Refusal("--rounds, --warm-up, --seconds and --size take positive numbers");
        }
        if (other != null && !Files.isExecutable(other.resolve("ottla"))) {
            throw new Refusal(
                    other.resolve("ottla") + " does not exist; name a built checkout or an unpacked distribution");
        }
        home = home.toAbsolutePath();
    }

    boolean hasOtherBuild() {
        return other != null || otherJit != null;
    }

    /** The options as typed that belong beside the figures. */
    String recorded() {
        return command.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> RECORDED.contains(option.longestName()))
                .map(option -> option.longestName() + " " + String.join(" ", option.originalStringValues()))
                .collect(Collectors.joining(" "));
    }

    /** Why the run is not the published benchmark. */
    Optional<String> partial() {
        return smoke
                ? Optional.of("--smoke")
                : !only.isEmpty()
                        ? Optional.of("--only")
                        : hasOtherBuild() ? Optional.of("another build as its peer") : Optional.empty();
    }
}
