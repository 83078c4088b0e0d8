package io.ottla.server.stats;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.ToLongFunction;

/** Exports the heap's account: what it holds, and each share's use and limit. */
public record HeapGauges(HeapAccount heap) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        return MetricSnapshots.of(
                gauge("ottla_heap_held_bytes", "What the node holds, and would take over in a failover", heap.held()),
                gauge(
                        "ottla_heap_limit_bytes",
                        "What the node may hold before it refuses its largest users",
                        heap.limit()),
                byShare("ottla_heap_share_used_bytes", "What a share of the heap has", heap::used),
                byShare(
                        "ottla_heap_share_limit_bytes",
                        "What a share may have while the others stay as they are",
                        heap::limit));
    }

    private static GaugeSnapshot gauge(String name, String help, long bytes) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(Labels.EMPTY, bytes))
                .build();
    }

    private static GaugeSnapshot byShare(String name, String help, ToLongFunction<HeapShare> bytes) {
        GaugeSnapshot.Builder family = GaugeSnapshot.builder().name(name).help(help);
        for (HeapShare share : HeapShare.values()) {
            if (share.kind() != HeapShare.Kind.ITEM) {
                family.dataPoint(point(Labels.of("share", share.label()), bytes.applyAsLong(share)));
            }
        }
        return family.build();
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot point(Labels labels, long bytes) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) bytes)
                .build();
    }
}
