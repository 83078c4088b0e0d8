package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.CpuTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        run(limit, Map.of(recorder, sample));
    }

    /** The same for several brokers, in turn. A broker that is warm gets no more samples. */
    static void run(Duration limit, Map<Samples.Recorder, Callable<Cost>> samples) throws Exception {
        Map<Samples.Recorder, WarmUp> warming = new LinkedHashMap<>();
        samples.keySet().forEach(recorder -> warming.put(recorder, new WarmUp()));
        long deadline = System.nanoTime() + limit.toNanos();
        while (!warming.isEmpty() && System.nanoTime() < deadline) {
            for (Map.Entry<Samples.Recorder, WarmUp> entry : warming.entrySet()) {
                Cost cost = samples.get(entry.getKey()).call();
                System.err.printf(
                        "%s warms up: cost %.3g, %.0f %% of it compilation%n",
                        entry.getKey(), cost.cpu(), cost.compilerPercent());
                entry.getValue().add(cost);
            }
            warming.values().removeIf(WarmUp::isDone);
        }
        warming.keySet().forEach(Samples.Recorder::notWarm);
    }

    private void add(Cost cost) {
        costs.add(cost.cpu());
        compilerPercents.add(cost.compilerPercent());
    }

    private boolean isDone() {
        int end = costs.size();
        return end >= 2 * WINDOW
                && medianBefore(costs, end) >= (1 - MAX_FALL) * medianBefore(costs, end - WINDOW)
                && medianBefore(compilerPercents, end) <= CpuTimes.MAX_COMPILER_PERCENT;
    }

    private static double medianBefore(List<Double> values, int end) {
        return values.subList(end - WINDOW, end).stream().sorted().toList().get(WINDOW / 2);
    }
}
