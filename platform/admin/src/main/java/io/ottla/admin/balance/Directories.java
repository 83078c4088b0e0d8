package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/** The log directories of the brokers that answer, and the replicas in them. */
public final class Directories {
    private static final int TIMEOUT_MS = 5_000;

    private final Map<Integer, Map<String, LogDirDescription>> byNode = new TreeMap<>();
    private final List<Integer> silent = new ArrayList<>();

    /** One replica. An {@code arriving} one is a copy on its way from another directory of the node. */
    public record Replica(String topic, int partition, int node, String directory, long bytes, boolean arriving) {}

    /** Asks these brokers. */
    public Directories(Admin admin, Collection<Node> nodes) {
        admin.describeLogDirs(nodes.stream().map(Node::id).toList(), new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .descriptions()
                .forEach((id, answer) -> {
                    try {
                        byNode.put(id, result(answer));
                    } catch (RetriableException e) {
                        silent.add(id);
                    }
                });
    }

    /** Asks all brokers that are up. */
    public static Directories of(Admin admin) {
        return new Directories(admin, result(admin.describeCluster().nodes()));
    }

    /** Asks all brokers that are up, and counts those that are down as silent. */
    public static Directories ofAll(Admin admin) {
        Collection<Node> nodes = result(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes());
        Directories directories = new Directories(
                admin, nodes.stream().filter(node -> !node.isFenced()).toList());
        nodes.stream().filter(Node::isFenced).forEach(node -> directories.silent.add(node.id()));
        return directories;
    }

    /** The brokers that did not answer. */
    public List<Integer> silent() {
        return List.copyOf(silent);
    }

    /** All replicas, by topic, partition and node. */
    public List<Replica> replicas() {
        List<Replica> replicas = new ArrayList<>();
        byNode.forEach((node, directories) -> directories.forEach((path, directory) -> directory
                .replicaInfos()
                .forEach((name, info) -> replicas.add(
                        new Replica(name.topic(), name.partition(), node, path, info.size(), info.isFuture())))));
        replicas.sort(Comparator.comparing(Replica::topic)
                .thenComparingInt(Replica::partition)
                .thenComparingInt(Replica::node));
        return replicas;
    }

    /** The bytes of each partition on each node. */
    Map<TopicPartition, Map<Integer, Long>> sizes() {
        Map<TopicPartition, Map<Integer, Long>> sizes = new HashMap<>();
        replicas()
                .forEach(one -> sizes.computeIfAbsent(
                                new TopicPartition(one.topic(), one.partition()), name -> new HashMap<>())
                        .merge(one.node(), one.bytes(), Math::max));
        return sizes;
    }

    int replicasOn(int node) {
        return on(node).mapToInt(directory -> directory.replicaInfos().size()).sum();
    }

    boolean takesReplicas(int node) {
        return on(node).anyMatch(directory -> directory.error() == null && !directory.isCordoned());
    }

    private Stream<LogDirDescription> on(int node) {
        return byNode.getOrDefault(node, Map.of()).values().stream();
    }
}
