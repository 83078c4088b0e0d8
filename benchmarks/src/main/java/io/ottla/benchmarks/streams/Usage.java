package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.results.Regressions;
import io.ottla.benchmarks.rig.CpuTimes;
import java.io.IOException;
import java.time.Duration;

/**
 * Readings of this JVM's clocks. Only differences between two readings have a meaning.
 *
 */
record Usage(double seconds, double cpuSeconds, double compilerSeconds) {
    static Usage now() throws IOException {
        Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        return new Usage(
                System.nanoTime() / 1e9,
                cpu.toNanos() / 1e9,
                CpuTimes.compilerSeconds(ProcessHandle.current().pid()));
    }

    Usage since(Usage start) {
        return new Usage(
                seconds - start.seconds, cpuSeconds - start.cpuSeconds, compilerSeconds - start.compilerSeconds);
    }

    /** The percent of the CPU that went to JIT compilation, as {@code NAME=VALUE}. */
    String compilerMetric() {
        return Regressions.JIT_PERCENT + "=" + (cpuSeconds > 0 ? 100 * compilerSeconds / cpuSeconds : 0);
    }
}
