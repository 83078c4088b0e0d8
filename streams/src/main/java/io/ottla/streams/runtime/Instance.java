package io.ottla.streams.runtime;

import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** What the threads of one instance share, apart from its local state. Thread-safe. */
public final class Instance implements AutoCloseable {
    /** The name of the engine's assignor in a classic group. */
    public static final String ASSIGNOR = "ottla-stream";

    private final StreamsConfig config;
    private final Settings settings;
    private final KafkaClientSupplier clients;
    private final Time time;
    private final Scheduler scheduler;
    private final String processId;
    private final String clientId;
    private final Metrics metrics;
    private final Brokers brokers;
    private volatile TopologyPlan plan;
    private volatile TaskMap taskMap = TaskMap.EMPTY;
    private volatile @Nullable Placement placement;
    private volatile boolean streamsGroup;
    private volatile boolean paused;
    private volatile boolean halted;

    /** Creates the admin client and the metrics registry. */
    public Instance(
            StreamsConfig config,
            TopologyPlan plan,
            KafkaClientSupplier clients,
            Time time,
            Scheduler scheduler,
            String processId) {
        this.config = config;
        this.plan = plan;
        this.clients = clients;
        this.time = time;
        this.scheduler = scheduler;
        this.processId = processId;
        settings = Settings.of(config, plan);
        String given = config.getString(StreamsConfig.CLIENT_ID_CONFIG);
        clientId = given.isEmpty() ? settings.applicationId() + "-" + processId : given;
        List<MetricsReporter> reporters = config.getConfiguredInstances(
                StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG, MetricsReporter.class, Map.of("client.id", clientId));
        brokers = new Brokers(
                clients.getAdmin(ClientDefaults.admin(config, clientId + "-admin")), settings.applicationId());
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

    /** The settings as given, for clients, tasks and plug-ins. */
    public StreamsConfig config() {
        return config;
    }

    /** The settings that the runtime reads. */
    public Settings settings() {
        return settings;
    }

    /** The topology that this instance runs. */
    public TopologyPlan plan() {
        return plan;
    }

    /** Changes the layout of the topology, before the first thread joins its group. */
    public void setPlan(TopologyPlan value) {
        plan = value;
    }

    /** Creates consumers and producers. */
    public KafkaClientSupplier clients() {
        return clients;
    }

    /** The clock of all threads. */
    public Time time() {
        return time;
    }

    /** Runs the threads. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** Names the instance in its group. It is kept with the state, and so survives a restart. */
    public String processId() {
        return processId;
    }

    /** The prefix of the names of threads and clients. */
    public String clientId() {
        return clientId;
    }

    /** The registry of the engine's own metrics. */
    public Metrics metrics() {
        return metrics;
    }

    /** The admin client and its look-ups. */
    public Brokers brokers() {
        return brokers;
    }

    /** The task map of the last assignment. */
    public TaskMap taskMap() {
        return taskMap;
    }

    /** Publishes the task map of a new assignment. */
    public void setTaskMap(TaskMap value) {
        taskMap = value;
    }

    /** Where windowed keys go. Empty until the setting or the cluster has told. */
    public Optional<Placement> placement() {
        return Optional.ofNullable(placement);
    }

    /** Fixes where windowed keys go. */
    public void setPlacement(Placement value) {
        placement = value;
    }

    /** Whether new threads join a streams group and not a classic one. */
    public boolean streamsGroup() {
        return streamsGroup;
    }

    /** Chooses the group protocol of new threads. */
    public void setStreamsGroup(boolean value) {
        streamsGroup = value;
    }

    /** Whether the application has paused processing. */
    public boolean isPaused() {
        return paused;
    }

    /** Pauses or resumes processing. */
    public void setPaused(boolean value) {
        paused = value;
    }

    /** Ends all processing for good, because the global stores no longer follow their topics. */
    public void halt() {
        halted = true;
    }

    /** Whether tasks may process and punctuate. */
    public boolean mayProcess() {
        return !paused && !halted;
    }

    /** All sub-topologies, the global one included. */
    public Stream<Subtopology> parts() {
        return Stream.concat(plan.subtopologies().stream(), Stream.ofNullable(plan.global()));
    }

    /** Empty for a task that only another version of the application has. */
    public Optional<Subtopology> findPart(TaskId task) {
        return plan.subtopologies().stream()
                .filter(part -> part.id() == task.subtopology())
                .findFirst();
    }

    /** The sub-topology of a task of this topology. */
    public Subtopology part(TaskId task) {
        return findPart(task).orElseThrow();
    }

    /** The changelogs that a task writes, without input topics that serve as changelogs. */
    public List<TopicPartition> ownChangelogs(TaskId task) {
        return changelogs(task, true);
    }

    /** The inputs of a task that serve as changelogs. Their stores reach up to the committed offsets. */
    public List<TopicPartition> sourceChangelogs(TaskId task) {
        return changelogs(task, false);
    }

    private List<TopicPartition> changelogs(TaskId task, boolean written) {
        Subtopology part = part(task);
        return part.changelogs().entrySet().stream()
                .filter(entry -> part.logs(entry.getKey()) == written)
                .map(entry -> new TopicPartition(entry.getValue(), task.partition()))
                .toList();
    }

    /** The changelog topics that the application writes. */
    public SortedSet<String> changelogTopics() {
        return plan.subtopologies().stream()
                .flatMap(part -> ownChangelogs(new TaskId(part.id(), 0)).stream())
                .map(TopicPartition::topic)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        brokers.admin().close(Duration.ZERO);
        metrics.close();
    }
}
