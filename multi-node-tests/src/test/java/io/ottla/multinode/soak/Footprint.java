package io.ottla.multinode.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Jcmd;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.soak.Growth.Figure;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One sample of what the nodes and the store hold. */
final class Footprint {
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;
    private static final long FLUSH_THREADS = 64;

    /** The table of clients keeps an idle one for longer than a run lasts. So it must keep its bound, with a shared row for each port. */
    private static final long CLIENT_ROWS = 500 + 2;

    private static final String CLIENT_SERIES = "ottla_client_";
    private static final Pattern CLIENT_TABLE =
            Pattern.compile(".*\\.(ClientKey|ClientLoad\\$Counts|ClientLoads\\$Row.*)");
    private static final Pattern OBJECTS = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");
    private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final Pattern DIRECT_BYTES =
            Pattern.compile("(?m)^jvm_buffer_pool_used_bytes\\{pool=\"direct\"} (\\S+)");

    private final Map<Figure, Long> figures = new LinkedHashMap<>();
    private final Map<Figure, Long> objects = new LinkedHashMap<>();

    Map<Figure, Long> figures() {
        return figures;
    }

    /** The live objects of each of Ottla's classes. They show a leak that is too small for the heap's figure. */
    Map<Figure, Long> objects() {
        return objects;
    }

    /** Adds a node. Counting its live objects halts it for a moment. */
    void add(String name, OttlaProcess node, String metrics) {
        String histogram = Jcmd.run(node.pid(), "GC.class_histogram").out();
        figures.put(new Figure(name + " heap", 2, MIB), find(LIVE_BYTES, histogram));
        figures.put(new Figure(name + " direct memory", 5, 4 * MIB), find(DIRECT_BYTES, metrics));
        addThreads(name, node);
        figures.put(new Figure(name + " open files", 0, 30), node.openFiles());
        figures.put(
                new Figure(name + " metric series", 0, 30),
                metrics.lines().filter(line -> !line.startsWith(CLIENT_SERIES)).count());
        assertThat(metrics.lines()
                        .filter(line -> line.startsWith(CLIENT_SERIES + "received_bytes_total"))
                        .count())
                .as(name + " clients with series of their own")
                .isBetween(1L, CLIENT_ROWS);
        OBJECTS.matcher(histogram)
                .results()
                .filter(line -> line.group(2).startsWith("io.ottla.")
                        && !CLIENT_TABLE.matcher(line.group(2)).matches())
                .forEach(line -> objects.merge(
                        new Figure(name + " " + line.group(2), 10, 100), Long.valueOf(line.group(1)), Long::sum));
        List<Path> files = Folders.files(node.data());
        figures.put(new Figure(name + " files", 5, 30), (long) files.size());
        files.stream()
                .filter(file -> !file.startsWith(node.data().resolve("logs")))
                .filter(file -> !isWithinItsRing(file))
                .forEach(file -> figures.merge(
                        new Figure(name + " bytes of " + owner(node.data().relativize(file)), 20, 64 * KIB),
                        bytesOf(file),
                        Long::sum));
    }

    /** The pool for fsyncs ends idle threads, so its size follows the load. It must keep its bound, and the other threads must not grow. */
    private void addThreads(String name, OttlaProcess node) {
        Map<Boolean, Long> byFlush = Jcmd.run(node.pid(), "Thread.print")
                .out()
                .lines()
                .filter(line -> line.startsWith("\""))
                .collect(Collectors.partitioningBy(line -> line.startsWith("\"ottla-flush-"), Collectors.counting()));
        assertThat(byFlush.get(true)).as(name + " threads for fsyncs").isLessThanOrEqualTo(FLUSH_THREADS);
        assertThat(byFlush.get(false)).as(name + " other threads").isPositive();
        figures.put(new Figure(name + " threads", 0, 10), byFlush.get(false));
    }

    void addStore(Path store) {
        List<Path> files = Folders.files(store);
        figures.put(new Figure("objects in the store", 10, 30), (long) files.size());
        figures.put(
                new Figure("bytes in the store", 10, 64 * KIB),
                files.stream().mapToLong(Footprint::bytesOf).sum());
    }

    /** A file of the write-ahead log is overwritten after 32 MiB, which a run may not reach. */
    private static boolean isWithinItsRing(Path file) {
        return file.getFileName().toString().matches("write-ahead-[0-7]") && bytesOf(file) <= 33 * MIB;
    }

    /** A service's topic, the users' topics, or a folder such as the journal's. */
    private static String owner(Path file) {
        if (!file.startsWith("data")) {
            return file.getName(0).toString();
        }
        String folder = file.getName(1).toString();
        return folder.startsWith("_") ? folder.replaceAll("-\\d+$", "") : "the users' topics";
    }

    /** An active segment's indexes have their full size from the start. */
    private static long bytesOf(Path file) {
        return file.toString().endsWith("index") ? 0 : file.toFile().length();
    }

    private static long find(Pattern figure, String text) {
        Matcher found = figure.matcher(text);
        if (!found.find()) {
            throw new AssertionError(
                    "no " + figure + " in " + text.lines().limit(5).toList());
        }
        return (long) Double.parseDouble(found.group(1));
    }
}
