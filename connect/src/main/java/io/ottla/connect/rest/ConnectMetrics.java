package io.ottla.connect.rest;

import io.ottla.connect.ipc.Beans;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.node.ConnectNode;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Exports the metrics of this node's units under the names that the JMX exporter gives Kafka Connect's. */
public final class ConnectMetrics implements MultiCollector {
    private final ConnectNode node;

    /** A collector that reads the reports at each scrape. */
    public ConnectMetrics(ConnectNode node) {
        this.node = node;
    }

    @Override
    public MetricSnapshots collect() {
        Scrape scrape = new Scrape();
        node.reports().forEach(scrape::addUnit);
        node.workerMetrics().forEach((name, value) -> scrape.add("worker_" + name, Labels.EMPTY, value));
        node.judged().forEach((unit, stored) -> scrape.addStall(unit, stored.status()));
        node.beans().forEach(scrape::addBean);
        List<MetricSnapshot> snapshots = new ArrayList<>();
        scrape.families.forEach((name, points) -> snapshots.add(snapshot(name, points)));
        return new MetricSnapshots(snapshots);
    }

    private static MetricSnapshot snapshot(String name, Map<Labels, Double> points) {
        if (name.endsWith("_total")) {
            CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name.replaceFirst("_total$", ""));
            points.forEach((labels, value) ->
                    counter.dataPoint(new CounterSnapshot.CounterDataPointSnapshot(value, labels, null, 0L)));
            return counter.build();
        }
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name);
        points.forEach(
                (labels, value) -> gauge.dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(value, labels, null)));
        return gauge.build();
    }

    private static final class Scrape {
        private final Map<String, Map<Labels, Double>> families = new TreeMap<>();

        void addUnit(Message.Report report) {
            Labels connector = Labels.of("connector", report.unit().connector());
            Status.State state = report.status().state();
            if (!report.unit().hasTask()) {
                add("worker_connector_count", Labels.EMPTY, 1);
                add("connector_status", connector.add("status", label(state)), 1);
                return;
            }
            Labels task = connector.add("task", Integer.toString(report.unit().task()));
            add("worker_task_count", Labels.EMPTY, 1);
            add("worker_connector_total_task_count", connector, 1);
            for (Status.State counted : Status.State.values()) {
                add("worker_connector_" + label(counted) + "_task_count", connector, counted == state ? 1 : 0);
            }
            add("connector_task_status", task.add("status", label(state)), 1);
            add(
                    "connector_task_restarts_total",
                    task,
                    Double.parseDouble(report.status().progress().getOrDefault("restarts", "0")));
            report.metrics()
                    .forEach((group, values) -> values.forEach(
                            (name, value) -> add(group.replace("-metrics", "") + "_" + name, task, value)));
        }

        void addStall(Unit unit, Status status) {
            String task = unit.hasTask() ? Integer.toString(unit.task()) : "connector";
            families.computeIfAbsent("ottla_connect_stalled_seconds", _ -> new HashMap<>())
                    .put(
                            Labels.of("connector", unit.connector(), "task", task),
                            status.stall()
                                    .map(stall -> stall.seconds(System.currentTimeMillis()))
                                    .orElse(0.0));
        }

        /** Prometheus reserves some endings of names, so those get one more word. */
        void addBean(Beans.Value bean) {
            String name = bean.name().matches(".*_(total|created|bucket|info)") ? bean.name() + "_value" : bean.name();
            Labels labels = Labels.of(
                    List.copyOf(bean.labels().keySet()),
                    List.copyOf(bean.labels().values()));
            families.computeIfAbsent(name, _ -> new HashMap<>()).merge(labels, bean.value(), Double::sum);
        }

        private void add(String name, Labels labels, double value) {
            families.computeIfAbsent("kafka_connect_" + name.replace('-', '_'), _ -> new HashMap<>())
                    .merge(labels, value, Double::sum);
        }

        private static String label(Status.State state) {
            return state.name().toLowerCase(Locale.ROOT);
        }
    }
}
