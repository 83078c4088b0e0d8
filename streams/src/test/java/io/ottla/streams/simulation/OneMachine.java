package io.ottla.streams.simulation;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/** Runs one topology after another on the same files and simulated brokers. Keys and values are strings. */
final class OneMachine implements AutoCloseable {
    final SimulatedCluster cluster = new SimulatedCluster(new Random(0), () -> {});
    final Map<String, Object> settings = new HashMap<>(Map.of(
            "application.id",
            SimulatedApplication.ID,
            "bootstrap.servers",
            "unused.invalid:1",
            "num.stream.threads",
            1,
            "commit.interval.ms",
            100,
            "default.key.serde",
            Serdes.StringSerde.class,
            "default.value.serde",
            Serdes.StringSerde.class,
            "metric.reporters",
            "",
            "enable.metrics.push",
            false));

    OneMachine(Path folder, String... topics) {
        settings.put("state.dir", folder.toString());
        List.of(topics).forEach(topic -> cluster.log.create(topic, 1));
    }

    /** Stops the running topology first. */
    void start(Topology topology) {
        SimulatedProcess process = launch(topology);
        cluster.runUntil("it runs", () -> process.engine.state() == KafkaStreams.State.RUNNING);
    }

    /** The same, but no thread takes a step yet. */
    SimulatedProcess launch(Topology topology) {
        stop();
        var process = new SimulatedProcess(cluster, SimulatedApplication.Version.FIRST, settings, topology);
        cluster.processes.add(process);
        process.start();
        return process;
    }

    void stop() {
        for (SimulatedProcess process : cluster.processes) {
            process.engine.close(0, null);
            cluster.runUntil("it stops", process::hasEnded);
        }
        cluster.processes.clear();
    }

    SimulatedProcess process() {
        return cluster.processes.get(0);
    }

    void write(String topic, String key, String value) {
        cluster.log.append(new ProducerRecord<>(topic, 0, Utils.utf8(key), Utils.utf8(value)), null);
    }

    /** Writes an input record, and waits until it is committed or a thread has failed. */
    void process(String topic, String key, String value) {
        write(topic, key, value);
        cluster.runUntil("it is committed", () -> cluster.log.consumed(topic::equals) || process().failure != null);
    }

    List<String> values(String topic) {
        return cluster.log.fetch(new TopicPartition(topic, 0), 0, Integer.MAX_VALUE).records().stream()
                .map(record -> Utils.utf8(record.value()))
                .toList();
    }

    /** The rows of a global store, or of the only task's. */
    Map<Object, @Nullable Object> rows(String name) {
        var globals = process().engine.localState().globalStores();
        var stores = globals.containsKey(name)
                ? globals
                : process().runningTasks().get(0).core().stores();
        Map<Object, @Nullable Object> rows = new TreeMap<>();
        try (var entries = ((KeyValueStore<?, ?>) stores.get(name)).all()) {
            entries.forEachRemaining(entry ->
                    rows.put(entry.key, entry.value instanceof ValueAndTimestamp<?> row ? row.value() : entry.value));
        }
        return rows;
    }

    @Override
    public void close() {
        cluster.processes.forEach(SimulatedProcess::release);
    }
}
