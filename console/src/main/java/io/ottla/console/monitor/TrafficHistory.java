package io.ottla.console.monitor;

import io.ottla.console.monitor.ClusterMonitor.Rates;
import io.ottla.console.monitor.NodeSample.Totals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The last hour of one node's counters, as one reading for each step of 10 s. It takes about 30 KB. Every node keeps its own, and a
 * console keeps a copy of each node's, so that the traffic of a node that has died stays in the plots. Thread-safe.
 */
public final class TrafficHistory {
    /** The time between two points. */
    public static final long STEP_MS = 10_000;

    static final int STEPS = 360;

    private final long[] steps = new long[STEPS];
    private final @Nullable Reading[] readings = new Reading[STEPS];

    /** A node's counters at a time of its own clock. */
    public record Reading(long timeMs, Totals totals) {}

    /** Notes the node's own counters. */
    public void add(long nowMs, Totals totals) {
        put(nowMs, new Reading(nowMs, totals));
    }

    /** Copies from a node's sample. Clocks differ, so its readings are placed by their age. What is known already stays. */
    synchronized void copy(long nowMs, NodeSample sample) {
        for (Reading reading : sample.history()) {
            long timeMs = nowMs - (sample.timeMs() - reading.timeMs());
            if (timeMs <= nowMs && timeMs > nowMs - (STEPS - 1) * STEP_MS && at(timeMs / STEP_MS) == null) {
                put(timeMs, reading);
            }
        }
        put(nowMs, new Reading(sample.timeMs(), sample.totals()));
    }

    /** The readings of the last hour, oldest first. */
    public synchronized List<Reading> readings(long nowMs) {
        List<Reading> found = new ArrayList<>();
        for (long step = firstStep(nowMs); step <= nowMs / STEP_MS; step++) {
            Reading reading = at(step);
            if (reading != null) {
                found.add(reading);
            }
        }
        return found;
    }

    /** Whether the next reading would follow a gap. */
    synchronized boolean isBehind(long nowMs) {
        for (long timeMs = nowMs; timeMs >= nowMs - ClusterSample.MAX_GAP_MS + STEP_MS; timeMs -= STEP_MS) {
            if (at(timeMs / STEP_MS) != null) {
                return false;
            }
        }
        return true;
    }

    /** The rates of all nodes together, oldest first. A point without values stands for each gap. */
    static List<Rates> sum(long nowMs, Collection<TrafficHistory> nodes) {
        Map<Long, double[]> sums = new TreeMap<>();
        nodes.forEach(node -> node.addRates(nowMs, sums));
        long lastStart = nodes.stream()
                .mapToLong(node -> node.firstKnownStep(nowMs))
                .max()
                .orElse(0);
        List<Rates> points = new ArrayList<>();
        sums.forEach((step, sum) -> {
            if (!points.isEmpty() && !sums.containsKey(step - 1)) {
                points.add(new Rates(step * STEP_MS, null, null, null, null, false));
            }
            double[] rates =
                    Arrays.stream(sum).map(rate -> Math.rint(rate * 100) / 100).toArray();
            points.add(new Rates(
                    Math.min(nowMs, (step + 1) * STEP_MS), rates[0], rates[1], rates[2], rates[3], step < lastStart));
        });
        return points;
    }

    private synchronized long firstKnownStep(long nowMs) {
        return LongStream.rangeClosed(firstStep(nowMs), nowMs / STEP_MS)
                .filter(step -> at(step) != null)
                .findFirst()
                .orElse(0);
    }

    /** A timer that is late skips a step, which gets the rate of the readings around it. A restart adds nothing. */
    private synchronized void addRates(long nowMs, Map<Long, double[]> sums) {
        long lastStep = firstStep(nowMs) - 1;
        Reading last = null;
        for (long step = firstStep(nowMs); step <= nowMs / STEP_MS; step++) {
            Reading reading = at(step);
            if (reading == null) {
                continue;
            }
            long spanMs = last == null ? 0 : reading.timeMs() - last.timeMs();
            if (spanMs > 0 && spanMs <= ClusterSample.MAX_GAP_MS) {
                long[] before = counters(Objects.requireNonNull(last).totals());
                long[] after = counters(reading.totals());
                for (long covered = lastStep + 1; covered <= step; covered++) {
                    double[] sum = sums.computeIfAbsent(covered, _ -> new double[after.length]);
                    Arrays.setAll(sum, at -> sum[at] + Math.max(0, after[at] - before[at]) * 1000.0 / spanMs);
                }
            }
            last = reading;
            lastStep = step;
        }
    }

    private static long[] counters(Totals totals) {
        return new long[] {totals.recordsIn(), totals.bytesIn(), totals.bytesOut(), totals.errors()};
    }

    private static long firstStep(long nowMs) {
        return nowMs / STEP_MS - STEPS + 1;
    }

    private synchronized void put(long timeMs, Reading reading) {
        int slot = Math.floorMod(timeMs / STEP_MS, STEPS);
        steps[slot] = timeMs / STEP_MS;
        readings[slot] = reading;
    }

    private @Nullable Reading at(long step) {
        int slot = Math.floorMod(step, STEPS);
        return steps[slot] == step ? readings[slot] : null;
    }
}
