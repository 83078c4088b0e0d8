package io.ottla.benchmarks.streams;

import io.ottla.benchmarks.results.Regressions;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Readings of this JVM's clocks. Only differences between two readings have a meaning.
 *
 * @param compilerSeconds includes the time in which a compiler waited for a core, so its share of the CPU errs upwards
 */
record Usage(double seconds, double cpuSeconds, double compilerSeconds) {
    static Usage now() {
        Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        return new Usage(
                System.nanoTime() / 1e9,
                cpu.toNanos() / 1e9,
                ManagementFactory.getCompilationMXBean().getTotalCompilationTime() / 1e3);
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
