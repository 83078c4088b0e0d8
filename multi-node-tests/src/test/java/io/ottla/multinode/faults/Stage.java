package io.ottla.multinode.faults;

import io.ottla.multinode.connect.UnequalNodes;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import io.ottla.multinode.harness.S3Server;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.harness.StoreProxy;
import io.ottla.multinode.harness.TlsPorts;
import io.ottla.multinode.harness.Version;
import io.ottla.multinode.workload.BalancerLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.opentest4j.TestAbortedException;

/**
 * The cluster of a run, with its network and its disks. Without root the nodes share the loopback interface, and without a C
 * compiler they have plain disks. The acts that need either are then left out.
 */
final class Stage implements AutoCloseable {
    /** Three for nodes that move, and one for a node that is added. */
    private static final int VACANT_SITES = 4;

    private static final Map<String, String> BACKUP_KEY =
            Map.of("ottla.backup.key", "the key of the fault run's backup");
    private static final Map<String, String> BACKUP = Map.of(
            "ottla.backup.enable", "true",
            "ottla.backup.interval.ms", "5000",
            "ottla.tier.state.interval.ms", "5000");

    private final Path folder = Folders.fresh(Build.nodes(), "faults");
    private final List<Integer> nodes;
    private final Map<Act.Need, String> lacks = new EnumMap<>(Act.Need.class);
    private final Optional<NodeNetwork> network;
    private final Optional<List<FaultyDisk>> disks;
    private final List<Site> sites;
    private final Deque<Site> vacant;
    private Optional<S3Server> store = Optional.empty();
    private Optional<StoreProxy> proxy = Optional.empty();
    private String storeAddress = "";
    private Optional<UnequalNodes> unequal = Optional.empty();
    private boolean hasBackup;
    private Optional<ClusterOfProcesses> cluster = Optional.empty();
    private Optional<Security> secured = Optional.empty();
    private NodeSettings common = NodeSettings.named("node");
    private int slowdown = 1;

    /** Prepares for so many nodes. */
    Stage(int count) {
        nodes = IntStream.rangeClosed(1, count).boxed().toList();
        disks = ifPossible(Act.Need.DISKS, () -> FaultyDisk.create(count, folder));
        network = ifPossible(Act.Need.NETWORK, () -> NodeNetwork.create(count + VACANT_SITES));
        sites = IntStream.rangeClosed(1, count + VACANT_SITES)
                .mapToObj(host -> network.map(own -> Site.in(own, host)).orElseGet(Site::free))
                .toList();
        vacant = new ArrayDeque<>(sites.subList(count, sites.size()));
    }

    private <T> Optional<T> ifPossible(Act.Need need, Supplier<T> make) {
        try {
            return Optional.of(make.get());
        } catch (TestAbortedException missing) {
            lacks.put(need, missing.getMessage());
            return Optional.empty();
        }
    }

    /** Gives the nodes other roles and plugins, and starts a second cluster on the test's own host. */
    private void makeUnequal(Map<String, String> credentials) {
        NodeAddresses free = Site.free().addresses();
        String host = network.map(own -> own.host(NodeNetwork.TEST_HOST)).orElse("127.0.0.1");
        Place place = new Place(new NodeAddresses(free.kafka().replace("127.0.0.1", host), free.http()), List.of());
        Map<String, String> west = new HashMap<>(credentials);
        west.put("bootstrap.servers", bootstrap());
        unequal = Optional.of(new UnequalNodes(folder, place, west));
    }

    UnequalNodes unequalNodes() {
        return unequal.orElseThrow();
    }

    /** Starts the nodes with all that a plan needs. */
    void start(Plan plan) {
        slowdown = plan.eased() ? 2 * plan.chapters().get(0).loads().size() : 1;
        NodeSettings settings = NodeSettings.named("node")
                .with("log.dirs", "volume1/ottla,volume2/ottla")
                .with("offsets.topic.num.partitions", "6")
                .with("transaction.state.log.num.partitions", "6")
                .with("share.coordinator.state.topic.num.partitions", "6")
                // Leaderships return soon, so that they have the chance to flap.
                .with("leader.imbalance.check.interval.seconds", "3")
                // The hosts of the network are no loopback addresses, which would raise a warning.
                .with("ottla.insecure.accepted", "true")
                .with("log.initial.task.delay.ms", "0")
                .with("log.retention.check.interval.ms", "1000")
                .with("log.cleaner.backoff.ms", "1000")
                .with(plan.has(Loads.RELAYED) ? Map.of("ottla.replication.path", "store") : Map.of())
                .with(plan.has(Loads.BALANCER) ? BalancerLoad.SETTINGS : Map.of())
                .renamed(folder.getFileName() + "-node");
        if (plan.needsStore()) {
            store = ifPossible(
                    Act.Need.STORE, () -> startStore(plan.has(Act.LOSE_OBJECTS) || plan.has(Act.DAMAGE_OBJECTS)));
            settings = withStore(settings);
        }
        hasBackup = plan.hasBackup();
        if (hasBackup) {
            settings = settings.with(BACKUP).with(BACKUP_KEY);
        }
        if (plan.has(Act.UPGRADE)) {
            // The loads rely on the defaults, which this release and its level lack.
            settings = settings.running(Version.lastRelease())
                    .with("default.replication.factor", "3")
                    .with("min.insync.replicas", "2");
            lacks.put(Act.Need.RAISED_LEVEL, "the level is not raised yet");
        }
        if (Loads.ON_UNEQUAL_NODES.stream().anyMatch(plan::has)) {
            lacks.put(Act.Need.EQUAL_NODES, "no node can run all loads alone");
        }
        Security security = new Security(folder, sites);
        if (plan.mixed() || !has(Act.Need.EQUAL_NODES)) {
            makeUnequal(plan.secured() ? security.ofWorker() : Map.of());
        }
        secured = Optional.of(security).filter(any -> plan.secured());
        common = plan.secured() ? security.secure(settings) : settings;
        cluster = Optional.of(ClusterOfProcesses.start(sites.subList(0, nodes.size()), common, this::settingsOf));
        secured.ifPresent(own -> own.admitClients(cluster()));
    }

    /** What another cluster needs to read this one's objects. The backup's key encrypts tiered topics too. */
    NodeSettings withAccessToObjects(NodeSettings settings) {
        return withStore(settings).with(hasBackup ? BACKUP_KEY : Map.of());
    }

    boolean isSecured() {
        return secured.isPresent();
    }

    /** Kills all nodes, and starts so many empty ones at their sites. The super user then runs the restore on those. */
    void loseCluster(int count, Runnable restore) {
        ClusterOfProcesses lost = cluster();
        lost.nodes().forEach(OttlaProcess::kill9);
        cluster = Optional.of(ClusterOfProcesses.start(
                nodes.stream().limit(count).map(lost::site).toList(),
                common.renamed(folder.getFileName() + "-restored"),
                (node, same) -> unequal.map(own -> own.withoutFlow(node, same)).orElse(same)));
        secured.ifPresent(Security::actAsAdmin);
        restore.run();
        secured.ifPresent(own -> own.actAsWorker(cluster()));
        lost.closeAndForget();
    }

    private NodeSettings settingsOf(int node, NodeSettings same) {
        return forBuild(node, (disks.isPresent() ? disk(node).under(same) : same).with("broker.rack", rack(node)));
    }

    private NodeSettings forBuild(int node, NodeSettings same) {
        NodeSettings own = same.version() == Version.TODAY ? same.with("ottla.log.check.interval.ms", "20000") : same;
        return unequal.map(nodes -> nodes.of(node, own)).orElse(own);
    }

    /** A node's settings for this build. */
    NodeSettings upgraded(int node, NodeSettings same) {
        return forBuild(node, same.running(Version.TODAY));
    }

    /** Gives a node this build for its next starts. */
    void install(int node) {
        cluster().node(node).reconfigure(upgraded(node, cluster().node(node).settings()));
    }

    void levelIsRaised() {
        lacks.remove(Act.Need.RAISED_LEVEL);
    }

    private S3Server startStore(boolean behindProxy) {
        storeAddress = network.map(own -> own.host(NodeNetwork.TEST_HOST) + ":" + NodeNetwork.STORE_PORT)
                .orElseGet(() -> FreePorts.addresses(1).get(0));
        try {
            String address = behindProxy ? FreePorts.addresses(1).get(0) : storeAddress;
            S3Server server = new S3Server(S3Server.Program.MINIO, folder.resolve("minio"), address);
            proxy = behindProxy ? Optional.of(new StoreProxy(storeAddress, address)) : Optional.empty();
            return server;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private NodeSettings withStore(NodeSettings settings) {
        NodeSettings tiered = settings.with("remote.log.storage.system.enable", "true");
        for (Map.Entry<String, String> setting : store.map(S3Server::settings)
                .orElse(Map.of("ottla.tier.url", folder.resolve("store").toUri().toString()))
                .entrySet()) {
            tiered = tiered.with(setting.getKey(), setting.getValue());
        }
        return proxy.isPresent() ? tiered.with("ottla.tier.s3.endpoint", "http://" + storeAddress) : tiered;
    }

    /** By how much each load of an eased run slows down, so that all of them leave the nodes time to start. */
    int slowdown() {
        return slowdown;
    }

    /** See {@link Plan#eased}. */
    boolean isEased() {
        return slowdown > 1;
    }

    S3Server store() {
        return store.orElseThrow();
    }

    StoreProxy proxy() {
        return proxy.orElseThrow();
    }

    /** One of three. */
    static String rack(int node) {
        return "rack-" + node % 3;
    }

    boolean has(Act.Need need) {
        return whyLacking(need).isEmpty();
    }

    boolean hasBackup() {
        return hasBackup;
    }

    Optional<String> whyLacking(Act.Need need) {
        return Optional.ofNullable(lacks.get(need));
    }

    ClusterOfProcesses cluster() {
        return cluster.orElseThrow();
    }

    /** The node ids. */
    List<Integer> nodes() {
        return nodes;
    }

    NodeNetwork network() {
        return network.orElseThrow();
    }

    FaultyDisk disk(int node) {
        return disks.orElseThrow().get(node - 1);
    }

    /** The sites without a node, the one that has been vacant longest first. */
    Deque<Site> vacant() {
        return vacant;
    }

    /** For clients that outlive a round: every address that a node may move to. */
    String bootstrap() {
        return sites.stream().map(site -> site.addresses().kafka()).collect(Collectors.joining(","));
    }

    /** Writes thread dumps beside the nodes' logs, and returns their folders. */
    List<String> keepEvidence() {
        return cluster.map(ClusterOfProcesses::keepEvidence).orElse(List.of());
    }

    /** Ends the nodes and deletes all folders: for a run that passed. */
    void forget() {
        cluster.ifPresent(ClusterOfProcesses::closeAndForget);
        store.ifPresent(S3Server::close);
        Folders.delete(folder);
    }

    @Override
    public void close() {
        cluster.ifPresent(ClusterOfProcesses::close);
        store.ifPresent(S3Server::close);
        proxy.ifPresent(StoreProxy::close);
        unequal.ifPresent(UnequalNodes::close);
        sites.forEach(site -> TlsPorts.use(site, Map.of()));
        network.ifPresent(NodeNetwork::close);
    }
}
