package org.apache.kafka.streams;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.store.ValueFormat;
import io.ottla.streams.task.Task;
import io.ottla.streams.testing.IdleInputs;
import io.ottla.streams.testing.LocalHost;
import io.ottla.streams.testing.StoreFacade;
import io.ottla.streams.topology.Durations;
import io.ottla.streams.topology.SourceSpec;
import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowStore;

/** Runs a topology on the calling thread. Each record is processed completely before the call returns. */
public class TopologyTestDriver implements Closeable {
    private final LocalHost host;
    private final File directory;
    private final Subtopology local;
    private final Subtopology global;
    private final Task task;
    private boolean closed;
    private final Task globalTask;
    private final IdleInputs idleInputs;
    private final Set<String> addedStores;
    private final Map<String, Long> offsets = new HashMap<>();
    private final Map<String, Queue<ProducerRecord<byte[], byte[]>>> outputs = new HashMap<>();

    public TopologyTestDriver(Topology topology) {
        this(topology, new Properties(), null);
    }

    public TopologyTestDriver(Topology topology, Instant start) {
        this(topology, new Properties(), start);
    }

    public TopologyTestDriver(Topology topology, Properties properties) {
        this(topology, properties, null);
    }

    public TopologyTestDriver(Topology topology, Properties properties, Instant start) {
        TopologyPlan plan = TopologyPlan.of(topology, LocalHost.config(properties));
        StreamsConfig config = plan.taskConfig();
        directory = new File(config.getString("state.dir"), "test-" + UUID.randomUUID());
        host = new LocalHost(this::taskDirectory, new CacheBudget(new TopologyConfig(config).cacheSize));
        host.metricConfig.recordLevel(
                Sensor.RecordingLevel.forName(config.getString(StreamsConfig.METRICS_RECORDING_LEVEL_CONFIG)));
        host.now = start == null ? System.currentTimeMillis() : start.toEpochMilli();
        local = plan.asOneTask(false);
        global = plan.asOneTask(true);
        Stream.concat(local.sources(), global.sources()).forEach(source -> requireSerdes(source, config));
        globalTask = new Task(new TaskId(-1, -1), global, config, host);
        task = new Task(new TaskId(0, 0), local, config, host);
        idleInputs = new IdleInputs(task, local.sourceTopics(), config.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG));
        addedStores = topology.graph().userStoreNames();
        try {
            globalTask.openStores();
            host.globals.putAll(globalTask.stores());
            globalTask.start();
            task.openStores();
            task.start();
            task.flushCustomStores();
        } catch (RuntimeException e) {
            release();
            throw e;
        }
    }

    private static void requireSerdes(SourceSpec source, StreamsConfig config) {
        try {
            if (source.keys() == null) {
                config.defaultKeySerde().close();
            }
            if (source.values() == null) {
                config.defaultValueSerde().close();
            }
        } catch (ConfigException e) {
            throw new StreamsException("Source " + source.name() + " lacks a serde: " + e.getMessage(), e);
        }
    }

    private File taskDirectory(TaskId id) {
        File folder = new File(directory, id.toString());
        if (!folder.mkdirs() && !folder.isDirectory()) {
            throw new ProcessorStateException("Cannot create " + folder + "; check state.dir");
        }
        return folder;
    }

    public final <K, V> TestInputTopic<K, V> createInputTopic(String topic, Serializer<K> keys, Serializer<V> values) {
        return createInputTopic(topic, keys, values, Instant.ofEpochMilli(host.now), Duration.ZERO);
    }

    public final <K, V> TestInputTopic<K, V> createInputTopic(
            String topic, Serializer<K> keys, Serializer<V> values, Instant start, Duration advance) {
        return new TestInputTopic<>(
                this,
                Objects.requireNonNull(topic, "topic cannot be null"),
                Objects.requireNonNull(keys, "keys cannot be null"),
                Objects.requireNonNull(values, "values cannot be null"),
                Objects.requireNonNull(start, "start cannot be null"),
                Durations.nonNegative(advance, "advance"));
    }

    public final <K, V> TestOutputTopic<K, V> createOutputTopic(
            String topic, Deserializer<K> keys, Deserializer<V> values) {
        return new TestOutputTopic<>(
                outputs,
                Objects.requireNonNull(topic, "topic cannot be null"),
                Objects.requireNonNull(keys, "keys cannot be null"),
                Objects.requireNonNull(values, "values cannot be null"));
    }

    public final Set<String> producedTopicNames() {
        return Collections.unmodifiableSet(outputs.keySet());
    }

    public Map<MetricName, ? extends Metric> metrics() {
        return host.metrics().metrics();
    }
    /** Moves the simulated clock and runs the wall-clock punctuations that are due. */
    public void advanceWallClockTime(Duration advance) {
        host.now += Objects.requireNonNull(advance, "advance cannot be null").toMillis();
        task.punctuateWallClock();
        task.flushCaches();
        drain();
    }

    void pipe(ProducerRecord<byte[], byte[]> record) {
        if (!deliver(record)) {
            for (String name : local.sourceTopics()) {
                if (matchesAsPattern(name, record.topic())) {
                    throw new TopologyException("A source reads a topic named " + name + "; to match " + record.topic()
                            + ", pass it as a Pattern");
                }
            }
            throw new IllegalArgumentException("Unknown topic: " + record.topic());
        }
        drain();
    }

    private static boolean matchesAsPattern(String name, String topic) {
        try {
            return topic.matches(name);
        } catch (PatternSyntaxException noPattern) {
            return false;
        }
    }

    private boolean deliver(ProducerRecord<byte[], byte[]> record) {
        String topic = record.topic();
        boolean isGlobal = global.reads(topic);
        if (!isGlobal && !local.reads(topic)) {
            return false;
        }
        (isGlobal ? globalTask : task)
                .add(
                        new TopicPartition(topic, 0),
                        List.of(new ConsumerRecord<>(
                                topic,
                                0,
                                offsets.merge(topic, 1L, Long::sum) - 1,
                                Objects.requireNonNullElse(record.timestamp(), host.now),
                                TimestampType.CREATE_TIME,
                                record.key() == null ? -1 : record.key().length,
                                record.value() == null ? -1 : record.value().length,
                                record.key(),
                                record.value(),
                                new RecordHeaders(record.headers()),
                                Optional.empty())));
        if (globalTask.process()) {
            globalTask.flushCaches();
        }
        return true;
    }

    private void drain() {
        try {
            collect();
            task.decodeArrived();
            do {
                collect();
                while (!idleInputs.mustWait(host.now) && task.process()) {
                    task.punctuateStreamTime();
                    task.emptyCaches();
                    task.flushCustomStores();
                    collect();
                }
                // The driver never restarts, so what operators owe to a commit can wait until no record is on its way.
                task.flushCaches();
                task.transactions().commit();
            } while (!host.sent.isEmpty());
        } finally {
            collect();
        }
    }

    private void collect() {
        while (!host.sent.isEmpty()) {
            var record = host.sent.remove();
            addOutput(record);
            deliver(record);
        }
    }

    private void addOutput(ProducerRecord<byte[], byte[]> record) {
        outputs.computeIfAbsent(record.topic(), topic -> new ArrayDeque<>()).add(record);
    }

    /** A store that no processor uses has the value null. */
    public Map<String, StateStore> getAllStateStores() {
        Map<String, StateStore> all = new HashMap<>(host.globals);
        all.putAll(task.stores());
        addedStores.forEach(name -> all.putIfAbsent(name, null));
        return all;
    }

    /** Returns a custom store. Throws IllegalArgumentException for a kind of store that has its own getter. */
    public StateStore getStateStore(String name) {
        StateStore store = find(name);
        if (store instanceof ReadOnlyKeyValueStore
                || store instanceof ReadOnlyWindowStore
                || store instanceof ReadOnlySessionStore
                || store instanceof VersionedKeyValueStore) {
            throw new IllegalArgumentException("Store " + name
                    + " is of a built-in kind; use the getter of that kind, such as getKeyValueStore()");
        }
        return store;
    }

    private StateStore find(String name) {
        return getAllStateStores().get(name);
    }

    @SuppressWarnings("unchecked") // The test names the types of keys and values.
    private <S> S store(String name, Class<? super S> type) {
        StateStore store = find(name);
        return type.isInstance(store) ? (S) store : null;
    }

    /** The store without timestamps and headers, or null if no store of that kind has this name. */
    public <K, V> KeyValueStore<K, V> getKeyValueStore(String name) {
        return StoreFacade.of(find(name), KeyValueStore.class, ValueFormat.PLAIN);
    }

    /** The store without headers, or null if no store of that kind has this name. */
    public <K, V> KeyValueStore<K, ValueAndTimestamp<V>> getTimestampedKeyValueStore(String name) {
        return StoreFacade.of(find(name), KeyValueStore.class, ValueFormat.TIMESTAMPED);
    }

    /** The store with headers, or null if no store of that kind has this name. */
    public <K, V> KeyValueStore<K, ValueTimestampHeaders<V>> getTimestampedKeyValueStoreWithHeaders(String name) {
        return StoreFacade.of(find(name), KeyValueStore.class, ValueFormat.HEADERS);
    }

    /** The store without timestamps and headers, or null if no store of that kind has this name. */
    public <K, V> WindowStore<K, V> getWindowStore(String name) {
        return StoreFacade.of(find(name), WindowStore.class, ValueFormat.PLAIN);
    }

    /** The store without headers, or null if no store of that kind has this name. */
    public <K, V> WindowStore<K, ValueAndTimestamp<V>> getTimestampedWindowStore(String name) {
        return StoreFacade.of(find(name), WindowStore.class, ValueFormat.TIMESTAMPED);
    }

    /** The store with headers, or null if no store of that kind has this name. */
    public <K, V> WindowStore<K, ValueTimestampHeaders<V>> getTimestampedWindowStoreWithHeaders(String name) {
        return StoreFacade.of(find(name), WindowStore.class, ValueFormat.HEADERS);
    }

    /** The store without headers, or null if no store of that kind has this name. */
    public <K, V> SessionStore<K, V> getSessionStore(String name) {
        return StoreFacade.of(find(name), SessionStore.class, ValueFormat.PLAIN);
    }

    /** The store with headers, or null if no store of that kind has this name. */
    public <K, V> SessionStoreWithHeaders<K, V> getSessionStoreWithHeaders(String name) {
        return StoreFacade.of(find(name), SessionStoreWithHeaders.class, ValueFormat.SESSION_HEADERS);
    }

    public <K, V> VersionedKeyValueStore<K, V> getVersionedKeyValueStore(String name) {
        return store(name, VersionedKeyValueStore.class);
    }

    @Override
    public void close() {
        try {
            if (!closed) {
                closed = true;
                task.flushCustomStores();
            }
        } finally {
            release();
        }
    }

    private void release() {
        try {
            task.close();
        } finally {
            globalTask.close();
        }
        // Processors may forward records while they close.
        host.sent.forEach(this::addOutput);
        host.sent.clear();
        try {
            Utils.delete(directory);
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot delete " + directory, e);
        }
    }
}
