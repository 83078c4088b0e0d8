package io.ottla.streams.runtime;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.topology.Subtopology;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** Runs the task assignment inside a consumer group. Its name differs from that of Kafka's library, so the two never share a group. */
public final class GroupAssignor implements ConsumerPartitionAssignor, Configurable {
    static final String MEMBERSHIP = "__ottla.streams.membership__";
    /** A third of the default session timeout: the leader sends no heartbeat while it assigns. */
    private static final int LOOKUP_TIMEOUT_MS = 2000;

    private @Nullable ClassicProtocol membership;

    @Override
    public void configure(Map<String, ?> configs) {
        membership = (ClassicProtocol) configs.get(MEMBERSHIP);
    }

    @Override
    public String name() {
        return "ottla-stream";
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return Objects.requireNonNull(membership).join().encode();
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        Objects.requireNonNull(membership).receive(GroupMessages.Answer.decode(assignment.userData()));
    }

    @Override
    public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
        ClassicProtocol leader = Objects.requireNonNull(membership);
        Map<String, GroupMessages.Join> joins = new TreeMap<>();
        Map<String, Assignment> result = new HashMap<>();
        group.groupSubscription().forEach((id, subscription) -> {
            var join = GroupMessages.Join.decode(subscription.userData());
            if (join.inputs().equals(leader.inputs())) {
                joins.put(id, join);
            } else {
                refuse(
                        Map.of(id, join),
                        GroupMessages.Refusal.TOPOLOGY,
                        "a running application with the same application.id reads " + leader.inputs()
                                + "; stop it or use another id",
                        result);
            }
        });
        try {
            if (joins.values().stream().anyMatch(GroupMessages.Join::shutdown)) {
                refuse(
                        joins,
                        GroupMessages.Refusal.SHUTDOWN,
                        "An instance failed and asked the whole application to shut down",
                        result);
            } else {
                distribute(leader.instance(), cluster, joins, group.groupSubscription(), result);
            }
        } catch (MissingSourceTopicException e) {
            refuse(joins, GroupMessages.Refusal.MISSING_SOURCE, e.getMessage(), result);
        } catch (TopologyException e) {
            refuse(
                    joins,
                    GroupMessages.Refusal.TOPOLOGY,
                    String.valueOf(e.getMessage()).replace("Invalid topology: ", ""),
                    result);
        }
        return new GroupAssignment(result);
    }

    private static void refuse(
            Map<String, GroupMessages.Join> members,
            GroupMessages.Refusal refusal,
            @Nullable String reason,
            Map<String, Assignment> result) {
        members.forEach((id, join) -> result.put(
                id,
                new Assignment(
                        List.of(),
                        GroupMessages.Answer.refuse(refusal, reason, join).encode())));
    }

    private static void distribute(
            Instance app,
            Cluster cluster,
            Map<String, GroupMessages.Join> joins,
            Map<String, Subscription> subscriptions,
            Map<String, Assignment> result) {
        var layout =
                new GroupMessages.Layout(new InternalTopics(app).prepare(cluster), new TreeMap<>(), new TreeMap<>());
        Map<TopicPartition, TaskId> taskOf = new HashMap<>();
        for (Subtopology part : app.plan.subtopologies()) {
            IntStream.range(0, layout.taskCount(part))
                    .forEach(number -> layout.inputs(part, number)
                            .forEach(input -> taskOf.put(input, new TaskId(part.id(), number))));
        }
        Map<String, Set<TaskId>> owned = new HashMap<>();
        subscriptions.forEach((id, subscription) -> owned.put(
                id,
                subscription.ownedPartitions().stream()
                        .filter(taskOf::containsKey)
                        .map(input -> Objects.requireNonNull(taskOf.get(input)))
                        .collect(Collectors.toSet())));
        List<StickyAssignment.Member> members = new ArrayList<>();
        joins.forEach((id, join) -> members.add(new StickyAssignment.Member(
                id, join.process(), Objects.requireNonNull(owned.get(id)), join.standby(), join.offsets())));
        Set<TaskId> tasks = new HashSet<>(taskOf.values());
        var limits = new StickyAssignment.Limits(
                app.config.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                app.config.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG),
                app.config.getInt(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG));
        var shares = StickyAssignment.assign(members, tasks, endSums(app, tasks), limits);
        shares.forEach((id, share) -> {
            String endpoint = Objects.requireNonNull(joins.get(id)).endpoint().trim();
            if (!endpoint.isEmpty()) {
                layout.active()
                        .computeIfAbsent(endpoint, key -> new TreeSet<>())
                        .addAll(share.active());
                layout.standby()
                        .computeIfAbsent(endpoint, key -> new TreeSet<>())
                        .addAll(share.standby());
            }
        });
        shares.forEach((id, share) -> {
            // The old owner must commit first. Until it has rejoined, the new owner keeps its copy as a standby.
            List<TaskId> waiting = share.active().stream()
                    .filter(task -> owned.entrySet().stream()
                            .anyMatch(other -> !other.getKey().equals(id)
                                    && other.getValue().contains(task)))
                    .toList();
            waiting.forEach(share.active()::remove);
            share.standby().addAll(waiting);
            List<TopicPartition> inputs = taskOf.keySet().stream()
                    .filter(input -> share.active().contains(taskOf.get(input)))
                    .toList();
            result.put(
                    id,
                    new Assignment(
                            inputs,
                            new GroupMessages.Answer(
                                            GroupMessages.Refusal.NONE,
                                            "",
                                            share,
                                            layout,
                                            waiting.isEmpty(),
                                            Objects.requireNonNull(joins.get(id))
                                                    .fingerprint())
                                    .encode()));
        });
    }

    private static Map<TaskId, Long> endSums(Instance app, Set<TaskId> tasks) {
        Map<TaskId, Long> sums = new HashMap<>();
        try {
            Map<TopicPartition, Long> ends = Instance.await(app.endOffsets(
                    tasks.stream()
                            .flatMap(task -> app.ownChangelogs(task).stream())
                            .toList(),
                    new ListOffsetsOptions().timeoutMs(LOOKUP_TIMEOUT_MS)));
            tasks.forEach(task -> app.ownChangelogs(task)
                    .forEach(changelog -> sums.merge(task, ends.getOrDefault(changelog, 0L), Long::sum)));
            if (tasks.stream().anyMatch(task -> !app.sourceChangelogs(task).isEmpty())) {
                Map<TopicPartition, Long> committed = Instance.await(
                        app.committedOffsets(new ListConsumerGroupOffsetsOptions().timeoutMs(LOOKUP_TIMEOUT_MS)));
                tasks.forEach(task -> app.sourceChangelogs(task)
                        .forEach(input -> sums.merge(task, committed.getOrDefault(input, 0L), Long::sum)));
            }
        } catch (RetriableException e) {
            // Running tasks stay, others go to their most advanced copy, and warm-ups restore the balance later.
            tasks.stream()
                    .filter(task -> !app.part(task).changelogs().isEmpty())
                    .forEach(task -> sums.put(task, GroupMessages.CAUGHT_UP));
        }
        return sums;
    }
}
