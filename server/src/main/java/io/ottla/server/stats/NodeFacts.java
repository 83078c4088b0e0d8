package io.ottla.server.stats;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.journal.QuorumJournal;
import io.ottla.actors.journal.state.QuorumDescription;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.parts.ClusterFacts;
import io.ottla.protocol.Broker;
import io.ottla.server.Node;
import io.ottla.storage.disk.Disk;
import io.ottla.web.metrics.BrokerStats;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/** Shows parts the node's metadata and counters. */
public final class NodeFacts implements ClusterFacts {
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(3);

    private final QuorumJournal journal;
    private final Broker broker;
    private final BrokerStats stats;
    private final ClientLoads clients;
    private final Supplier<List<Integer>> lostLeaders;
    private final Map<Integer, Long> fencedAtMs = new ConcurrentHashMap<>();

    /** Weak, so that the list takes no memory when nobody asks. */
    private volatile WeakReference<TopicList> cached = new WeakReference<>(null);

    private record TopicList(long sequenceNr, int defaultMinInSync, List<Topic> topics) {}

    /** Starts to note when brokers are fenced, because the metadata holds no times. */
    public NodeFacts(
            ActorSystem<?> system,
            Broker broker,
            BrokerStats stats,
            Supplier<List<Integer>> lostLeaders,
            ClientLoads clients) {
        this.clients = clients;
        this.lostLeaders = lostLeaders;
        this.journal = QuorumJournal.get(system.classicSystem());
        this.broker = broker;
        this.stats = stats;
        noteFences();
    }

    private void noteFences() {
        MetadataImage image = broker.metadata().image();
        List<Integer> fenced = image.nodes().values().stream()
                .filter(BrokerImage::fenced)
                .map(BrokerImage::id)
                .toList();
        fencedAtMs.keySet().retainAll(fenced);
        fenced.forEach(id -> fencedAtMs.putIfAbsent(id, System.currentTimeMillis()));
        broker.metadata().reached(image.sequenceNr() + 1, true).thenRun(this::noteFences);
    }

    @Override
    public Label label() {
        BrokerSettings settings = broker.settings().get();
        return new Label(
                settings.findString("ottla.cluster.name")
                        .filter(name -> !name.isBlank())
                        .orElse(null),
                settings.getString("ottla.cluster.colour"));
    }

    @Override
    public List<Node> nodes() {
        MetadataImage image = broker.metadata().image();
        return image.nodes().values().stream()
                .map(one -> new Node(
                        one.id(),
                        Utils.formatAddress(one.host(), one.port()),
                        one.id() == image.controllerId(),
                        fencedAtMs.get(one.id()),
                        image.brokers().containsKey(one.id())))
                .sorted(Comparator.comparingInt(Node::id))
                .toList();
    }

    @Override
    public List<Voter> voters() {
        Optional<QuorumDescription> quorum =
                Deadline.after(QUORUM_TIMEOUT).await(journal.describe().toCompletableFuture());
        return quorum.stream()
                .flatMap(found -> found.voters().stream())
                .map(copy -> new Voter(copy.nodeId(), copy.logEnd().isPresent()))
                .toList();
    }

    @Override
    public List<Topic> topics() {
        MetadataImage image = broker.metadata().image();
        int minInSync = broker.settings().get().minInSyncReplicas();
        TopicList list = cached.get();
        if (list == null || list.sequenceNr() != image.sequenceNr() || list.defaultMinInSync() != minInSync) {
            list = new TopicList(
                    image.sequenceNr(),
                    minInSync,
                    image.topics().all().stream().map(this::describe).toList());
            cached = new WeakReference<>(list);
        }
        return list.topics();
    }

    @Override
    public Optional<Topic> topic(String name) {
        return broker.metadata().image().topics().topic(name).map(this::describe);
    }

    @Override
    public String cleanupPolicy(String topic) {
        String own =
                broker.metadata().image().config(ConfigResource.topic(topic)).get("cleanup.policy");
        return own != null ? own : String.join(",", broker.settings().get().getList("log.cleanup.policy"));
    }

    @Override
    public String topicId(String topic) {
        return broker.metadata()
                .image()
                .topics()
                .topic(topic)
                .map(found -> found.id().toString())
                .orElse("");
    }

    private Topic describe(TopicImage topic) {
        MetadataImage image = broker.metadata().image();
        int minInSync = TopicSettings.minInSyncReplicas(
                image.config(ConfigResource.topic(topic.name())),
                broker.settings().get(),
                image);
        return new Topic(
                topic.name(),
                topic.partitions().stream()
                        .map(one -> new Partition(
                                one.partition(),
                                one.leader(),
                                settledReplicas(one),
                                one.isr(),
                                one.minInSync(minInSync)))
                        .toList());
    }

    private static List<Integer> settledReplicas(PartitionImage partition) {
        return partition.replicas().stream()
                .filter(id -> !partition.addingReplicas().contains(id))
                .toList();
    }

    @Override
    public List<Integer> lostLeaders() {
        return lostLeaders.get();
    }

    @Override
    public List<Disk> disks() {
        return broker.logDirs().describe().stream()
                .map(one -> new Disk(one.path(), one.failed(), one.totalBytes(), one.usableBytes()))
                .toList();
    }

    @Override
    public List<OpenTransaction> openTransactions() {
        List<OpenTransaction> open = new ArrayList<>();
        for (PartitionHandle replica : broker.partitions().all()) {
            PartitionView view = replica.view();
            if (view != null
                    && view.leads()
                    && view.log().lastStableOffset() < view.log().highWatermark()) {
                TopicPartition id = replica.id().topicPartition();
                open.add(new OpenTransaction(
                        id.topic(), id.partition(), view.log().lastStableOffset()));
            }
        }
        return open;
    }

    @Override
    public ClientLoads clients() {
        return clients;
    }

    @Override
    public BrokerStats stats() {
        return stats;
    }
}
