package io.ottla.server.parts;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.HttpsConnectionContext;
import io.ottla.actors.access.Caller;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.metadata.ClusterMark;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.metadata.Stops;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.time.Uptime;
import io.ottla.clients.ClientSettings;
import io.ottla.clients.ClusterClients;
import io.ottla.keys.Identity;
import io.ottla.limits.fairness.ByteMeters;
import io.ottla.limits.level.Capability;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.NodeMirrors;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SchemaIdGaps;
import io.ottla.parts.SettingGroup;
import io.ottla.parts.worker.Worker;
import io.ottla.parts.worker.WorkerProcess;
import io.ottla.protocol.Broker;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.server.lifecycle.NodeResources;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.listeners.AdvertisedAddresses;
import io.ottla.server.listeners.AuthoritiesFile;
import io.ottla.server.listeners.InternalClients;
import io.ottla.server.listeners.UserConnection;
import io.ottla.server.options.PartSettings;
import io.ottla.server.security.HttpUsers;
import io.ottla.tier.format.Keyring;
import io.ottla.tier.work.BackupSettings;
import io.ottla.web.access.Tls;
import io.ottla.web.endpoint.CallObserver;
import io.ottla.web.endpoint.EndpointTimings;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PeerNodes;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;

/** Starts the parts of one incarnation of a node, and owns what they are given. Thread-safe. */
public final class NodeParts {
    private final ActorSystem<?> system;
    private final Broker broker;
    private final BrokerSettings settings;
    private final PeerNodes peers;
    private final ClusterFacts facts;
    private final Optional<Tls> tls;
    private final PortSecurity security;
    private final NodeResources resources;

    /** What parts share. It closes after all of them, because they still use it while they stop. */
    private final NodeResources common;

    private final Path dataDirectory;
    private final ByteMeters meters;
    private final BooleanSupplier isStarting;
    private final List<MultiCollector> exported = new CopyOnWriteArrayList<>();
    private final EndpointTimings timings = new EndpointTimings();
    private final Map<String, ClusterClients> clientsByPart = new ConcurrentHashMap<>();
    private final Map<String, AuthoritiesFile> authorities = new ConcurrentHashMap<>();
    private final Map<Class<?>, AutoCloseable> services = new HashMap<>();

    public NodeParts(
            ActorSystem<?> system,
            Broker broker,
            ClusterFacts facts,
            PeerNodes peers,
            Optional<Tls> tls,
            PortSecurity security,
            NodeResources resources,
            Path dataDirectory,
            ByteMeters meters,
            BooleanSupplier isStarting) {
        this.isStarting = isStarting;
        this.meters = meters;
        this.dataDirectory = dataDirectory;
        this.system = system;
        this.broker = broker;
        this.settings = broker.settings().get();
        this.peers = peers;
        this.facts = facts;
        this.tls = tls;
        this.security = security;
        this.resources = resources;
        this.common = resources.add(new NodeResources());
    }

    /** Refuses settings with which no part could create a Kafka client. */
    public static void checkClients(BrokerSettings settings) {
        try {
            ClientSettings.check(PartSettings.CLIENTS.read(settings.given()));
        } catch (IllegalArgumentException e) {
            throw StartFailure.usage(PartSettings.CLIENTS.prefix() + e.getMessage());
        }
        UserConnection.check(settings);
    }

    /** Starts a part whose clients reach the node's cluster as the node, unless the settings name another cluster. */
    public Part.Running start(Part part, InternalClients internal, AdvertisedAddresses advertised) {
        Context context = newContext(part.name(), internal, advertised);
        clientsByPart.put(part.name(), context.clients());
        Part.Running running = part.start(context);
        resources.add(running.stop());
        return running;
    }

    /** What a part gets, for a service of the node that has neither routes nor health. */
    public PartContext context(String name, InternalClients internal, AdvertisedAddresses advertised) {
        return newContext(name, internal, advertised);
    }

    /** A context whose clients reach this node's cluster, also if those of the parts reach another. */
    public PartContext ownContext(String name, InternalClients internal, AdvertisedAddresses advertised) {
        boolean partsAreElsewhere = PartSettings.CLIENTS.read(settings.given()).getString("bootstrap.servers") != null;
        return newContext(
                name, internal, advertised, PartSettings.CLIENTS.read(partsAreElsewhere ? Map.of() : settings.given()));
    }

    private Context newContext(String name, InternalClients internal, AdvertisedAddresses advertised) {
        return newContext(name, internal, advertised, PartSettings.CLIENTS.read(settings.given()));
    }

    private Context newContext(
            String name, InternalClients internal, AdvertisedAddresses advertised, AbstractConfig given) {
        boolean ownCluster = given.getString("bootstrap.servers") == null;
        ClusterClients plain = internal.needsTickets() && ownCluster
                ? new ClusterClients(
                        internal.bootstrap().toString(),
                        internal.asNode(),
                        Optional.of(caller -> login(internal, Identity.parse(caller))))
                : ClientSettings.clients(given, internal.bootstrap().toString());
        ClusterClients clients = ownCluster
                ? plain.vouchingBy(caller -> internal.voucher(HttpUsers.principal(Identity.parse(caller))))
                : plain;
        common.add(clients);
        return new Context(name, clients, advertised);
    }

    /** Callers of the HTTP port are always users, so none of them can be the workers' principal. */
    private static Map<String, String> login(InternalClients internal, Identity caller) {
        boolean isWorker = caller.principal().equals(Caller.CONNECT_WORKER.toString());
        return internal.as(isWorker ? Caller.CONNECT_WORKER : HttpUsers.principal(caller), caller.groups());
    }

    /** The node's one instance of a service. The first caller creates it. */
    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> create) {
        synchronized (services) {
            AutoCloseable service = services.get(type);
            if (service == null) {
                service = create.get();
                services.put(type, service);
                common.add(service);
            }
            return type.cast(service);
        }
    }

    /** Adds metrics of the node itself. */
    public void export(MultiCollector metrics) {
        exported.add(metrics);
    }

    /** The timings of the parts' endpoints, and the number of their Kafka clients. */
    public MultiCollector[] metrics() {
        MultiCollector clients = () -> {
            GaugeSnapshot.Builder open = GaugeSnapshot.builder()
                    .name("ottla_part_kafka_clients")
                    .help("Open Kafka clients of each part of the node");
            clientsByPart.forEach((part, own) -> open.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                    .labels(Labels.of("part", part))
                    .value(own.openClients())
                    .build()));
            return MetricSnapshots.of(open.build());
        };
        return Stream.concat(Stream.<MultiCollector>of(timings, clients), exported.stream())
                .toArray(MultiCollector[]::new);
    }

    private Optional<Path> authoritiesOf(String listener) {
        Supplier<List<X509Certificate>> trusted = () -> security.tls(listener)
                .map(running -> AuthoritiesFile.forClientsOf(running.certificates()))
                .orElse(List.of());
        if (trusted.get().isEmpty()) {
            return Optional.empty();
        }
        Path file = dataDirectory.resolve("authorities-" + listener + ".pem");
        return Optional.of(authorities
                .computeIfAbsent(listener, name -> new AuthoritiesFile(file, trusted).follow(system))
                .path());
    }

    private final class Context implements PartContext {
        private final AwaitedRestore restore = new AwaitedRestore(Uptime.ms());

        private final String part;
        private final ClusterClients clients;
        private final AdvertisedAddresses advertised;

        Context(String part, ClusterClients clients, AdvertisedAddresses advertised) {
            this.advertised = advertised;
            this.part = part;
            this.clients = clients;
        }

        @Override
        public ActorSystem<?> system() {
            return system;
        }

        @Override
        public Map<String, String> configProviders() {
            Map<String, String> providers = new HashMap<>(settings.given());
            providers.keySet().removeIf(name -> !name.startsWith("config.providers"));
            return providers;
        }

        @Override
        public AbstractConfig settings(SettingGroup group) {
            return group.read(settings.given());
        }

        @Override
        public ClusterClients clients() {
            return clients;
        }

        @Override
        public Map<String, Object> userConnection(boolean withPassword) {
            return (clients.actsForUsers() || UserConnection.isSecured(settings))
                    ? UserConnection.of(settings, advertised, withPassword, NodeParts.this::authoritiesOf)
                    : clients.connection();
        }

        @Override
        public boolean isStarting() {
            return isStarting.getAsBoolean();
        }

        @Override
        public ByteMeters meters() {
            return meters;
        }

        @Override
        public CallObserver observer() {
            return timings;
        }

        @Override
        public boolean allows(Capability capability) {
            return broker.metadata().image().allows(capability);
        }

        @Override
        public Optional<String> awaitedRestore() {
            return restore.obstacle(broker.metadata().image(), broker.settings().get(), isStarting(), Uptime.ms());
        }

        @Override
        public Optional<NodeKey> backupKey() {
            Keyring keys = BackupSettings.of(broker.settings().get()).keys();
            return keys.current()
                    .map(key -> NodeKey.of(key.ofSeals())
                            .alsoAccepting(keys.former().stream()
                                    .map(former -> NodeKey.of(former.ofSeals()))
                                    .toList()));
        }

        @Override
        public SchemaIdGaps skippedSchemaIds() {
            MetadataImage image = broker.metadata().image();
            Stops stops = Stops.of(image);
            return new SchemaIdGaps(Recoveries.skippedSchemaIds(image), stops.longSeconds(), stops.lastLongEnd());
        }

        @Override
        public boolean hasRole(String role) {
            return settings.findList(PartSettings.ROLES)
                    .map(roles -> roles.contains(role))
                    .orElse(true);
        }

        @Override
        public Path dataDirectory() {
            return dataDirectory;
        }

        @Override
        public NodeMirrors mirrors() {
            return new BrokerMirrors(broker);
        }

        @Override
        public Optional<Uuid> topicId(String name) {
            return broker.metadata().image().topics().topic(name).map(TopicImage::id);
        }

        @Override
        public void keepReplicas(String topic, int replicas) {
            partTopics().keep(topic, replicas);
        }

        @Override
        public void keepDurable(String topic) {
            partTopics().keepDurable(topic);
        }

        @Override
        public boolean hasUser(String name) {
            return broker.metadata().image().security().users().containsKey(name);
        }

        @Override
        public boolean isSigned(String topic) {
            return ClusterMark.signed(topic).isIn(broker.metadata().image());
        }

        @Override
        public void markSigned(String topic) {
            var _ = broker.controller()
                    .alterConfigs(
                            List.of(new ConfigChange(
                                    NodeSecret.PLACE, ClusterMark.signed(topic).change())),
                            false,
                            Duration.ofSeconds(2));
        }

        private PartTopics partTopics() {
            return shared(PartTopics.class, () -> new PartTopics(system, broker));
        }

        @Override
        public void export(MultiCollector metrics) {
            exported.add(metrics);
        }

        @Override
        public List<Integer> liveNodes() {
            var image = broker.metadata().image();
            return image.nodes().keySet().stream()
                    .filter(id -> image.liveNode(id).isPresent())
                    .toList();
        }

        @Override
        public String clusterId() {
            return broker.clusterId();
        }

        @Override
        public ClusterFacts facts() {
            return facts;
        }

        @Override
        public PeerNodes peers() {
            return peers;
        }

        @Override
        public Optional<HttpsConnectionContext> peerTls() {
            return tls.map(Tls::client);
        }

        @Override
        public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> create) {
            return NodeParts.this.shared(type, create);
        }

        @Override
        public WorkerProcess worker(Class<? extends Worker> worker, Map<String, String> workerSettings) {
            WorkerProcess process = new WorkerProcess(
                    part + "-worker", worker, settings(PartSettings.NODE).getInt("worker.heap.mb"), workerSettings);
            resources.add(process);
            return process;
        }
    }
}
