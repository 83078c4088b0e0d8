package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Partitions;
import io.ottla.admin.Settings;
import io.ottla.admin.topic.TopicPurpose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/** Plans where the replicas of a topic go. It changes nothing. */
public final class MovePlanner {
    private static final String DECOMMISSIONED = "ottla.decommission.brokers";

    private final Admin admin;

    /**
     * What an operator asks for.
     *
     * @param partitions their numbers; empty for all
     * @param factor the new replication factor; null keeps each partition's
     * @param nodes the nodes that may hold the replicas; empty for any
     * @param replicas the exact replicas, with the preferred leader first; empty to have them chosen
     */
    public record Wish(
            String topic,
            List<Integer> partitions,
            @Nullable Integer factor,
            List<Integer> nodes,
            List<Integer> replicas) {
        /** Refuses choices that exclude each other. */
        public Wish {
            if (replicas.isEmpty() == (factor == null && nodes.isEmpty())) {
                throw new InvalidChoiceException(
                        "give either the exact replicas, or a replication factor, nodes or both");
            }
            if (factor != null && factor < 1) {
                throw new InvalidChoiceException("the replication factor must be at least 1");
            }
            if (Set.copyOf(replicas).size() < replicas.size()) {
                throw new InvalidChoiceException("the replicas " + replicas + " name a node twice");
            }
        }
    }

    /**
     * What would happen.
     *
     * @param moves those of the partitions that would change
     * @param pins moves that change nothing, for the whole partitions that are there already; they keep the balancer away
     * @param warnings the guarantees that the moves give up
     */
    public record Plan(List<Moves.Move> moves, List<Moves.Move> pins, List<String> warnings) {}

    /** A planner that acts with this client's rights. */
    public MovePlanner(Admin admin) {
        this.admin = admin;
    }

    /** Plans the moves. */
    public Plan plan(Wish wish) {
        List<TopicPartitionInfo> chosen = Partitions.of(admin, wish.topic(), wish.partitions());
        Set<TopicPartition> moving =
                result(admin.listPartitionReassignments().reassignments()).keySet();
        Collection<Node> nodes = result(admin.describeCluster().nodes());
        Directories directories = new Directories(admin, nodes);
        List<ReplicaChoice.Site> sites = sites(nodes, directories);
        List<List<Integer>> all = Partitions.of(admin, wish.topic(), List.of()).stream()
                .map(one -> Partitions.ids(one.replicas()))
                .toList();
        requireKnown(wish, nodes, all);
        ReplicaChoice choice = new ReplicaChoice(sites, all);
        Map<TopicPartition, Map<Integer, Long>> sizes = directories.sizes();
        List<Moves.Move> moves = new ArrayList<>();
        List<Moves.Move> pins = new ArrayList<>();
        for (TopicPartitionInfo partition : chosen) {
            TopicPartition name = new TopicPartition(wish.topic(), partition.partition());
            if (moving.contains(name)) {
                throw new InvalidRequestException(name + " is being moved; wait for that move, or cancel it");
            }
            List<Integer> from = Partitions.ids(partition.replicas());
            List<Integer> to = wish.replicas().isEmpty()
                    ? choice.choose(
                            from,
                            Partitions.ids(partition.isr()),
                            Objects.requireNonNullElse(wish.factor(), from.size()),
                            Set.copyOf(wish.nodes()))
                    : wish.replicas();
            if (!to.equals(from)) {
                long arriving = to.stream().filter(id -> !from.contains(id)).count();
                moves.add(new Moves.Move(
                        name.topic(),
                        name.partition(),
                        from,
                        to,
                        arriving * Moves.largest(sizes.getOrDefault(name, Map.of()))));
            } else if (partition.isr().size() == from.size()) {
                pins.add(new Moves.Move(name.topic(), name.partition(), from, to, 0));
            }
        }
        return new Plan(moves, pins, warnings(wish.topic(), moves));
    }

    private List<String> warnings(String topic, List<Moves.Move> moves) {
        List<String> warnings = new ArrayList<>();
        moves.stream()
                .filter(move -> move.to().size() < move.from().size())
                .mapToInt(move -> move.to().size())
                .min()
                .ifPresent(left -> {
                    if (left == 1) {
                        warnings.add(
                                "One replica is left. Its records are unavailable while its node is down, and lost with its disk.");
                        TopicPurpose.of(topic).ifPresent(purpose -> warnings.add("Ottla needs this topic. " + purpose));
                    }
                    Settings.ofTopic(admin, topic)
                            .value(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                            .map(Integer::valueOf)
                            .filter(least -> least >= left && least > 1)
                            .ifPresent(least -> warnings.add("The topic has min.insync.replicas=" + least + ", so "
                                    + (least > left
                                            ? "fewer replicas than that will hold a record that is written with acks=all."
                                            : "writes with acks=all will stop while one of its replicas is down.")));
                });
        return warnings;
    }

    private static void requireKnown(Wish wish, Collection<Node> running, List<List<Integer>> topic) {
        Set<Integer> up = running.stream().map(Node::id).collect(Collectors.toCollection(TreeSet::new));
        for (int id : wish.replicas().isEmpty() ? wish.nodes() : wish.replicas()) {
            if (!up.contains(id) && topic.stream().noneMatch(replicas -> replicas.contains(id))) {
                throw new InvalidRequestException("node " + id + " is not a running broker; those are " + up);
            }
        }
    }

    private List<ReplicaChoice.Site> sites(Collection<Node> nodes, Directories directories) {
        List<String> leaving = Settings.ofCluster(admin)
                .value(DECOMMISSIONED)
                .map(ids -> List.of(ids.strip().split("\\s*,\\s*", -1)))
                .orElse(List.of());
        return nodes.stream()
                .map(node -> new ReplicaChoice.Site(
                        node.id(),
                        node.rack(),
                        directories.replicasOn(node.id()),
                        directories.takesReplicas(node.id()) && !leaving.contains(node.idString())))
                .toList();
    }
}
