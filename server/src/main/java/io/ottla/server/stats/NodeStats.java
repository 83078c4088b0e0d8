package io.ottla.server.stats;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.node.BrokerNode;
import io.ottla.actors.node.Disks;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.NodeCoordinators;
import io.ottla.parts.Trouble;
import io.ottla.protocol.Broker;
import io.ottla.protocol.metrics.ApiMetrics;
import io.ottla.protocol.metrics.LatencyHistogram;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.protocol.outbound.RemoteHighWatermarks;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.storage.disk.Fsyncs;
import io.ottla.tier.TierAdmin;
import io.ottla.web.metrics.BrokerStats;
import io.ottla.web.metrics.BrokerStats.Cluster;
import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.Groups;
import io.ottla.web.metrics.BrokerStats.Latency;
import io.ottla.web.metrics.BrokerStats.Network;
import io.ottla.web.metrics.BrokerStats.NodeState;
import io.ottla.web.metrics.BrokerStats.PartitionState;
import io.ottla.web.metrics.BrokerStats.Quorum;
import io.ottla.web.metrics.BrokerStats.ReplicaLog;
import io.ottla.web.metrics.BrokerStats.Replicas;
import io.ottla.web.metrics.BrokerStats.Requests;
import io.ottla.web.metrics.BrokerStats.Throttled;
import io.ottla.web.metrics.BrokerStats.TopicTraffic;
import io.ottla.web.metrics.BrokerStats.Traffic;
import io.ottla.web.metrics.RackStats;
import io.ottla.web.metrics.SeriesLimits;
import io.ottla.web.metrics.ShareStats;
import io.ottla.web.metrics.TierStats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;

/** Reads a node's counters and states for a scrape. Nothing is sampled between scrapes. */
public final class NodeStats implements BrokerStats {
    private static final List<Double> QUANTILES = List.of(0.5, 0.75, 0.95, 0.98, 0.99, 0.999);

    // Kafka's broker states.
    private static final int STARTING = 1;
    private static final int RECOVERY = 2;
    private static final int RUNNING = 3;
    private static final int PENDING_CONTROLLED_SHUTDOWN = 6;

    private final Broker broker;
    private final CompletableFuture<?> serving;
    private final RequestMetrics requests;
    private final ReplicaStats replicas;
    private final GroupStats groups;
    private final QuorumStats quorum;
    private final Warnings warnings;
    private final Supplier<Optional<TierAdmin>> tiers;

    /**
     * The figures of this broker and its Kafka port.
     *
     * @param sockets carries the connections over which other nodes are asked for their high watermarks
     */
    public NodeStats(
            ActorSystem<?> system,
            BrokerNode<NodeCoordinators> node,
            Sockets sockets,
            RequestMetrics requests,
            Supplier<Optional<TierAdmin>> tiers) {
        this.tiers = tiers;
        this.broker = Broker.of(node);
        this.serving = node.serving().toCompletableFuture();
        this.requests = requests;
        this.warnings = Warnings.of(system);
        this.replicas = new ReplicaStats(broker);
        this.quorum = new QuorumStats(broker, QuorumJournal.get(system.classicSystem()));
        // Lost connections are not reported: a scrape must not influence failure detection.
        OutboundContext links = new OutboundContext(
                system,
                broker.clusterId(),
                broker.nodeId(),
                broker.metadata(),
                broker.settings(),
                lost -> {},
                broker.partitions().moveRates(),
                Uptime::ms);
        this.groups = new GroupStats(broker, new HighWatermarks(broker, new RemoteHighWatermarks(links, sockets)));
    }

    /** How many series the node's settings allow. */
    public SeriesLimits limits() {
        var settings = broker.settings().get();
        return new SeriesLimits(
                settings.getInt("ottla.metrics.max.topics"),
                settings.getInt("ottla.metrics.max.partitions"),
                settings.getInt("ottla.metrics.max.group.offsets"));
    }

    @Override
    public NodeState node() {
        MetadataImage image = broker.metadata().image();
        Optional<String> address = image.liveBroker(broker.nodeId()).map(NodeStats::address);
        return new NodeState(broker.nodeId(), address, brokerState(image));
    }

    private static String address(BrokerImage self) {
        return Utils.formatAddress(self.host(), self.port());
    }

    private int brokerState(MetadataImage image) {
        BrokerImage self = image.node(broker.nodeId()).orElse(null);
        if (self == null) {
            return STARTING;
        }
        if (!serving.isDone()) {
            return RECOVERY;
        }
        return self.inControlledShutdown() ? PENDING_CONTROLLED_SHUTDOWN : RUNNING;
    }

    @Override
    public Optional<Quorum> quorum() {
        return quorum.read();
    }

    @Override
    public long uncleanElections() {
        return broker.metadata().changeCounts().uncleanElections();
    }

    @Override
    public Traffic traffic() {
        return traffic(requests.traffic().total());
    }

    @Override
    public Collection<TopicTraffic> topics() {
        return requests.traffic().byTopic().entrySet().stream()
                .map(topic -> new TopicTraffic(topic.getKey(), traffic(topic.getValue())))
                .toList();
    }

    @Override
    public Replicas replicas() {
        return replicas.replicas(requests.traffic().replicationBytesOut());
    }

    @Override
    public Optional<Cluster> cluster() {
        return ClusterStats.of(broker);
    }

    @Override
    public Collection<Requests> requests() {
        return requests.byRequestName().entrySet().stream()
                .map(api -> requests(api.getKey(), api.getValue()))
                .toList();
    }

    @Override
    public Map<String, Map<String, Long>> errors() {
        Map<String, Map<String, Long>> errors = new HashMap<>();
        requests.byRequestName().forEach((api, counted) -> errors.put(api, counted.errors()));
        return errors;
    }

    @Override
    public Network network() {
        Map<String, Integer> connections = new HashMap<>();
        for (var listener : broker.settings().get().listeners()) {
            connections.put(listener.name(), requests.openConnections(listener.name()));
        }
        return new Network(
                connections,
                requests.acceptedConnections(),
                requests.queuedRequests(),
                requests.authenticationTotals());
    }

    @Override
    public Collection<Throttled> throttled() {
        List<Throttled> all = new ArrayList<>();
        requests.quotas()
                .snapshot()
                .forEach((client, sum) -> all.add(new Throttled(
                        client.quota(), client.user(), client.clientId(), sum.count(), sum.totalMs() / 1e3)));
        return all;
    }

    @Override
    public Disks disks() {
        int failed = 0;
        Map<String, Volume> volumes = new HashMap<>();
        for (var directory : broker.logDirs().describe()) {
            if (directory.failed()) {
                failed++;
            } else if (directory.totalBytes() > 0 && directory.usableBytes() >= 0) {
                volumes.put(
                        directory.path(),
                        new Volume(directory.totalBytes(), directory.usableBytes(), totals(directory.fsyncs())));
            }
        }
        ProcessIo process = ProcessIo.read(ProcessIo.OF_THIS_PROCESS);
        return new Disks(failed, volumes, process.counter("read_bytes"), process.counter("write_bytes"));
    }

    private static Map<String, FsyncTotal> totals(Fsyncs fsyncs) {
        Map<String, FsyncTotal> totals = new HashMap<>();
        for (Fsyncs.Kind kind : Fsyncs.Kind.values()) {
            Fsyncs.Total total = fsyncs.total(kind);
            totals.put(kind.label(), new FsyncTotal(total.count(), total.nanos() / 1e9));
        }
        return totals;
    }

    @Override
    public Collection<ReplicaLog> logs() {
        return replicas.logs();
    }

    @Override
    public Collection<PartitionState> partitions() {
        return replicas.partitions();
    }

    @Override
    public Groups groups() {
        return groups.read();
    }

    @Override
    public Optional<GroupCounts> groupCounts() {
        return groups.counts();
    }

    @Override
    public Optional<TierStats> tier() {
        return tiers.get()
                .map(admin -> StoreStats.of(admin, broker.metadata().image().tiers()));
    }

    @Override
    public Optional<RackStats> racks() {
        TrafficMetrics traffic = requests.traffic();
        long toKnownRacks = traffic.racks().toKnownRacks();
        return broker.settings()
                .get()
                .findString("broker.rack")
                .flatMap(_ -> broker.partitions().relay())
                .map(Relay::figures)
                .map(relay -> new RackStats(
                        traffic.racks().byCause(),
                        Map.of(
                                "producers",
                                traffic.total().bytesIn(),
                                "consumers",
                                traffic.total().bytesOut() - toKnownRacks),
                        relay.requests(),
                        relay.fallbacks(),
                        relay.fallsBack()));
    }

    @Override
    public ShareStats shares() {
        return DeliveryStats.of(broker.shares());
    }

    @Override
    public Trouble trouble() {
        return WarningStats.trouble(broker, warnings.current());
    }

    private static Requests requests(String name, ApiMetrics counted) {
        LatencyHistogram time = counted.totalTime();
        long nowNanos = System.nanoTime();
        Map<Double, Double> quantiles = new TreeMap<>();
        for (double fraction : QUANTILES) {
            time.quantileMicros(fraction, nowNanos).ifPresent(micros -> quantiles.put(fraction, micros / 1e3));
        }
        Latency latency = new Latency(time.count(), time.totalNanos() / 1e6, quantiles);
        return new Requests(name, counted.requests(), counted.errors(), latency);
    }

    private static Traffic traffic(io.ottla.protocol.metrics.TopicTraffic counted) {
        return new Traffic(
                counted.messagesIn(),
                counted.bytesIn(),
                counted.bytesOut(),
                counted.bytesRejected(),
                counted.produceRequests(),
                counted.fetchRequests(),
                counted.failedProduceRequests(),
                counted.failedFetchRequests());
    }
}
