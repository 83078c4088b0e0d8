package io.ottla.benchmarks.rig;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Readings of the CPU clocks in seconds. Only differences between two readings have a meaning.
 *
 * @param broker used by the measured broker
 * @param compiler the part of {@code broker} that went to JIT compilation
 * @param kernel used by the kernel's threads for disks and sockets; they do a part of each fsync, and all of the write-back
 * @param others used by processes outside the benchmark, or taken by the hypervisor
 * @param machine available on all cores
 */
public record CpuTimes(double broker, double compiler, double kernel, double others, double machine) {
    /** A warm JVM spends at most this share of its CPU on JIT compilation. */
    public static final double MAX_COMPILER_PERCENT = 10;

    private static final double TICKS_PER_SECOND = 100;
    private static final String COMPILER_THREADS = " CompilerThre";
    private static final Pattern KERNEL_THREADS = Pattern.compile("\\d+ \\((kworker|jbd2|ksoftirqd)/");

    public static CpuTimes read(Broker measured, List<Broker> all) throws IOException {
        double compiler = measured.threadSeconds(COMPILER_THREADS);
        double ours = secondsOf(Files.readString(Path.of("/proc/self/stat")));
        for (Broker one : all) {
            ours += one.cpuSeconds();
        }
        // Fields from 1: user, nice, system, idle, iowait, irq, softirq, steal.
        String[] ticks = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +");
        double busy = sum(ticks, 1, 2, 3, 6, 7, 8);
        double kernel = kernelSeconds();
        return new CpuTimes(measured.cpuSeconds(), compiler, kernel, busy - ours - kernel, busy + sum(ticks, 4, 5));
    }

    /** A container does not show the kernel's threads, so there they count among the others. */
    private static double kernelSeconds() throws IOException {
        double seconds = 0;
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                String stat;
                try {
                    stat = Files.readString(process.resolve("stat"));
                } catch (IOException ended) {
                    continue;
                }
                seconds += KERNEL_THREADS.matcher(stat).lookingAt() ? secondsOf(stat) : 0;
            }
        }
        return seconds;
    }

    /** The CPU time of the compiler threads of a JVM. */
    public static double compilerSeconds(long pid) throws IOException {
        return Broker.threadSeconds(pid, COMPILER_THREADS);
    }

    /** The CPU time of all children of the runner that have ended. */
    public static double endedChildrenSeconds() throws IOException {
        return sum(fieldsAfterName(Files.readString(Path.of("/proc/self/stat"))), 13, 14);
    }

    /** User and system time in the {@code stat} file of a process or thread. */
    static double secondsOf(String stat) {
        return sum(fieldsAfterName(stat), 11, 12);
    }

    private static String[] fieldsAfterName(String stat) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    }

    private static double sum(String[] ticks, int... fields) {
        long sum = 0;
        for (int field : fields) {
            sum += Long.parseLong(ticks[field]);
        }
        return sum / TICKS_PER_SECOND;
    }

    public double withoutCompiler() {
        return Math.max(0, broker - compiler);
    }

    public double compilerPercent() {
        return broker > 0 ? 100 * compiler / broker : 0;
    }

    public double othersPercent() {
        return machine > 0 ? 100 * others / machine : 0;
    }

    public boolean isWarm() {
        return compilerPercent() <= MAX_COMPILER_PERCENT;
    }

    public CpuTimes since(CpuTimes start) {
        return new CpuTimes(
                broker - start.broker,
                Math.max(0, compiler - start.compiler),
                Math.max(0, kernel - start.kernel),
                Math.max(0, others - start.others),
                machine - start.machine);
    }
}
