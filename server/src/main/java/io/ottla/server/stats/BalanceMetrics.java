package io.ottla.server.stats;

import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.controller.state.balance.PauseReason;
import io.ottla.balance.BalanceStatus;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Exports the balancer's last round. Only the controller's node has these series. */
public record BalanceMetrics(BalanceBoard board) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        return board.status().map(BalanceMetrics::snapshots).orElseGet(MetricSnapshots::of);
    }

    private static MetricSnapshots snapshots(BalanceStatus status) {
        GaugeSnapshot.Builder moves = gauge("moves", "Moves of the balancer")
                .dataPoint(point(Labels.of("state", "planned"), status.plannedMoves()))
                .dataPoint(point(Labels.of("state", "running"), status.runningMoves()));
        GaugeSnapshot.Builder bytes = gauge("bytes_remaining", "Bytes that the planned and running moves have to copy")
                .dataPoint(point(Labels.EMPTY, status.bytesRemaining()));
        GaugeSnapshot.Builder unmet = gauge("unmet", "1 if no allowed move reaches this goal");
        for (Goal goal : Goal.values()) {
            boolean missed = status.unmet().stream().anyMatch(one -> one.goal().equals(goal.label()));
            unmet.dataPoint(point(Labels.of("goal", goal.label()), missed ? 1 : 0));
        }
        GaugeSnapshot.Builder paused = gauge("paused", "1 if moves wait for this reason");
        for (PauseReason reason : PauseReason.values()) {
            boolean holds = status.paused() != null && status.paused().reason().equals(reason.label());
            paused.dataPoint(point(Labels.of("reason", reason.label()), holds ? 1 : 0));
        }
        return MetricSnapshots.of(moves.build(), bytes.build(), unmet.build(), paused.build());
    }

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name("ottla_balance_" + name).help(help);
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot point(Labels labels, long value) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build();
    }
}
