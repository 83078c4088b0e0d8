package io.ottla.benchmarks.streams;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Measures what this JVM holds: the heap after a full collection, plus RocksDB's native memory. That is the anonymous resident
 * memory which the JVM's own tracking does not account for, so it does not depend on what a library reports.
 */
final class LiveMemory {
    /** With these the heap is resident from the start, and all else that the JVM allocates is tracked. */
    static final String JVM_OPTIONS = "-Xms1g -XX:+AlwaysPreTouch -XX:NativeMemoryTracking=summary";

    private static final Pattern TRACKED = Pattern.compile("Total: reserved=\\d+KB, committed=(\\d+)KB");
    private static final Pattern RESIDENT = Pattern.compile("RssAnon:\\s+(\\d+) kB");

    private final double untrackedAtStartMib;

    /** Create it before RocksDB is loaded. */
    LiveMemory() throws IOException, JMException {
        System.gc();
        untrackedAtStartMib = untrackedMib();
    }

    /** The sum and the heap's part of it, each as {@code NAME=VALUE}. */
    String metrics() throws IOException, JMException {
        System.gc();
        double heapMib = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToDouble(pool -> pool.getCollectionUsage().getUsed() / (1024.0 * 1024))
                .sum();
        double nativeMib = Math.max(0, untrackedMib() - untrackedAtStartMib);
        return "live_MiB=" + (heapMib + nativeMib) + " heap_MiB=" + heapMib;
    }

    private static double untrackedMib() throws IOException, JMException {
        // Otherwise memory that earlier rounds have freed stays resident.
        command("systemTrimNativeHeap");
        return mebibytes(RESIDENT, Files.readString(Path.of("/proc/self/status")))
                - mebibytes(TRACKED, command("vmNativeMemory", "summary"));
    }

    private static double mebibytes(Pattern kibibytes, String text) {
        Matcher match = kibibytes.matcher(text);
        if (!match.find()) {
            throw new IllegalStateException("Found no " + kibibytes + " in: " + text);
        }
        return Long.parseLong(match.group(1)) / 1024.0;
    }

    /** Runs a command of jcmd. */
    private static String command(String name, String... arguments) throws JMException {
        return String.valueOf(ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        name,
                        new Object[] {arguments},
                        new String[] {String[].class.getName()}));
    }
}
