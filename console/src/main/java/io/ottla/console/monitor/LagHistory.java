package io.ottla.console.monitor;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last hour of lag, for each group and topic and for each of their partitions. Thread-safe. */
public final class LagHistory {
    /** The partition number that stands for the sum over a topic. */
    public static final int ALL = -1;

    static final int MAX_SERIES = 5_000;
    private static final long STEP_MS = 15_000;
    private static final long TREND_MS = 120_000;
    private static final int STEPS = 240;
    private static final long ABSENT = -2;

    /** The values of a series, its name and its entry in the map. */
    static final int SERIES_BYTES = STEPS * Long.BYTES + 128;

    private final long[] times = new long[STEPS];
    private final Map<Series, long[]> values = new HashMap<>();
    private final WorkMeters.Meter<LagHistory> memory;
    private volatile long bytes;

    /** An empty history, which gives way when the heap is short. */
    LagHistory(HeapAccount heap) {
        memory = heap.work()
                .cache(
                        HeapShare.LAG_HISTORY,
                        HeapShare.LAG_HISTORY.of(heap.heapBytes()),
                        this,
                        history -> history.bytes,
                        LagHistory::trim);
    }

    /** Names one line of history. */
    public record Series(String group, String topic, int partition) {}

    synchronized void add(long nowMs, List<NodeSample.Lag> lags) {
        // Sums come first, so that the limit drops single partitions.
        Map<Series, Long> current = new LinkedHashMap<>();
        lags.forEach(
                lag -> current.merge(new Series(lag.group(), lag.topic(), ALL), lag.records(), ClusterSample::addLags));
        lags.forEach(lag -> current.put(new Series(lag.group(), lag.topic(), lag.partition()), lag.records()));
        long most = mostSeries();
        Set<Series> kept = current.keySet().stream().limit(most).collect(Collectors.toSet());
        kept.forEach(series -> values.computeIfAbsent(
                series, _ -> LongStream.generate(() -> ABSENT).limit(STEPS).toArray()));
        if (values.size() > most) {
            values.keySet().retainAll(kept);
        }
        int slot = slot(nowMs);
        times[slot] = nowMs;
        values.forEach((series, line) -> line[slot] = current.getOrDefault(series, ABSENT));
        bytes = (long) values.size() * SERIES_BYTES;
    }

    private synchronized void trim() {
        Set<Series> kept = values.keySet().stream()
                .sorted(Comparator.comparing(series -> series.partition() != ALL))
                .limit(mostSeries())
                .collect(Collectors.toSet());
        values.keySet().retainAll(kept);
        bytes = (long) values.size() * SERIES_BYTES;
    }

    private long mostSeries() {
        return Math.min(MAX_SERIES, memory.limit() / SERIES_BYTES);
    }

    /** The sum of the chosen series over the last hour, oldest first. */
    public synchronized List<Point> read(long nowMs, Predicate<Series> chosen) {
        return sums(
                nowMs,
                values.entrySet().stream()
                        .filter(entry -> chosen.test(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .toList());
    }

    private List<Point> sums(long nowMs, List<long[]> lines) {
        List<Point> points = new ArrayList<>();
        long lastMs = nowMs;
        for (long timeMs = nowMs - (STEPS - 1) * STEP_MS; timeMs <= nowMs; timeMs += STEP_MS) {
            int slot = slot(timeMs);
            if (times[slot] / STEP_MS == timeMs / STEP_MS) {
                if (times[slot] - lastMs > ClusterSample.MAX_GAP_MS) {
                    points.add(new Point(lastMs + 1, null));
                }
                lastMs = times[slot];
                long sum = lines.stream()
                        .mapToLong(line -> line[slot])
                        .filter(value -> value != ABSENT)
                        .reduce(ClusterSample::addLags)
                        .orElse(-1);
                points.add(new Point(lastMs, sum < 0 ? null : Long.valueOf(sum)));
            }
        }
        return points;
    }

    /** By how much the chosen sum has changed over the last two minutes; null until two samples are known. */
    public @Nullable Long change(long nowMs, Predicate<Series> chosen) {
        return changeOf(nowMs, read(nowMs, chosen));
    }

    /** By how much one series has changed over the last two minutes; null until two samples are known. */
    public synchronized @Nullable Long change(long nowMs, Series series) {
        long[] line = values.get(series);
        return line == null ? null : changeOf(nowMs, sums(nowMs, List.of(line)));
    }

    private static @Nullable Long changeOf(long nowMs, List<Point> points) {
        List<Long> recent = points.stream()
                .filter(point -> point.time() >= nowMs - TREND_MS)
                .flatMap(point -> Stream.ofNullable(point.value()))
                .toList();
        return recent.size() < 2 ? null : Long.valueOf(recent.get(recent.size() - 1) - recent.get(0));
    }

    private static int slot(long timeMs) {
        return Math.floorMod(timeMs / STEP_MS, STEPS);
    }
}
