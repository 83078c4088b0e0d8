package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Partitions;
import io.ottla.admin.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Starts, watches and cancels moves of replicas. The controller carries them out, so they need no client to finish. */
public final class Moves {
    /** The controller removes this setting when the last move of an operator has ended. */
    private static final String THROTTLE = "ottla.move.bytes.per.second";

    private static final String FEATURE = "ottla.version";

    private final Admin admin;

    /** A partition's replicas before and after, and the bytes that are left to copy. */
    public record Move(String topic, int partition, List<Integer> from, List<Integer> to, long bytes) {
        /** The partition. */
        public TopicPartition name() {
            return new TopicPartition(topic, partition);
        }
    }

    /** A running move. {@code bytes} of its {@code totalBytes} are left to copy. */
    public record Running(
            String topic, int partition, List<Integer> from, List<Integer> to, long bytes, long totalBytes) {}

    /** The running moves, the balancer's too, and the limit for those of operators in bytes a second. */
    public record Status(List<Running> moves, @Nullable Long throttle) {}

    /** Acts with this client's rights. */
    public Moves(Admin admin) {
        this.admin = admin;
    }

    /**
     * Carries out a plan, unless a partition has changed since. Nothing is pinned if a move is refused.
     *
     * @param throttle in bytes a second
     */
    public void start(MovePlanner.Plan plan, @Nullable Long throttle) {
        List<Move> stale = differing(
                Stream.concat(plan.moves().stream(), plan.pins().stream()).toList(), Move::from);
        if (!stale.isEmpty()) {
            throw new InvalidRequestException(
                    "the replicas of " + stale.get(0).name() + " have changed since the plan was made; plan again");
        }
        if (!plan.moves().isEmpty()) {
            chooseThrottle(throttle);
            reassign(plan.moves(), Move::to, "started");
        }
        reassign(plan.pins(), Move::from, "pinned");
    }

    private void chooseThrottle(@Nullable Long throttle) {
        if (throttle != null) {
            setThrottle(throttle);
        } else if (reassignments().isEmpty()
                && Settings.ofCluster(admin).value(THROTTLE).isPresent()) {
            liftThrottle();
        }
    }

    private void reassign(List<Move> moves, Function<Move, List<Integer>> replicas, String verb) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = new HashMap<>();
        moves.forEach(move -> wanted.put(move.name(), Optional.of(new NewPartitionReassignment(replicas.apply(move)))));
        alter(wanted, verb);
    }

    /** Changes the limit of the running moves; null lifts it. */
    public void throttle(@Nullable Long bytesPerSecond) {
        if (reassignments().isEmpty()) {
            throw new InvalidRequestException("no partition is being moved");
        }
        if (bytesPerSecond == null) {
            liftThrottle();
        } else {
            setThrottle(bytesPerSecond);
        }
    }

    private void setThrottle(long bytesPerSecond) {
        if (bytesPerSecond < 1) {
            throw new InvalidChoiceException("the throttle must be at least 1 byte a second");
        }
        if (!result(admin.describeFeatures().featureMetadata())
                .finalizedFeatures()
                .containsKey(FEATURE)) {
            throw new InvalidRequestException(
                    "a throttle needs an Ottla cluster; on Apache Kafka, use kafka-reassign-partitions");
        }
        Settings.ofCluster(admin).set(Map.of(THROTTLE, Long.toString(bytesPerSecond)));
    }

    private void liftThrottle() {
        AlterConfigOp removal = new AlterConfigOp(new ConfigEntry(THROTTLE, ""), AlterConfigOp.OpType.DELETE);
        result(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(removal)))
                .all());
    }

    /** Takes back the running moves of these partitions, or of the whole topic, and returns their number. */
    public int cancel(String topic, List<Integer> partitions) {
        Map<TopicPartition, PartitionReassignment> running = reassignments();
        Map<TopicPartition, Optional<NewPartitionReassignment>> cancelled = new HashMap<>();
        Partitions.of(admin, topic, partitions).stream()
                .map(one -> new TopicPartition(topic, one.partition()))
                .filter(running::containsKey)
                .forEach(name -> cancelled.put(name, Optional.empty()));
        if (cancelled.isEmpty()) {
            throw new InvalidRequestException("none of these partitions of " + topic + " is being moved");
        }
        alter(cancelled, "cancelled");
        return cancelled.size();
    }

    /** The controller decides each partition for itself, so a refusal says how many others went ahead. */
    private void alter(Map<TopicPartition, Optional<NewPartitionReassignment>> changes, String verb) {
        SortedMap<TopicPartition, String> refused = new TreeMap<>(Partitions.ORDER);
        admin.alterPartitionReassignments(changes).values().forEach((name, outcome) -> {
            try {
                result(outcome);
            } catch (AuthorizationException | RetriableException e) {
                throw e;
            } catch (ApiException e) {
                refused.put(name, String.valueOf(e.getMessage()));
            }
        });
        if (!refused.isEmpty()) {
            throw new InvalidRequestException((changes.size() - refused.size()) + " of " + changes.size()
                    + " moves were " + verb + "; " + refused.firstKey() + ": " + refused.get(refused.firstKey()));
        }
    }

    /** The moves that run now. */
    public Status status() {
        SortedMap<TopicPartition, PartitionReassignment> running = new TreeMap<>(Partitions.ORDER);
        running.putAll(reassignments());
        if (running.isEmpty()) {
            return new Status(List.of(), null);
        }
        Map<TopicPartition, Map<Integer, Long>> sizes = Directories.of(admin).sizes();
        List<Running> moves = new ArrayList<>();
        running.forEach((name, move) -> moves.add(running(name, move, sizes.getOrDefault(name, Map.of()))));
        return new Status(
                moves,
                Settings.ofCluster(admin)
                        .value(THROTTLE)
                        .map(text -> Long.valueOf(text.strip()))
                        .orElse(null));
    }

    private static Running running(TopicPartition name, PartitionReassignment move, Map<Integer, Long> sizes) {
        long size = largest(sizes);
        return new Running(
                name.topic(),
                name.partition(),
                move.replicas().stream()
                        .filter(id -> !move.addingReplicas().contains(id))
                        .toList(),
                move.replicas().stream()
                        .filter(id -> !move.removingReplicas().contains(id))
                        .toList(),
                move.addingReplicas().stream()
                        .mapToLong(id -> size - sizes.getOrDefault(id, 0L))
                        .sum(),
                size * move.addingReplicas().size());
    }

    /** The moves whose partition does not have the planned replicas now. */
    public List<Move> unreached(List<Move> plan) {
        return differing(plan, Move::to);
    }

    private List<Move> differing(List<Move> plan, Function<Move, List<Integer>> expected) {
        Map<TopicPartition, List<Integer>> now = new HashMap<>();
        result(admin.describeTopics(plan.stream().map(Move::topic).collect(Collectors.toSet()))
                        .allTopicNames())
                .forEach((topic, found) -> found.partitions()
                        .forEach(one ->
                                now.put(new TopicPartition(topic, one.partition()), Partitions.ids(one.replicas()))));
        return plan.stream()
                .filter(move -> !expected.apply(move).equals(now.get(move.name())))
                .toList();
    }

    private Map<TopicPartition, PartitionReassignment> reassignments() {
        return result(admin.listPartitionReassignments().reassignments());
    }

    static long largest(Map<Integer, Long> sizes) {
        return sizes.values().stream().reduce(0L, Math::max);
    }
}
