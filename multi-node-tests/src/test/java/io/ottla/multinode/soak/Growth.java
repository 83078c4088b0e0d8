package io.ottla.multinode.soak;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Figures from time to time. Each may grow while the run is young, and must be flat then. */
final class Growth {
    /** Fewer cannot tell young from old. */
    static final int SAMPLES_MIN = 8;

    private final Map<Figure, List<Long>> series = new LinkedHashMap<>();
    private int samples;

    /** What is measured, and by how much it may differ without growing: this part of itself, and this amount. */
    record Figure(String name, int percent, long amount) {}

    /** A figure that a sample lacks counts as 0. */
    void add(Map<Figure, Long> sample) {
        sample.keySet().forEach(figure -> series.computeIfAbsent(figure, first -> new ArrayList<>()));
        series.forEach((figure, values) -> {
            while (values.size() < samples) {
                values.add(0L);
            }
            values.add(sample.getOrDefault(figure, 0L));
        });
        samples++;
    }

    /** The figures whose median has grown between the second quarter of the samples and the last. */
    List<String> grown() {
        return series.entrySet().stream()
                .filter(one -> samples >= SAMPLES_MIN && hasGrown(one.getKey(), one.getValue()))
                .map(Growth::line)
                .toList();
    }

    private boolean hasGrown(Figure figure, List<Long> values) {
        long before = median(values.subList(samples / 4, samples / 2));
        long after = median(values.subList(samples * 3 / 4, samples));
        return after > before + before * figure.percent() / 100 + figure.amount();
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private static String line(Map.Entry<Figure, List<Long>> one) {
        return one.getKey().name() + " " + one.getValue();
    }

    @Override
    public String toString() {
        return series.entrySet().stream().map(Growth::line).collect(Collectors.joining("\n"));
    }
}
