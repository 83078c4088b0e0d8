package io.ottla.server.stats;

import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.server.security.HttpLogins;
import io.ottla.web.HttpMemory;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Map;
import java.util.TreeMap;

/** Exports how often callers have been refused or disconnected at each limit. */
public record LimitCounters(RequestMetrics kafka, HttpLogins logins, HttpMemory http) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        CounterSnapshot.Builder family = CounterSnapshot.builder()
                .name("ottla_limit_refusals")
                .help("Requests refused and connections closed at a limit");
        Map<String, Long> counts = new TreeMap<>(Map.of(
                "kafka_connections",
                kafka.refusedConnections(),
                "kafka_requests",
                kafka.badRequests(),
                "node_connections",
                kafka.refusedNodeConnections(),
                "http_connections",
                http.closedConnections(),
                "http_logins",
                logins.refusals()));
        for (LimitRefusals limit : LimitRefusals.values()) {
            counts.put(limit.label(), limit.count());
        }
        counts.forEach((limit, count) -> family.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(Labels.of("limit", limit))
                .value(count.doubleValue())
                .build()));
        return MetricSnapshots.of(family.build());
    }
}
