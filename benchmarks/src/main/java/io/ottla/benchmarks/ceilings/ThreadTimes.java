package io.ottla.benchmarks.ceilings;

import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Run;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The CPU time of each thread of a JVM, by Linux's id of the thread. */
record ThreadTimes(long pid, Map<Long, Long> nanos) {

    /** Newer JDKs print the id as a decimal number. */
    private static final Pattern IN_DUMP = Pattern.compile("(?m)^\"(.*)\" .* nid=(\\w+)");

    static ThreadTimes read(long pid) throws IOException {
        Map<Long, Long> nanos = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                nanos.put(Long.parseLong(thread.getFileName().toString()), nanosOf(thread));
            }
        }
        return new ThreadTimes(pid, nanos);
    }

    private static long nanosOf(Path thread) {
        try {
            return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
        } catch (IOException threadEnded) {
            return 0;
        }
    }

    ThreadTimes since(ThreadTimes start) {
        Map<Long, Long> used = new HashMap<>();
        nanos.forEach((id, now) -> used.put(id, Math.max(0, now - start.nanos.getOrDefault(id, 0L))));
        return new ThreadTimes(pid, used);
    }

    /** Asks the JVM for the names, because Linux keeps only their first 15 letters. Threads that have ended are left out. */
    Map<String, List<Double>> microsByName(Run run) throws IOException {
        Map<String, List<Double>> byName = new HashMap<>();
        IN_DUMP.matcher(command(run, pid, "Thread.print"))
                .results()
                .forEach(thread -> byName.computeIfAbsent(thread.group(1), first -> new ArrayList<>())
                        .add(nanos.getOrDefault(Long.decode(thread.group(2)), 0L) / 1e3));
        return byName;
    }

    /** Runs a diagnostic command in the JVM, and returns its output. */
    static String command(Run run, long pid, String command) throws IOException {
        Path output = run.work("jcmd").resolve("output");
        Files.deleteIfExists(output);
        Child.complete(output, Child.jdk("jcmd"), "-J-XX:TieredStopAtLevel=1", String.valueOf(pid), command);
        return Files.readString(output);
    }
}
