package io.ottla.benchmarks.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The one format of results, and the verdict of {@code make bench}. Nothing is measured. */
class ResultsTest {
    private static final Path PUBLISHED = Path.of("results");

    @TempDir
    private Path folder;

    @Test
    void roundsBecomeAMedianWithItsRangeAndARatio() throws IOException {
        Samples samples = new Samples();
        DoubleStream.of(30_000, 10_000.4, 20_000, 90_000)
                .forEach(rate -> samples.of("ottla", "fetch").add("records_per_s", rate));
        samples.of("kafka", "fetch").add("records_per_s", 10_000);
        samples.of("kafka", "fetch").notWarm();
        samples.of("kafka-fsync", "fetch").add("records_per_s", 20_000);
        List<Aim> aims = Aim.read(Files.writeString(folder.resolve("aims"), """
                throughput\tottla\tfetch\trecords_per_s\tratio>=\t1.4
                throughput\tottla\tfetch\trecords_per_s\tratio>=\t2\tkafka-fsync
                """));

        Results read = Results.read(
                samples.results("throughput", Map.of(Results.PEER, "kafka")).write(folder));

        assertThat(new Report(read, aims).markdown())
                .contains("- not_warm: fetch (kafka)")
                .contains(
                        "| ottla | fetch | records_per_s | 25000 (10000 to 90000) | 10000 | 2.50 | 4 | ratio >= 1.40: met; ratio to kafka-fsync >= 2: missed |");
    }

    @ParameterizedTest
    @CsvSource({
        "start, start, roundtrip_ms, 1.21, 1.19",
        "throughput, produce-1KiB, broker_cpu_s_per_GB, 1.21, 1.19",
        "throughput, produce-100B, records_per_s, 0.83, 0.84",
        "throughput, fetch, broker_cpu_s_per_GB, 1.21, 0.5",
        "throughput, end-to-end, p50_ms, 1.21, 1.19",
        "sustained, 12-partitions, records_per_s, 0.83, 2"
    })
    void theCheckFailsOnlyForAPathThatIsSlowerByAFifth(
            String name, String workload, String metric, double slower, double tolerated) throws IOException {
        assertThat(Regressions.of(changed(name, workload, metric, slower), PUBLISHED))
                .singleElement()
                .asString()
                .contains(workload + " " + metric);
        assertThat(Regressions.of(changed(name, workload, metric, tolerated), PUBLISHED))
                .isEmpty();
    }

    @Test
    void theCheckLeavesOutThePeerWithOtherSettings() throws IOException {
        Results published = Results.read(Results.file(PUBLISHED, "sustained"));
        List<Figure> fewer = published.figures().stream()
                .filter(figure -> !figure.product().equals("kafka-fsync"))
                .toList();

        assertThat(fewer).hasSizeLessThan(published.figures().size());
        assertThat(Regressions.of(new Results("sustained", published.facts(), fewer), PUBLISHED))
                .isEmpty();
    }

    @Test
    void theCheckFailsWithoutFiguresToCompare() throws IOException {
        Results empty = new Results("sustained", Map.of(Results.PEER, "kafka"), List.of());

        assertThat(Regressions.of(empty, PUBLISHED))
                .isNotEmpty()
                .allMatch(problem -> problem.endsWith("was not measured"));
        assertThat(Regressions.of(empty, folder)).singleElement().asString().contains("--publish");
    }

    @Test
    void aRunDoesNotCountIfItIsPartialOrOneWorkloadWasNoisy() {
        Samples samples = new Samples();
        DoubleStream.of(1, 2, 80).forEach(samples.of("ottla", "fetch")::noise);
        assertThat(samples.results("throughput", Map.of()).objection()).isEmpty();
        assertThat(samples.results("throughput", Map.of(Results.PARTIAL, "--smoke"))
                        .objection())
                .get()
                .asString()
                .contains("--smoke");

        DoubleStream.of(1, 16, 17).forEach(samples.of("kafka", "fetch")::noise);
        assertThat(samples.results("throughput", Map.of()).objection())
                .get()
                .asString()
                .contains("16.0 %");
    }

    @Test
    void eachPublishedFileAndPlotIsWhatTheRunnerWrites() throws IOException {
        List<Aim> aims = Aim.read(Path.of("aims.tsv"));
        assertThat(Results.files(PUBLISHED)).isNotEmpty();
        for (Path file : Results.files(PUBLISHED)) {
            new Report(Results.read(file), aims).write(folder);
        }

        try (var written = Files.list(folder)) {
            written.forEach(
                    file -> assertThat(PUBLISHED.resolve(file.getFileName().toString()))
                            .as("run 'benchmarks/run --report benchmarks/results --publish'")
                            .hasSameTextualContentAs(file));
        }
    }

    @Test
    void eachAimOfAPublishedBenchmarkNamesOneOfItsFigures() throws IOException {
        for (Aim aim : Aim.read(Path.of("aims.tsv"))) {
            Path file = Results.file(PUBLISHED, aim.benchmark());
            if (Files.exists(file)) {
                assertThat(Results.read(file).find(aim.product(), aim.workload(), aim.metric()))
                        .as(aim.toString())
                        .isPresent();
            }
        }
    }

    @Test
    void anotherKindOfFileIsRefusedWithItsLine() throws IOException {
        Path file = Files.writeString(folder.resolve("start.tsv"), "ottla\tstart\t1\tms\t5\n");

        assertThatThrownBy(() -> Results.read(file)).hasMessageContainingAll("start.tsv", "ottla\tstart");
    }

    /** The published results, with one figure of Ottla multiplied. */
    private static Results changed(String name, String workload, String metric, double factor) throws IOException {
        Results published = Results.read(Results.file(PUBLISHED, name));
        Figure before = published.find("ottla", workload, metric).orElseThrow();
        Figure after = Figure.of("ottla", workload, metric, List.of(before.median() * factor));
        return new Results(
                name,
                published.facts(),
                published.figures().stream()
                        .map(figure -> figure.equals(before) ? after : figure)
                        .toList());
    }
}
