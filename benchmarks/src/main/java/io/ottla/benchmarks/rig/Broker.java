package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A running product under test, and what Linux reports about its processes. */
public record Broker(String name, Clients clients, List<Long> pids) {

    /** This product with one more process. */
    public Broker plus(long pid) {
        return new Broker(
                name, clients, Stream.concat(pids.stream(), Stream.of(pid)).toList());
    }

    public double cpuSeconds() throws IOException {
        double sum = 0;
        for (long pid : pids) {
            sum += CpuTimes.secondsOf(Files.readString(file(pid, "stat")));
        }
        return sum;
    }

    /** CPU time of the living threads whose names contain a text. Linux keeps the first 15 letters of a name. */
    public double threadSeconds(String partOfName) throws IOException {
        double sum = 0;
        for (long pid : pids) {
            sum += threadSeconds(pid, partOfName);
        }
        return sum;
    }

    static double threadSeconds(long pid, String partOfName) throws IOException {
        double sum = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(file(pid, "task"))) {
            for (Path thread : threads) {
                sum += seconds(thread, partOfName);
            }
        }
        return sum;
    }

    private static double seconds(Path thread, String partOfName) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return stat.contains(partOfName) ? CpuTimes.secondsOf(stat) : 0;
        } catch (IOException threadEnded) {
            return 0;
        }
    }

    /** How often each living thread has gone to sleep, and so was woken. */
    public Map<Path, Long> wakeUps() throws IOException {
        Map<Path, Long> counts = new HashMap<>();
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(file(pid, "task"))) {
                for (Path thread : threads) {
                    counts.put(thread, wakeUps(thread));
                }
            }
        }
        return counts;
    }

    /** The wake-ups since an earlier {@link #wakeUps()}, without those of threads that have ended. */
    public long wakeUpsSince(Map<Path, Long> before) throws IOException {
        return wakeUps().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }

    private static long wakeUps(Path thread) {
        try {
            return Files.readAllLines(thread.resolve("status")).stream()
                    .filter(line -> line.startsWith("voluntary_ctxt_switches"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (IOException threadEnded) {
            return 0;
        }
    }

    public double residentMiB() throws IOException {
        double sum = 0;
        for (long pid : pids) {
            sum += Machine.mebibytes(file(pid, "status"), "VmRSS");
        }
        return sum;
    }

    public long openFiles() throws IOException {
        long sum = 0;
        for (long pid : pids) {
            try (Stream<Path> files = Files.list(file(pid, "fd"))) {
                sum += files.count();
            }
        }
        return sum;
    }

    private static Path file(long pid, String name) {
        return Path.of("/proc", String.valueOf(pid), name);
    }
}
