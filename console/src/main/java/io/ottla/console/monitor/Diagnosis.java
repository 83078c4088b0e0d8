package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says what is wrong with a cluster, and what to do about it. */
public final class Diagnosis {
    static final String CRITICAL = "critical";
    static final String WARNING = "warning";
    private static final int MAX_TOPICS = 4;
    private static final int SAFE_REPLICAS = 3;
    private static final double MIN_FREE_SHARE = 0.1;

    /**
     * One problem.
     *
     * @param since when it began or the node that causes it went down, in epoch milliseconds
     * @param page the section of the console that says more
     * @param name the item of that section
     */
    public record Problem(
            String severity,
            String message,
            String remedy,
            @Nullable String topic,
            @Nullable Long since,
            @Nullable String page,
            @Nullable String name) {
        Problem(String severity, String message, String remedy, @Nullable String topic, @Nullable Long since) {
            this(severity, message, remedy, topic, since, topic == null ? null : "topics", topic);
        }

        Problem(String severity, String message, String remedy) {
            this(severity, message, remedy, null, null);
        }

        Problem at(@Nullable String section, @Nullable String item) {
            return new Problem(severity, message, remedy, topic, since, section, item);
        }
    }

    /** What a caller who may describe the cluster is told about problems of topics and groups that are hidden. */
    public static final Problem HIDDEN = new Problem(
            WARNING, "Topics or groups that you may not describe have problems", "Ask a user with more rights.");

    private Diagnosis() {}

    /** A lost majority. The metadata cannot show it, because no fence can be committed without a majority. */
    public static List<Problem> ofQuorum(List<ClusterFacts.Voter> voters) {
        List<String> silent = voters.stream()
                .filter(voter -> !voter.answers())
                .map(voter -> String.valueOf(voter.nodeId()))
                .toList();
        if (silent.isEmpty() || 2 * silent.size() < voters.size()) {
            return List.of();
        }
        return List.of(new Problem(
                CRITICAL,
                "This node reaches no majority of the metadata voters, so the controller, leaders and replicas shown may be out of date",
                "Start these nodes, or repair the network to them: " + String.join(", ", silent) + "."));
    }

    /** Nodes that are down or silent, and disks that have failed or are nearly full. */
    public static List<Problem> ofNodes(List<ClusterFacts.Node> nodes, Map<Integer, NodeSample> samples) {
        List<Problem> problems = new ArrayList<>();
        for (ClusterFacts.Node node : nodes) {
            NodeSample sample = samples.get(node.id());
            if (!node.up()) {
                problems.add(new Problem(
                        node.hasBroker() ? CRITICAL : WARNING,
                        "Node " + node.id() + " is down",
                        "Start it again. If it is lost for good, decommission it.",
                        null,
                        node.downSinceMs()));
            } else if (sample == null) {
                problems.add(
                        new Problem(
                                WARNING,
                                "Node " + node.id()
                                        + " sends no figures, so problems, sizes, rates and lag are incomplete",
                                "Check that it runs, that this node reaches its HTTP port, and that its certificate has not expired."));
            } else {
                sample.disks().forEach(disk -> ofDisk(node.id(), disk).ifPresent(problems::add));
            }
        }
        return problems;
    }

    private static Optional<Problem> ofDisk(int node, ClusterFacts.Disk disk) {
        String subject = "The log directory " + disk.path() + " of node " + node;
        if (disk.failed()) {
            return Optional.of(new Problem(
                    CRITICAL, subject + " has failed", "Repair or replace the disk, then restart the node."));
        }
        return disk.totalBytes() > 0 && disk.freeBytes() < disk.totalBytes() * MIN_FREE_SHARE
                ? Optional.of(new Problem(
                        CRITICAL,
                        subject + " is over 90 % full",
                        "Shorten the retention of large topics, or add space."))
                : Optional.empty();
    }

    /** The worst topics, users' before internal ones, and one line that counts the rest. */
    public static List<Problem> ofTopics(List<ClusterFacts.Topic> topics, List<ClusterFacts.Node> nodes) {
        List<ClusterFacts.Topic> affected = topics.stream()
                .filter(topic -> PartitionHealth.worst(topic) != PartitionHealth.IN_SYNC)
                .sorted(Comparator.comparing(PartitionHealth::worst)
                        .thenComparing(topic -> topic.name().startsWith("_"))
                        .thenComparing(ClusterFacts.Topic::name))
                .toList();
        List<Problem> problems = new ArrayList<>();
        affected.stream().limit(MAX_TOPICS).forEach(topic -> problems.add(ofTopic(topic, nodes)));
        if (affected.size() > MAX_TOPICS) {
            problems.add(new Problem(
                    WARNING, affected.size() + " topics are affected in all", "Sort the topics by state to see them."));
        }
        return problems;
    }

    /** One problem for all topics that have a partition with one replica, in a cluster that could hold more. */
    public static Optional<Problem> ofSingleCopies(List<ClusterFacts.Topic> topics, List<ClusterFacts.Node> nodes) {
        long brokers = nodes.stream().filter(ClusterFacts.Node::hasBroker).count();
        List<String> names = topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(one -> one.replicas().size() == 1))
                .map(ClusterFacts.Topic::name)
                .sorted()
                .toList();
        if (brokers < 2 || names.isEmpty()) {
            return Optional.empty();
        }
        String first = names.get(0);
        String subject = names.size() == 1
                ? "The topic " + first + " has"
                : "The topics " + String.join(", ", names.subList(0, Math.min(names.size(), MAX_TOPICS)))
                        + (names.size() > MAX_TOPICS ? " and " + (names.size() - MAX_TOPICS) + " more" : "") + " have";
        return Optional.of(new Problem(
                WARNING,
                subject + " only one copy, which is offline while its node is down and lost with its disk",
                "Add replicas with 'ottla partition move " + (names.size() == 1 ? first : "TOPIC")
                        + " --replication-factor " + Math.min(brokers, SAFE_REPLICAS) + "'.",
                first,
                null));
    }

    private static Problem ofTopic(ClusterFacts.Topic topic, List<ClusterFacts.Node> nodes) {
        PartitionHealth state = PartitionHealth.worst(topic);
        List<ClusterFacts.Partition> affected = topic.partitions().stream()
                .filter(one -> PartitionHealth.of(one) == state)
                .toList();
        List<Integer> missing = affected.stream()
                .flatMap(one -> one.replicas().stream()
                        .filter(id -> !one.online() || !one.inSync().contains(id)))
                .distinct()
                .sorted()
                .toList();
        List<ClusterFacts.Node> down = nodes.stream()
                .filter(node -> !node.up() && missing.contains(node.id()))
                .toList();
        List<Integer> blamed = down.isEmpty()
                ? missing
                : down.stream().map(ClusterFacts.Node::id).toList();
        String names = (blamed.size() == 1 ? "node " : "nodes ")
                + blamed.stream().map(Object::toString).collect(Collectors.joining(", "));
        String subject = affected.size() == 1
                ? "1 partition of " + topic.name() + " has "
                : affected.size() + " partitions of " + topic.name() + " have ";
        String symptom = switch (state) {
            case OFFLINE -> "no leader and cannot be read or written";
            case UNDER_MINIMUM -> "too few replicas to accept writes with acks=all";
            default -> "too few replicas";
        };
        String cause = names + (blamed.size() == 1 ? " is " : " are ") + (down.isEmpty() ? "not in sync" : "down");
        String remedy = down.isEmpty()
                ? "If this lasts, check the log, disk and network of " + names + "."
                : "Start " + names + "; the replicas then catch up.";
        return new Problem(
                state == PartitionHealth.UNDER_REPLICATED ? WARNING : CRITICAL,
                subject + symptom + ": " + cause,
                remedy,
                topic.name(),
                down.size() == 1 ? down.get(0).downSinceMs() : null);
    }
}
