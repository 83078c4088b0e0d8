package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.CpuTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Decides when a broker is warm: its CPU for a unit of work has stopped falling, and its JIT compiler is nearly idle. The second
 * condition is needed because that cost is also flat while the compiler works through a long queue.
 */
final class WarmUp {
    private static final int WINDOW = 3;
    private static final double MAX_FALL = 0.05;

    private final List<Double> costs = new ArrayList<>();
    private final List<Double> compilerPercents = new ArrayList<>();

    /** What a sample cost the broker: CPU for a unit of work, and the share of compilation. */
    record Cost(double cpu, double compilerPercent) {}

    /** Takes samples until the broker is warm. If the limit passes first, the results say so. */
    static void run(Duration limit, Samples.Recorder recorder, Callable<Cost> sample) throws Exception {
        WarmUp warmUp = new WarmUp();
        long deadline = System.nanoTime() + limit.toNanos();
        while (!warmUp.isDone() && System.nanoTime() < deadline) {
            Cost cost = sample.call();
            System.err.printf("warming up: cost %.3g, %.0f %% compilation%n", cost.cpu(), cost.compilerPercent());
            warmUp.add(cost.cpu(), cost.compilerPercent());
        }
        if (!warmUp.isDone()) {
            recorder.notWarm();
        }
    }

    void add(double cost, double compilerPercent) {
        costs.add(cost);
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
