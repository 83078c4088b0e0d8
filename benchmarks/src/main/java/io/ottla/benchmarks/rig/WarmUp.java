package io.ottla.benchmarks.rig;

import io.ottla.benchmarks.results.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Decides when a product is warm: its CPU for a unit of work has stopped falling, and its JIT compiler is nearly idle. The second
 * condition is needed because that cost is also flat while the compiler works through a long queue.
 */
public final class WarmUp {
    /** For each workload. */
    private static final int LIMIT_S = 600;

    private static final int WINDOW = 3;
    private static final double MAX_FALL = 0.05;

    private final List<Double> costs = new ArrayList<>();
    private final List<Double> compilerPercents = new ArrayList<>();

    /** What a sample cost the product: CPU for a unit of work, and the share of compilation. */
    public record Cost(double cpu, double compilerPercent) {
        /** For samples that all do the same amount of work. */
        public static Cost of(CpuTimes used) {
            return new Cost(used.broker(), used.compilerPercent());
        }

        public static Cost of(Broker product, TimeLimit.Step work) throws Exception {
            CpuTimes before = CpuTimes.read(product, List.of(product));
            work.run();
            return of(CpuTimes.read(product, List.of(product)).since(before));
        }
    }

    /** Takes samples until the product is warm. If the limit passes first, the results say so. */
    public static void run(Run run, Samples.Recorder recorder, Callable<Cost> sample) throws Exception {
        run(run, Map.of(recorder, sample));
    }

    /** Takes samples of several products in turn, until all are warm or the limit passes. A product that is warm gets no more samples. */
    public static void run(Run run, Map<Samples.Recorder, Callable<Cost>> samples) throws Exception {
        Map<Samples.Recorder, WarmUp> warming = new LinkedHashMap<>();
        samples.keySet().forEach(recorder -> warming.put(recorder, new WarmUp()));
        long deadline = System.nanoTime() + run.warmUp(LIMIT_S).toNanos();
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
