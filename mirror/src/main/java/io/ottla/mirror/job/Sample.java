package io.ottla.mirror.job;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One value of a metric, under its Prometheus name. Names that end in {@code _total} are counters. */
public record Sample(String name, Map<String, String> labels, double value) {
    private static final String COUNTER = "_total";

    /** Groups samples into one family for each name. */
    public static MetricSnapshots snapshots(List<Sample> samples) {
        List<MetricSnapshot> families = new ArrayList<>();
        samples.stream()
                .collect(Collectors.groupingBy(Sample::name))
                .forEach((name, family) -> families.add(snapshot(name, family)));
        return new MetricSnapshots(families);
    }

    private static MetricSnapshot snapshot(String name, List<Sample> family) {
        if (name.endsWith(COUNTER)) {
            var counter = CounterSnapshot.builder().name(name.substring(0, name.length() - COUNTER.length()));
            family.forEach(sample -> counter.dataPoint(
                    new CounterSnapshot.CounterDataPointSnapshot(sample.value(), sample.sortedLabels(), null, 0L)));
            return counter.build();
        }
        var gauge = GaugeSnapshot.builder().name(name);
        family.forEach(sample ->
                gauge.dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(sample.value(), sample.sortedLabels(), null)));
        return gauge.build();
    }

    private Labels sortedLabels() {
        return Labels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
    }
}
