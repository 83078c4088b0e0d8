package io.ottla.streams.runtime;

import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.HostInfo;
import org.jspecify.annotations.Nullable;

/** What the threads of one instance share. */
public final class Instance {
    static final String ALLOW_ABANDONMENT = "allow.state.abandonment";
    final StreamsConfig config;
    final TopologyPlan plan;
    final KafkaClientSupplier clients;
    final Time time;
    final String applicationId;
    final String clientId;
    final String endpoint;
    final boolean exactlyOnce;
    volatile boolean streamsGroup;
    final StateDirectory directory;
    final Metrics metrics;
    final Admin admin;
    final WindowedKeys windowedKeys;
    final Optional<Host> host = Hosts.current();

    /** The open tasks. An entry is also the lock on the task's directory. */
    final Map<TaskId, LocalTask> tasks = new ConcurrentHashMap<>();

    final Map<String, StateStore> globalStores = new ConcurrentHashMap<>();
    volatile GroupMessages.Layout layout = GroupMessages.Layout.EMPTY;
    volatile boolean paused;
    volatile boolean globalStateDamaged;
    volatile Optional<StateRestoreListener> restoreListener = Optional.empty();
    volatile Optional<StandbyUpdateListener> standbyListener = Optional.empty();

    public Instance(Topology topology, StreamsConfig config, KafkaClientSupplier clients, Time time) {
        ClientsVersion.require(Instance.class.getClassLoader());
        this.config = config;
        this.clients = clients;
        this.time = time;

        windowedKeys = new WindowedKeys(config);
        plan = TopologyPlan.of(topology, config);
        if (plan.subtopologies().isEmpty() && plan.global() == null) {
            throw new TopologyException("it reads no topic; add a source or a global table");
        }
        applicationId = config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
        endpoint = config.getString(StreamsConfig.APPLICATION_SERVER_CONFIG);
        HostInfo.buildFromEndpoint(endpoint);
        exactlyOnce = StreamsConfig.EXACTLY_ONCE_V2.equals(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG));
        boolean persistent = parts().flatMap(part -> part.stores().values().stream())
                .anyMatch(store -> store.build().persistent());
        directory = new StateDirectory(
                Path.of(config.getString(StreamsConfig.STATE_DIR_CONFIG), applicationId), persistent);
        String given = config.getString(StreamsConfig.CLIENT_ID_CONFIG);
        clientId = given.isEmpty() ? applicationId + "-" + directory.processId() : given;
        List<MetricsReporter> reporters;
        try {
            reporters = config.getConfiguredInstances(
                    StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG, MetricsReporter.class, Map.of("client.id", clientId));
            admin = clients.getAdmin(config.getAdminConfigs(clientId + "-admin"));
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
        streamsGroup = ProtocolChoice.streamsGroup(config, plan, admin);
        IgnoredSettings.warn(config, streamsGroup);
        MetricConfig sampling = new MetricConfig()
                .samples(config.getInt(StreamsConfig.METRICS_NUM_SAMPLES_CONFIG))
                .timeWindow(config.getLong(StreamsConfig.METRICS_SAMPLE_WINDOW_MS_CONFIG), TimeUnit.MILLISECONDS)
                .recordLevel(
                        Sensor.RecordingLevel.forName(config.getString(StreamsConfig.METRICS_RECORDING_LEVEL_CONFIG)));
        metrics = new Metrics(
                sampling,
                reporters,
                time,
                new KafkaMetricsContext("kafka.streams", config.originalsWithPrefix("metrics.context.")));
    }

    public String clientId() {
        return clientId;
    }

    public TopologyPlan plan() {
        return plan;
    }

    public Admin admin() {
        return admin;
    }

    public void setPaused(boolean value) {
        paused = value;
    }

    public boolean isPaused() {
        return paused;
    }

    public void onRestore(@Nullable StateRestoreListener listener) {
        restoreListener = Optional.ofNullable(listener);
    }

    public void onStandbyUpdate(@Nullable StandbyUpdateListener listener) {
        standbyListener = Optional.ofNullable(listener);
    }

    public void deleteState() {
        directory.deleteAll();
    }

    /** All sub-topologies, the global one included. */
    Stream<Subtopology> parts() {
        return Stream.concat(plan.subtopologies().stream(), Stream.ofNullable(plan.global()));
    }

    Subtopology part(TaskId task) {
        return plan.subtopologies().stream()
                .filter(part -> part.id() == task.subtopology())
                .findFirst()
                .orElseThrow();
    }

    /** The changelogs that a task writes, without input topics that serve as changelogs. */
    List<TopicPartition> ownChangelogs(TaskId task) {
        return changelogs(task, true);
    }

    private List<TopicPartition> changelogs(TaskId task, boolean written) {
        Subtopology part = part(task);
        return part.changelogs().entrySet().stream()
                .filter(entry -> part.logs(entry.getKey()) == written)
                .map(entry -> new TopicPartition(entry.getValue(), task.partition()))
                .toList();
    }

    /** The inputs of a task that serve as changelogs. Their stores reach up to the committed offsets. */
    List<TopicPartition> sourceChangelogs(TaskId task) {
        return changelogs(task, false);
    }

    Future<Map<TopicPartition, Long>> committedOffsets(ListConsumerGroupOffsetsOptions options) {
        return admin.listConsumerGroupOffsets(applicationId, options)
                .partitionsToOffsetAndMetadata()
                .thenApply(found -> {
                    Map<TopicPartition, Long> offsets = new HashMap<>();
                    found.forEach((partition, offset) -> offsets.put(partition, offset == null ? 0L : offset.offset()));
                    return offsets;
                });
    }

    /** High watermarks. The last stable offset would hide committed records behind an open transaction. */
    Future<Map<TopicPartition, Long>> endOffsets(Collection<TopicPartition> partitions, ListOffsetsOptions options) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, OffsetSpec.latest()));
        return admin.listOffsets(request, options).all().thenApply(found -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            found.forEach((partition, info) -> ends.put(partition, info.offset()));
            return ends;
        });
    }

    Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return await(endOffsets(partitions, new ListOffsetsOptions()));
    }

    /** Whether a dead letter or a handler may need an input's bytes after its update has left a cache. */
    boolean needsInputBytes() {
        return Stream.of(
                        "errors.dead.letter.queue.topic.name",
                        "processing.exception.handler",
                        "production.exception.handler",
                        "default.production.exception.handler")
                .anyMatch(config.originals()::containsKey);
    }

    boolean mayAbandonState() {
        return StreamsConfig.InternalConfig.getBoolean(config.originals(), ALLOW_ABANDONMENT, false);
    }

    static <T> T await(Future<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new StreamsException(e);
        }
    }
}
