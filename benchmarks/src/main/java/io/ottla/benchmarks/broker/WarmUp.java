package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.CpuTimes;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when a broker is warm: its CPU per GB has stopped falling, and its JIT compiler is nearly idle. The second
 * condition is needed because CPU per GB is also flat while the compiler works through a long queue.
 */
final class WarmUp {
    private static final int WINDOW = 3;
    private static final double MAX_FALL = 0.05;

    private final List<Double> costs = new ArrayList<>();
    private final List<Double> compilerPercents = new ArrayList<>();

    void add(double cpuPerGb, double compilerPercent) {
        costs.add(cpuPerGb);
        compilerPercents.add(compilerPercent);
    }

    boolean isDone() {
        int end = costs.size();
        return end >= 2 * WINDOW
                && medianBefore(costs, end) >= (1 - MAX_FALL) * medianBefore(costs, end - WINDOW)
                && medianBefore(compilerPercents, end) <= CpuTimes.MAX_COMPILER_PERCENT;
    }

    private static double medianBefore(List<Double> values, int end) {
        return values.subList(end - WINDOW, end).stream().sorted().toList().get(WINDOW / 2);
    }
}
