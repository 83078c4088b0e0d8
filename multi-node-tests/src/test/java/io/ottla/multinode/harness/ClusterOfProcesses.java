package io.ottla.multinode.harness;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.awaitility.Awaitility;

/**
 * A cluster of nodes, each a process of the real jar: node 1 has node id 1, and so on. Nodes may be killed, halted, wiped and
 * started again one by one, through {@link #node}; nodes can be added. Not thread-safe.
 */
public final class ClusterOfProcesses implements AutoCloseable {
    /** So long a cluster on a busy machine may take for what it does by itself. */
    public static final Duration WITHIN = Duration.ofSeconds(90);

    private final NodeSettings settings;
    private final List<String> akka;
    private final List<OttlaProcess> nodes = new ArrayList<>();

    private ClusterOfProcesses(NodeSettings settings, List<String> akka) {
        this.settings = settings;
        this.akka = new ArrayList<>(akka);
    }

    /** Starts local nodes with the commands of docs/getting-started.md and waits until all are ready. */
    public static ClusterOfProcesses start(int count, NodeSettings settings) {
        return start(count, settings, (node, same) -> same);
    }

    /** Starts so many nodes on this machine that are not all alike, and waits until all are ready. */
    public static ClusterOfProcesses start(int count, NodeSettings settings, Difference difference) {
        return new ClusterOfProcesses(settings, FreePorts.addresses(count)).begin(difference);
    }

    /** Starts a node at each site, and waits until all are ready. */
    public static ClusterOfProcesses start(List<Site> sites, NodeSettings settings, Difference difference) {
        return new ClusterOfProcesses(settings, sites.stream().map(Site::akka).toList())
                .begin((node, same) ->
                        difference.of(node, same.at(sites.get(node - 1).place())));
    }

    /** How the n-th node differs from the others. */
    public interface Difference {
        /** Its settings, made of those for all. */
        NodeSettings of(int node, NodeSettings settings);
    }

    private ClusterOfProcesses begin(Difference difference) {
        for (int number = 1; number <= akka.size(); number++) {
            launch(number, difference);
        }
        try {
            nodes.forEach(OttlaProcess::awaitReady);
        } catch (RuntimeException | AssertionError failure) {
            nodes.forEach(OttlaProcess::close);
            throw failure;
        }
        return this;
    }

    /** Adds a node that is told of one other alone, without its number, and waits until it is ready. */
    public OttlaProcess join(UnaryOperator<NodeSettings> adjustment) {
        return join(Site.free(), adjustment);
    }

    /** The same at a site. */
    public OttlaProcess join(Site site, UnaryOperator<NodeSettings> adjustment) {
        akka.add(site.akka());
        OttlaProcess added = OttlaProcess.launch(adjustment.apply(settings.renamed(settings.name() + "-" + akka.size())
                .at(site.place())
                .inCluster(List.of("--akka", site.akka(), "--join", akka.get(0)))));
        nodes.add(added);
        added.awaitReady();
        return added;
    }

    /** Forgets the node that was added last, and deletes its folders. */
    public void dismissLast() {
        akka.remove(akka.size() - 1);
        nodes.remove(nodes.size() - 1).closeAndForget();
    }

    /** The addresses of the n-th node. */
    public Site site(int number) {
        return new Site(
                node(number).addresses(),
                akka(number),
                node(number).settings().place().inside());
    }

    /** Gives the n-th node, which has ended, other addresses. Every node has them in {@code --join} at its next start. */
    public void move(int number, Site site) {
        node(number).moveTo(site.place());
        akka.set(number - 1, site.akka());
        for (int each = 1; each <= nodes.size(); each++) {
            node(each).reconfigure(node(each).settings().inCluster(options(each)));
        }
    }

    /** The n-th node, counted from 1. */
    public OttlaProcess node(int number) {
        return nodes.get(number - 1);
    }

    /** Where other nodes reach the n-th node. */
    public String akka(int number) {
        return akka.get(number - 1);
    }

    /** All nodes. */
    public List<OttlaProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** Kafka's {@code bootstrap.servers}: every node, running or not. */
    public String bootstrap() {
        return nodes.stream().map(OttlaProcess::bootstrap).collect(Collectors.joining(","));
    }

    /** The ids of the brokers that the cluster counts as alive. */
    public Set<Integer> brokers() {
        try (Admin admin = JavaClients.admin(bootstrap())) {
            return JavaClients.get(admin.describeCluster().nodes()).stream()
                    .map(Node::id)
                    .collect(Collectors.toSet());
        }
    }

    /** What the n-th node says of the cluster. */
    public NodeView seenBy(int number) {
        return NodeView.of(node(number).bootstrap());
    }

    /** Waits until the cluster counts exactly these brokers as alive. */
    public void awaitBrokers(Integer... ids) {
        Set<Integer> wanted = Set.of(ids);
        Awaitility.await("brokers " + wanted + " of " + settings.name())
                .atMost(WITHIN)
                .ignoreExceptionsInstanceOf(KafkaException.class)
                .until(() -> brokers().equals(wanted));
    }

    /** Waits until exactly these brokers count as alive for each of them. */
    public void awaitAgreement(Integer... ids) {
        Set<Integer> wanted = Set.of(ids);
        Awaitility.await("brokers " + wanted + " of " + settings.name() + " agree")
                .atMost(WITHIN)
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> wanted.stream().allMatch(id -> seenBy(id).brokers().equals(wanted)));
    }

    /** The node that runs the controller, as the journal's quorum tells. */
    public int controller() {
        return controllerAt(bootstrap());
    }

    /** The same, for the brokers that count as alive for this node. */
    public int controllerSeenBy(int number) {
        return controllerAt(node(number).bootstrap());
    }

    private int controllerAt(String bootstrap) {
        try (Admin admin = JavaClients.admin(bootstrap)) {
            return Awaitility.await("controller of " + settings.name())
                    .atMost(WITHIN)
                    .ignoreExceptionsInstanceOf(KafkaException.class)
                    .until(
                            () -> JavaClients.get(admin.describeMetadataQuorum().quorumInfo())
                                    .leaderId(),
                            node -> node > 0);
        }
    }

    /** The same for a whole cluster whose controller may be a broker without a vote. The quorum then names a voter instead. */
    public int controllerWithOrWithoutVote() {
        int named = controller();
        try (Admin admin = JavaClients.admin(bootstrap())) {
            DescribeClusterResult cluster = admin.describeCluster();
            boolean isBroker = JavaClients.get(cluster.nodes()).stream().anyMatch(node -> node.id() == named);
            int shown = JavaClients.get(cluster.controller()).id();
            boolean votes = JavaClients.get(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                    .anyMatch(voter -> voter.replicaId() == shown);
            return isBroker && !votes ? shown : named;
        }
    }

    /** Has the first replicas of these partitions lead. Returns the refusals. */
    public List<Throwable> electPreferredLeaders(Set<TopicPartition> partitions) {
        try (Admin admin = JavaClients.admin(bootstrap())) {
            return JavaClients.get(admin.electLeaders(ElectionType.PREFERRED, partitions)
                            .partitions())
                    .values()
                    .stream()
                    .flatMap(Optional::stream)
                    .filter(refusal -> !(refusal instanceof ElectionNotNeededException))
                    .toList();
        }
    }

    /** The leader of a partition now. */
    public int leader(String topic, int partition) {
        return partitions(topic).get(partition).leader().id();
    }

    /** A replica of a partition that does not lead it now. */
    public int follower(String topic, int partition) {
        TopicPartitionInfo info = partitions(topic).get(partition);
        return info.replicas().stream()
                .map(Node::id)
                .filter(id -> id != info.leader().id())
                .findFirst()
                .orElseThrow();
    }

    /** The nodes that have a replica of any partition of a topic. */
    public Set<Integer> holders(String topic) {
        return partitions(topic).stream()
                .flatMap(info -> info.replicas().stream())
                .map(Node::id)
                .collect(Collectors.toSet());
    }

    /** The nodes that vote about the metadata. */
    public Set<Integer> voters() {
        try (Admin admin = JavaClients.admin(bootstrap())) {
            return JavaClients.get(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                    .map(QuorumInfo.ReplicaState::replicaId)
                    .collect(Collectors.toSet());
        }
    }

    /** The replicas in sync of every partition of a topic. */
    public Map<Integer, Set<Integer>> inSyncReplicas(String topic) {
        return partitions(topic).stream()
                .collect(Collectors.toMap(
                        TopicPartitionInfo::partition,
                        info -> info.isr().stream().map(Node::id).collect(Collectors.toSet())));
    }

    /** Lets go on what was halted, and starts again what has ended; waits until all are one cluster. */
    public void reviveAll() {
        nodes.forEach(OttlaProcess::revive);
        nodes.forEach(OttlaProcess::awaitReady);
        awaitAgreement(IntStream.rangeClosed(1, nodes.size()).boxed().toArray(Integer[]::new));
    }

    /** Waits until every replica of the topic is in sync. */
    public void awaitAllInSync(String topic) {
        Awaitility.await("replicas of " + topic + " in sync")
                .atMost(WITHIN)
                .ignoreExceptionsInstanceOf(KafkaException.class)
                .until(() -> partitions(topic).stream()
                        .allMatch(info -> info.isr().size() == info.replicas().size()));
    }

    private List<TopicPartitionInfo> partitions(String topic) {
        try (Admin admin = JavaClients.admin(bootstrap())) {
            return JavaClients.get(admin.describeTopics(List.of(topic)).allTopicNames())
                    .get(topic)
                    .partitions();
        }
    }

    /** Writes thread dumps beside the logs of all nodes, and returns their folders. */
    public List<String> keepEvidence() {
        return nodes.stream().map(node -> node.keepEvidence().toString()).toList();
    }

    /** Ends every node and leaves the folders. */
    @Override
    public void close() {
        nodes.forEach(OttlaProcess::close);
    }

    /** Ends every node and deletes the folders: for a test that passed. */
    public void closeAndForget() {
        nodes.forEach(OttlaProcess::closeAndForget);
    }

    private void launch(int number, Difference difference) {
        NodeSettings own = difference.of(number, settings.renamed(settings.name() + "-" + number));
        nodes.add(OttlaProcess.launch(own.inCluster(options(number))));
    }

    private List<String> options(int number) {
        return List.of("--node-id", String.valueOf(number), "--akka", akka(number), "--join", String.join(",", akka));
    }
}
