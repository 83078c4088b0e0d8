package io.ottla.streams.task;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.testing.LocalHost;
import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** One task of a topology with its files, fed by hand. Unlike the test driver it commits only when told, and restarts. */
public final class RunningTask implements AutoCloseable {
    public final LocalHost host;
    public final Task task;
    /** All that the task has sent, in order. */
    public final List<ProducerRecord<byte[], byte[]>> sent = new ArrayList<>();

    private long offset;

    private RunningTask(Topology topology, String input, Path folder, Map<String, Object> settings) {
        Properties all = new Properties();
        all.putAll(Map.of(
                "application.id", "app",
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", Serdes.StringSerde.class));
        all.putAll(settings);
        StreamsConfig config = LocalHost.config(all);
        host = new LocalHost(id -> folder.toFile(), new CacheBudget(config.getLong("statestore.cache.max.bytes")));
        host.metricConfig.recordLevel(Sensor.RecordingLevel.forName(config.getString("metrics.recording.level")));
        Subtopology part = TopologyPlan.of(topology, config).subtopologies().stream()
                .filter(candidate -> input.isEmpty() || candidate.sources().anyMatch(source -> source.reads(input)))
                .findFirst()
                .orElseThrow();
        task = new Task(new TaskId(0, 0), part, config, host);
        try {
            task.openStores();
            task.start();
        } catch (RuntimeException e) {
            task.close();
            throw e;
        }
    }

    /** Starts the first sub-topology. Keys and values are strings unless it says otherwise. */
    public static RunningTask start(StreamsBuilder builder, Path folder, Map<String, Object> settings) {
        return start(builder.build(), "", folder, settings);
    }

    /** Starts the sub-topology that reads this input. */
    public static RunningTask start(Topology topology, String input, Path folder, Map<String, Object> settings) {
        return new RunningTask(topology, input, folder, settings);
    }

    /** Starts a task whose only processor has this store, and runs the action for each record of topic "in". */
    public static <S extends StateStore> RunningTask withStore(
            StoreBuilder<S> store,
            Path folder,
            Map<String, Object> settings,
            BiConsumer<S, Record<String, String>> action) {
        StreamsBuilder builder = new StreamsBuilder().addStateStore(store);
        builder.<String, String>stream("in")
                .process(
                        () -> new ContextualProcessor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                action.accept(context().getStateStore(store.name()), record);
                            }
                        },
                        store.name());
        return start(builder, folder, settings);
    }

    /** Processes one record. */
    public void pipe(String topic, @Nullable String key, @Nullable String value, long time, Header... headers) {
        pipe(new ProducerRecord<>(topic, 0, time, bytes(key), bytes(value), List.of(headers)));
    }

    /** Processes a record that a task has sent. */
    public void pipe(ProducerRecord<byte[], byte[]> record) {
        task.add(new TopicPartition(record.topic(), 0), List.of(consumed(record)));
        task.process();
        collect();
    }

    /** Applies the records of a store's changelog that another task has sent. */
    public void restore(String store, RunningTask writer) {
        restore(store, writer.sentTo("app-" + store + "-changelog"));
    }

    /** Applies these records of a store's changelog. */
    public void restore(String store, List<ProducerRecord<byte[], byte[]>> changes) {
        task.restore(store, changes.stream().map(this::consumed).toList());
    }

    private ConsumerRecord<byte[], byte[]> consumed(ProducerRecord<byte[], byte[]> record) {
        return new ConsumerRecord<>(
                record.topic(),
                0,
                offset++,
                Objects.requireNonNullElse(record.timestamp(), 0L),
                TimestampType.CREATE_TIME,
                -1,
                -1,
                record.key(),
                record.value(),
                new RecordHeaders(record.headers().toArray()),
                Optional.empty());
    }

    /** Flushes the caches and the stores. */
    public void commit() {
        task.flushCaches();
        task.resultsDelivered();
        task.flushStores(Map.of());
        collect();
    }

    private void collect() {
        sent.addAll(host.sent);
        host.sent.clear();
    }

    /** The records for topics whose name has this ending. */
    public List<ProducerRecord<byte[], byte[]>> sentTo(String ending) {
        return sent.stream().filter(record -> record.topic().endsWith(ending)).toList();
    }

    /** The records of topic "out" as key=value. */
    public List<String> output() {
        return sentTo("out").stream()
                .map(record -> text(record.key()) + "=" + text(record.value()))
                .toList();
    }

    /** The store of this name. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // As in a processor's context.
    public <S> S store(String name) {
        return (S) task.stores().get(name);
    }

    /** The values of all metrics with this name. */
    public DoubleStream metric(String name) {
        return host.metrics().metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> ((Number) metric.metricValue()).doubleValue());
    }

    /** A header with a text. */
    public static Header header(String key, String value) {
        return new RecordHeader(key, Utils.utf8(value));
    }

    /** All entries as key=value. Closes the iterator. */
    public static List<String> texts(KeyValueIterator<?, ?> entries) {
        try (entries) {
            List<String> all = new ArrayList<>();
            entries.forEachRemaining(entry -> all.add(entry.key + "=" + entry.value));
            return all;
        }
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : Utils.utf8(text);
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : Utils.utf8(bytes);
    }

    @Override
    public void close() {
        task.close();
    }
}
