package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.PartContext;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Exports the problems that have no metric of their own. A scrape gets what the last run has found, and so waits for no part. */
public final class ProblemMetrics implements MultiCollector, Runnable {
    private final PartContext node;
    private volatile Set<Labels> found = Set.of();

    /** Has found nothing yet. */
    public ProblemMetrics(PartContext node) {
        this.node = node;
    }

    @Override
    public void run() {
        var _ = NodeTroubles.of(node).collect().thenAccept(troubles -> {
            Set<Labels> all = new HashSet<>();
            troubles.forEach(one -> all.add(labels(TroubleProblems.severity(one), one.kind(), one.name())));
            List<ClusterFacts.Node> nodes = node.facts().nodes();
            if (nodes.size() > 1
                    && nodes.stream()
                            .anyMatch(one ->
                                    one.controller() && one.id() == node.peers().ownId())) {
                Diagnosis.ofSingleCopies(node.facts().topics(), nodes)
                        .ifPresent(problem -> all.add(labels(problem.severity(), "single_copy", "")));
            }
            found = all;
        });
    }

    private static Labels labels(String severity, String kind, String name) {
        return Labels.of("severity", severity, "kind", kind, "name", name);
    }

    @Override
    public MetricSnapshots collect() {
        GaugeSnapshot.Builder family = GaugeSnapshot.builder()
                .name("ottla_problems")
                .help("A problem that this node reports to ottla cluster health");
        found.forEach(labels -> family.dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(1, labels, null)));
        return MetricSnapshots.of(family.build());
    }
}
