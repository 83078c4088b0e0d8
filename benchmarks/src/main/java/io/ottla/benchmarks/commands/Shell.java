package io.ottla.benchmarks.commands;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.CpuTimes;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs commands against one node, each in a new process, as a user does. */
record Shell(Run run, Cluster cluster) {
    static final String KCAT = "kcat";

    /** A command line from words with spaces between them. {@code BROKER} and {@code URL} stand for the addresses of the node. */
    List<String> line(String product, String words) {
        String program = product.equals(KCAT) ? KCAT : run.launcher(product).toString();
        return Stream.concat(Stream.of(program), Stream.of(words.split(" ")).map(word -> switch (word) {
                    case "URL" -> cluster.http(1).toString();
                    case "BROKER" -> cluster.address(1);
                    default -> word;
                }))
                .toList();
    }

    /** Runs a command, and returns the file with its output. The next command replaces it. */
    Path output(List<String> line) throws IOException {
        Path output = run.work("commands").resolve("output");
        Child.complete(run.log("commands"), line, Redirect.to(output.toFile()));
        return output;
    }

    /** Records the CPU and the time of a command, which must print at least so many lines. */
    void time(Samples.Recorder recorder, String size, List<String> line, long lines) throws IOException {
        double before = CpuTimes.endedChildrenSeconds();
        long start = System.nanoTime();
        Path output = output(line);
        recorder.add(size + "_s", TimeLimit.msSince(start) / 1000);
        recorder.add(size + "_cpu_s", CpuTimes.endedChildrenSeconds() - before);
        try (Stream<String> printed = Files.lines(output)) {
            if (printed.count() < lines) {
                throw new IllegalStateException(String.join(" ", line) + " printed fewer than " + lines + " lines");
            }
        }
    }
}
