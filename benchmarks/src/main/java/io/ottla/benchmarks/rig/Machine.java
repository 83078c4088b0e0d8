package io.ottla.benchmarks.rig;

import io.ottla.benchmarks.results.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** What Linux reports about the whole machine. */
public final class Machine {
    private static final long PROBE_MS = 500;

    private Machine() {}

    static String describe() throws IOException {
        String processor = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
        return "%d cores (%s), %.0f GiB, Linux, Java %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        processor,
                        mebibytes(Path.of("/proc/meminfo"), "MemTotal") / 1024,
                        System.getProperty("java.version"));
    }

    /** Waits until the machine is nearly idle or the time is over. Returns the percent of it that others use then. */
    public static double awaitQuiet(Duration limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        Broker nobody = new Broker("", Clients.of(""), List.of());
        while (true) {
            CpuTimes before = CpuTimes.read(nobody, List.of());
            Thread.sleep(PROBE_MS);
            double noise = CpuTimes.read(nobody, List.of()).since(before).othersPercent();
            if (noise < Results.MAX_NOISE_PERCENT || System.nanoTime() > deadline) {
                return noise;
            }
        }
    }

    /** A field of {@code /proc/meminfo} or of a process's {@code status}. */
    public static double mebibytes(Path file, String field) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(field + ":"))
                .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                .sum();
    }

    /** Writes dirty pages back, so that they do not disturb what is measured next. */
    public static void sync() throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor();
    }
}
