package io.ottla.server.schedule;

import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.parts.Trouble;
import io.ottla.server.schedule.state.Timetable;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The metrics and the troubles of the scheduled records. Only the leader of their topic has any. Thread-safe. */
record ScheduleReport(Supplier<Optional<Term>> term, LongAdder delivered) implements MultiCollector {
    /** A failover ends within this time, so it is no trouble. */
    static final long PATIENCE_MS = 15_000;

    private List<Timetable.Status> lanes() {
        return term.get().map(Term::status).orElse(List.of());
    }

    private static boolean isFailing(Timetable.Status lane) {
        return lane.failed() > 0 && System.currentTimeMillis() - lane.failingSinceMs() > PATIENCE_MS;
    }

    List<Trouble> troubles() {
        List<Trouble> troubles = new ArrayList<>();
        term.get()
                .flatMap(Term::failure)
                .filter(failure -> System.currentTimeMillis() - failure.sinceMs() > PATIENCE_MS)
                .ifPresent(failure -> troubles.add(
                        new Trouble(Trouble.SCHEDULE, ScheduledTopic.NAME, failure.reason(), failure.sinceMs())));
        lanes().stream()
                .filter(ScheduleReport::isFailing)
                .forEach(lane -> troubles.add(
                        new Trouble(Trouble.SCHEDULE, lane.name().topic(), lane.problem(), lane.failingSinceMs())));
        return troubles;
    }

    @Override
    public MetricSnapshots collect() {
        Optional<Term> current = term.get();
        if (current.isEmpty()) {
            return MetricSnapshots.of();
        }
        long nowMs = System.currentTimeMillis();
        long firstMs =
                lanes().stream().mapToLong(Timetable.Status::firstDueMs).min().orElse(nowMs);
        long lateMs = nowMs
                - Math.min(
                        firstMs,
                        current.get().failure().map(Term.Failure::sinceMs).orElse(nowMs));
        return MetricSnapshots.of(
                byTopic("ottla_scheduled_records", "Records that wait for their time", Timetable.Status::pending),
                byTopic(
                        "ottla_scheduled_undeliverable_records",
                        "Due records that their topic has not taken",
                        lane -> isFailing(lane) ? lane.failed() : 0),
                GaugeSnapshot.builder()
                        .name("ottla_scheduled_late_seconds")
                        .help("How long the oldest due record has waited for its turn")
                        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                                .value(lateMs / 1000.0)
                                .build())
                        .build(),
                CounterSnapshot.builder()
                        .name("ottla_scheduled_delivered_records")
                        .help("Scheduled records that this node has delivered")
                        .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                                .value(delivered.doubleValue())
                                .build())
                        .build());
    }

    private GaugeSnapshot byTopic(String name, String help, ToIntFunction<Timetable.Status> figure) {
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
        lanes().stream()
                .collect(Collectors.groupingBy(lane -> lane.name().topic(), Collectors.summingInt(figure)))
                .forEach((topic, sum) -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("topic", topic))
                        .value(sum)
                        .build()));
        return gauge.build();
    }
}
