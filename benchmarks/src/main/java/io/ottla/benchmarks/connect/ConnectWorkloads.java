package io.ottla.benchmarks.connect;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the benchmark asks of one Connect runtime.
 *
 * @param processes the node, and then Kafka's worker if that is measured
 */
record ConnectWorkloads(Run run, String product, ConnectRest api, Path dir, List<ProcessHandle> processes) {
    private static final long WINDOW_MS = 2_000;
    private static final String COPY = "copy";

    private static final List<String> OTHERS =
            IntStream.range(0, 100).mapToObj(number -> "clock" + number).toList();
    private static final String CLOCK = "io.ottla.benchmarks.connect.ClockSource";

    /** One sink runs throughout. Each round adds a source that reads the file, and is timed from its first output. */
    void copyFiles(Broker node) throws Exception {
        Samples.Recorder recorder = run.recorder(product, "files");
        int records = run.size(200_000, 20_000);
        Path lines = dir.resolve("lines");
        try (BufferedWriter writer = Files.newBufferedWriter(lines)) {
            for (int line = 0; line < records; line++) {
                writer.write("x".repeat(1024) + "\n");
            }
        }
        Files.createFile(dir.resolve(COPY));
        createSink(COPY);
        Broker all = new Broker(
                product,
                node.clients(),
                Stream.concat(processes.stream().limit(1), workers())
                        .map(ProcessHandle::pid)
                        .toList());
        WarmUp.run(run, recorder, () -> WarmUp.Cost.of(all, () -> copy(lines, records)));
        for (int round = 1; round <= run.rounds(3); round++) {
            copy(lines, records).forEach(recorder::add);
        }
        api.delete(COPY + "-sink");
        Files.delete(lines);
    }

    private Map<String, Long> copy(Path lines, int records) throws Exception {
        Path out = dir.resolve(COPY);
        String source = COPY + System.nanoTime();
        api.create(source, Map.of("connector.class", "FileStreamSource", "file", lines.toString(), "topic", COPY));
        await(() -> Files.size(out) > 0);
        long begun = System.nanoTime();
        long node = cpuNanos(processes.stream().limit(1));
        long worker = cpuNanos(workers());
        await(() -> Files.size(out) >= Files.size(lines));
        Map<String, Long> metrics = new LinkedHashMap<>();
        metrics.put("records_per_s", records * 1_000_000_000L / (System.nanoTime() - begun));
        worker = cpuNanos(workers()) - worker;
        metrics.put("worker_cpu_ns_per_record", worker / records);
        metrics.put(
                "worker_and_node_cpu_ns_per_record",
                (worker + cpuNanos(processes.stream().limit(1)) - node) / records);
        api.delete(source);
        Files.write(out, new byte[0]);
        return metrics;
    }

    void addConnector() throws Exception {
        Samples.Recorder recorder = run.recorder(product, "add");

        for (String name : OTHERS) {
            createClock(name);
        }
        awaitTicks(OTHERS);
        for (int round = 1; round <= run.rounds(3); round++) {
            Thread.sleep(WINDOW_MS / 2);
            long quiet = System.currentTimeMillis();
            Thread.sleep(WINDOW_MS);
            long adding = System.currentTimeMillis();
            createClock("added" + round);
            Thread.sleep(WINDOW_MS);
            awaitTicks(List.of("added" + round));
            long end = System.currentTimeMillis();
            awaitTicks(OTHERS);
            recorder.add("longest_gap_quiet_ms", longestGap(OTHERS, quiet, adding));
            recorder.add("longest_gap_adding_ms", longestGap(OTHERS, adding, end));
            api.delete("added" + round);
        }
    }

    /** Runs beside the connectors that {@link #addConnector} has left. */
    void exhaustMemory() throws Exception {
        Samples.Recorder recorder = run.recorder(product, "memory");
        ProcessHandle shared = workers().findFirst().orElseThrow();
        long begun = System.currentTimeMillis();
        api.create("leak", Map.of("connector.class", CLOCK, "leak", "true"));
        await(() -> !shared.isAlive());
        long exited = System.currentTimeMillis();
        await(() -> allTickedAfter(OTHERS, exited));
        var resumed = OTHERS.stream()
                .mapToLong(name -> Arrays.stream(ticks(name))
                                .filter(tick -> tick > exited)
                                .min()
                                .orElseThrow()
                        - exited)
                .summaryStatistics();
        recorder.add("create_to_exit_ms", exited - begun);
        recorder.add("exit_to_first_resumed_ms", resumed.getMin());
        recorder.add("exit_to_last_resumed_ms", resumed.getMax());
        recorder.add("longest_gap_of_100_others_ms", longestGap(OTHERS, begun, System.currentTimeMillis()));
    }

    void failOver(Runnable killNode) throws Exception {
        Samples.Recorder recorder = run.recorder(product, "failover");
        List<String> topics = List.of("a", "b", "c");
        for (String topic : topics) {
            api.create(topic, Map.of("connector.class", CLOCK, "topic", topic));
        }
        recorder.add("sources_on_killed_node", api.localTasks(topics));
        for (String topic : topics) {
            createSink(topic);
        }
        awaitTicks(topics);
        Thread.sleep(WINDOW_MS);

        recorder.add(
                "sinks_on_killed_node",
                api.localTasks(topics.stream().map(topic -> topic + "-sink").toList()));
        long killed = System.currentTimeMillis();
        killNode.run();
        // The killed node's worker process takes a moment to stop. Its last records do not count.
        await(() -> allTickedAfter(topics, killed + 1_000));
        recorder.add("ms", System.currentTimeMillis() - killed);
    }

    private void createClock(String name) throws Exception {
        api.create(
                name, Map.of("connector.class", CLOCK, "file", dir.resolve(name).toString()));
    }

    private void createSink(String topic) throws Exception {
        api.create(
                topic + "-sink",
                Map.of(
                        "connector.class",
                        "FileStreamSink",
                        "topics",
                        topic,
                        "file",
                        dir.resolve(topic).toString()));
    }

    private long longestGap(List<String> files, long from, long to) {
        return files.stream()
                .map(this::ticks)
                .flatMapToLong(ticks -> IntStream.range(1, ticks.length)
                        .filter(at -> ticks[at] > from && ticks[at - 1] < to)
                        .mapToLong(at -> ticks[at] - ticks[at - 1]))
                .max()
                .orElseThrow();
    }

    private void awaitTicks(List<String> files) throws Exception {
        long now = System.currentTimeMillis();
        await(() -> allTickedAfter(files, now));
    }

    private boolean allTickedAfter(List<String> files, long time) {
        return files.stream()
                .allMatch(file -> Files.exists(dir.resolve(file))
                        && Arrays.stream(ticks(file)).anyMatch(tick -> tick > time));
    }

    private long[] ticks(String file) {
        try {
            return Files.readAllLines(dir.resolve(file)).stream()
                    .mapToLong(Long::parseLong)
                    .toArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<ProcessHandle> workers() {
        return Stream.concat(processes.get(0).children(), processes.stream().skip(1));
    }

    private static long cpuNanos(Stream<ProcessHandle> measured) {
        return measured.mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    private void await(Callable<Boolean> condition) throws Exception {
        TimeLimit.await("the connectors of " + product, condition);
    }
}
