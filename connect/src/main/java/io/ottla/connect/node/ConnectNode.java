package io.ottla.connect.node;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.ipc.Beans;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.NodeName;
import io.ottla.connect.state.Standby;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Pipe;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.NodeKey;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/** Connect on one node. Until it is used, it has no thread, client, topic or process. Thread-safe. */
public final class ConnectNode implements AutoCloseable {
    private static final long RETRY_MS = 1_000;
    private static final long ACTIVATION_WAIT_SECONDS = 30;

    /** The nodes' authorizers let it read and write the default offsets topic, and nothing else. */
    private static final String OFFSETS_PRINCIPAL = "Connect:offsets";

    private final ConnectSettings settings;
    private final Host host;
    private final NamedCluster cluster;
    private final ConnectorOwners owners;
    private final Signing signing;
    private final StoreClients storeClients;
    private final LogLevels levels = new LogLevels();
    private final InstalledPlugins plugins;
    private final String incarnation = Uuid.randomUuid().toString();
    private final Periodic jobs = new Periodic();
    private final CountDownLatch activated = new CountDownLatch(1);

    /** The ids of the internal topics, as first seen since the activation began. */
    private final Map<String, Uuid> topicIds = new ConcurrentHashMap<>();

    private volatile @Nullable Workers workers;
    private volatile @Nullable Coordinator coordinator;
    private volatile String obstacle = "it is reading its internal topics";
    private boolean identifying;
    private volatile boolean activating;
    private @Nullable ClusterClients clients;
    private boolean closed;

    /**
     * What Connect needs from its node.
     *
     * @param url the advertised URL of the HTTP port, which other nodes may have too; may block
     * @param hasRegistry whether that port serves the schema registry
     * @param topicId looks a topic up in the node's own metadata, without a request
     * @param standby tells what links have to do with these topics, of which the first is the placement topic
     * @param clients the node's clients, which give the logins of connectors' owners
     * @param key the cluster's key
     * @param cutOff whether a broker goes on leading that this node cannot reach
     * @param hasUser whether the cluster has a SCRAM user of this name
     */
    public record Host(
            String clusterId,
            int nodeId,
            Supplier<String> url,
            boolean hasRegistry,
            Function<String, Optional<Uuid>> topicId,
            Function<List<String>, Standby> standby,
            ClusterClients clients,
            Supplier<NodeKey> key,
            Optional<NodeKey> backupKey,
            BooleanSupplier cutOff,
            Predicate<String> hasUser,
            SignedTopics signedTopics) {}

    /** What the cluster's metadata says of config topics. No method blocks. */
    public interface SignedTopics {
        /** Whether every node checks signatures, and this node's metadata is current. */
        boolean maySign();

        /** Whether the connectors of this topic must have signatures. */
        boolean isSigned(String topic);

        /** Makes it so. The request may be lost. */
        void markSigned(String topic);
    }

    /** Creates an inactive Connect. */
    public ConnectNode(ConnectSettings settings, Host host) {
        this.settings = settings;
        this.host = host;
        cluster = new NamedCluster(settings.namesCluster(), host.clusterId());
        storeClients = new StoreClients(settings, this::resolveInWorker);
        owners = new ConnectorOwners(settings, host.clients(), host.key(), host.backupKey());
        ConfigSignatures signatures = new ConfigSignatures(owners, host.key(), host.hasUser());
        signing = new Signing(
                signatures, new Admission(signatures), host.signedTopics(), settings.configTopic(), cluster::isForeign);
        plugins = new InstalledPlugins(settings.pluginPath());
    }

    /** Activates Connect if the cluster uses it. Any client can create its topics, so this node must be set up too. */
    public void activateIfUsed() {
        if (!cluster.isKnown()) {
            beginIdentification();
        } else if (!activating
                && isUsed()
                && !standby().mirrored()
                && settings.isSetUp()
                && missingAfterFailover().isEmpty()) {
            beginActivation();
        }
    }

    /** A drill ends with the deletion of the topics, one after the other. None may be created again meanwhile. */
    private List<String> missingAfterFailover() {
        return standby().failedOver()
                ? topics().stream().filter(topic -> !has(topic)).toList()
                : List.of();
    }

    /** Whether its topics have become mirrors or were deleted since it has read them. It must then be closed. */
    public boolean isOutdated() {
        Standby now = standby();
        return activating && (now.mirrored() || now.deleted());
    }

    private Standby standby() {
        if (cluster.isForeign()) {
            return Standby.NONE;
        }
        // A deletion ends a failover's marks, so it is looked for after them.
        Standby linked = host.standby().apply(topics());
        return activating && topics().stream().filter(this::wasDeleted).count() > 0 ? Standby.DELETED : linked;
    }

    private boolean wasDeleted(String topic) {
        Uuid now = host.topicId().apply(topic).orElse(null);
        return !Objects.equals(topicIds.computeIfAbsent(topic, first -> now), now);
    }

    private List<String> topics() {
        return Stream.of("placement", "config", "offset", "status")
                .map(settings::topic)
                .toList();
    }

    private boolean has(String topic) {
        return host.topicId().apply(topic).isPresent();
    }

    private boolean isUsed() {
        return settings.isExternal() || has(settings.topic("placement"));
    }

    /** The coordinator, unless the cluster has never had a connector. Blocks during activation. */
    public Optional<Coordinator> ifUsed() {
        return (activating || isUsed()) ? Optional.of(activate()) : Optional.empty();
    }

    /** The coordinator. Creates the internal topics if necessary. Blocks, and throws a 503 with the cause of a failure. */
    public Coordinator activate() {
        if (!activating && !settings.isSetUp()) {
            throw HttpError.of(
                    503,
                    "Connect is not set up on this node; install the plugins in "
                            + settings.pluginPath().get(0) + ", or set ottla.connect.plugin.path");
        }
        beginIdentification();
        await(cluster.known());
        if (standby().mirrored()) {
            throw HttpError.of(503, Standby.MIRRORED);
        }
        beginActivation();
        await(activated);
        return Objects.requireNonNull(coordinator);
    }

    private void await(CountDownLatch step) {
        try {
            if (!step.await(ACTIVATION_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw HttpError.of(503, "Connect has not started: " + obstacle);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Signs all connectors with the cluster's current key. Blocks, and throws as {@link #activate} does. */
    public void signAgain() {
        boolean elsewhere = cluster.isKnown() && cluster.isForeign();
        if (!elsewhere
                && settings.isSetUp()
                && (activating || isUsed())
                && !standby().mirrored()) {
            signing.signAll(activate().internalTopics(), false);
        }
    }

    /** The configuration to store for a caller, with its owner and its signature. */
    public Map<String, String> submitted(
            Rights caller, Optional<String> owner, String name, Map<String, String> config) {
        Map<String, String> owned = owners.ownedBy(caller, owner, name, config);
        return cluster.isForeign()
                ? owned
                : signing.signatures().submitted(owner.orElse(caller.principal()), name, owned);
    }

    /** Why Connect cannot run connectors at present. Does not block. */
    public Optional<String> obstacle() {
        Coordinator active = coordinator;
        if (active == null) {
            if (activating || !cluster.isKnown()) {
                return Optional.of(obstacle);
            }
            List<String> missing = isUsed() && settings.isSetUp() ? missingAfterFailover() : List.of();
            return missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of("its topics " + missing + " are missing since a failover; to end a drill, delete"
                            + " the others too, and to run the connectors, run 'ottla connect start'");
        }
        return active.internalTopics().hasKafkaWorkers()
                ? Optional.of("Kafka Connect workers of group " + settings.group() + " are running")
                : active.suspension();
    }

    /** Whether the nodes differ in exactly-once support or in their default converters. */
    public boolean hasUnequalSettings() {
        Coordinator active = coordinator;
        return active != null && active.internalTopics().placement().hasUnequalSettings();
    }

    /** The worker processes. */
    public synchronized Workers workers() {
        requireOpen();
        Workers existing = workers;
        if (existing == null) {
            Message.Start start = settings.start(workerDefaults());
            existing = new Workers(
                    shared -> new WorkerJvm(
                            shared ? settings.jvmOptions() : settings.isolatedJvmOptions(), start, this::receive),
                    levels,
                    owners,
                    signing.admission(),
                    settings.isExactlyOnce());
            workers = existing;
            jobs.every(RETRY_MS, "supervision", existing::supervise);
        }
        return existing;
    }

    private Map<String, String> resolveInWorker(Map<String, String> properties) {
        Map<String, String> resolved = new HashMap<>();
        workers()
                .invoke(Message.Operation.RESOLVE, "", properties, "")
                .properties()
                .forEach(property ->
                        resolved.put(property.getKey(), property.getValue().asText()));
        return resolved;
    }

    private Map<String, String> workerDefaults() {
        Map<String, String> defaults = new HashMap<>();
        if (host.hasRegistry()) {
            defaults.put("schema.registry.url", host.url().get());
        }
        if (host.clients().actsForUsers() && settings.needsOffsetsTicket()) {
            host.clients()
                    .as(OFFSETS_PRINCIPAL)
                    .connection()
                    .forEach((name, value) -> defaults.put(HostSettings.OFFSETS_LOGIN + name, value.toString()));
        }
        return defaults;
    }

    /** The latest reports of the units on this node. */
    public Collection<Message.Report> reports() {
        Workers existing = workers;
        return existing == null ? List.of() : existing.reports().values();
    }

    /** The statuses of this node's units, and of those on which no node reports. */
    public Map<Unit, StatusState.Stored> judged() {
        Coordinator active = coordinator;
        return active == null ? Map.of() : active.internalTopics().board().judged();
    }

    /** What the plugins in this node's workers publish over JMX. */
    public List<Beans.Value> beans() {
        Workers existing = workers;
        return existing == null ? List.of() : existing.beans();
    }

    /** The metrics that belong to no unit. */
    public Map<String, Double> workerMetrics() {
        Workers existing = workers;
        return existing == null ? Map.of() : existing.counters().values();
    }

    /** The id of the cluster that holds Connect's topics. It is unknown until a cluster that the settings name has answered. */
    public Optional<String> clusterId() {
        return cluster.id();
    }

    /** The settings. */
    public ConnectSettings settings() {
        return settings;
    }

    /** Records who owns a connector. */
    public ConnectorOwners owners() {
        return owners;
    }

    /** The plugins of this node. */
    public InstalledPlugins plugins() {
        return plugins;
    }

    /** The log levels of the worker processes. */
    public LogLevels logLevels() {
        return levels;
    }

    /** Stops all units and releases them. Call it while the broker still runs, so that tasks can commit. Blocks. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            jobs.close();
            Optional.ofNullable(coordinator).ifPresent(Coordinator::awaitLease);
            Optional.ofNullable(workers).ifPresent(running -> running.stop().join());
            Optional.ofNullable(coordinator).ifPresent(Coordinator::stop);
            Optional.ofNullable(clients).ifPresent(ClusterClients::close);
            storeClients.close();
        }
    }

    private synchronized void beginIdentification() {
        if (!identifying && !cluster.isKnown()) {
            identifying = true;
            jobs.untilSuccess(RETRY_MS, "identification", () -> noteObstacle(() -> cluster.ask(storeClients::open)));
        }
    }

    private void noteObstacle(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            obstacle = String.valueOf(e.getMessage());
            throw e;
        }
    }

    private synchronized void beginActivation() {
        if (!activating) {
            activating = true;
            jobs.untilSuccess(RETRY_MS, "activation", () -> noteObstacle(this::tryActivation));
        }
    }

    private void tryActivation() {
        ClusterClients attempt = storeClients.open();
        try {
            InternalTopics internalTopics = new InternalTopics(settings, attempt, name());
            internalTopics.load(attempt, levels);
            signing.checkIfSigned(internalTopics);
            join(internalTopics, attempt);
        } catch (RuntimeException e) {
            attempt.close();
            throw e;
        }
    }

    private String name() {
        return NodeName.of(
                host.clusterId(),
                host.nodeId(),
                incarnation,
                URI.create(host.url().get()).getAuthority());
    }

    private synchronized void join(InternalTopics internalTopics, ClusterClients opened) {
        Abilities abilities = new Abilities(
                plugins, new HostSettings(settings.start(workerDefaults()).properties()), host.cutOff());
        Coordinator joined =
                new Coordinator(settings, name(), internalTopics, workers(), abilities, this::standby, signing);
        clients = opened;
        coordinator = joined;
        joined.start();
        activated.countDown();
    }

    private void requireOpen() {
        if (closed) {
            throw HttpError.of(503, "This node is stopping; use another node");
        }
    }

    private void receive(Message message, Pipe worker) {
        Optional.ofNullable(coordinator).ifPresent(active -> active.receive(message, worker));
    }
}
