package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.topics.InternalTopics;
import io.ottla.streams.topology.Subtopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;
import org.jspecify.annotations.Nullable;

/**
 * One assignment by the leader of a classic group. The leader's topology counts. During a rolling deployment a member
 * gets only tasks of those sub-topologies that read the same topics in its version.
 */
final class Rebalance {
    private final Instance app;
    private final GroupSubscription group;
    private final Inputs inputs;
    private final Map<String, Join> joins = new TreeMap<>();
    private final Map<String, Assignment> result = new HashMap<>();
    private final Map<TopicPartition, TaskId> taskOf = new HashMap<>();
    private final List<StickyAssignment.Member> members = new ArrayList<>();

    Rebalance(Instance app, GroupSubscription group) {
        this.app = app;
        this.group = group;
        inputs = Inputs.of(app.plan().subtopologies());
    }

    /** Prepares the topics and answers every member. Blocks. */
    GroupAssignment run(Supplier<Map<String, Integer>> prepareTopics, Optional<TaskAssignor> custom) {
        group.groupSubscription().forEach(this::admit);
        if (joins.values().stream().anyMatch(Join::shutdown)) {
            return refuseAll(
                    Answer.Refusal.SHUTDOWN, "An instance failed and asked the whole application to shut down");
        }
        TaskMap taskMap;
        try {
            taskMap = TaskMap.of(prepareTopics.get());
        } catch (MissingSourceTopicException e) {
            return refuseAll(Answer.Refusal.MISSING_SOURCE, e.getMessage());
        } catch (InternalTopics.RenamedStore e) {
            return withoutLeader(reason(e), TaskMap.of(e.counts));
        } catch (TopologyException e) {
            return refuseAll(Answer.Refusal.TOPOLOGY, reason(e));
        }
        listTasks(taskMap);
        joins.forEach((id, join) -> members.add(member(id, join)));
        return custom.map(assignor -> byApplication(assignor, taskMap)).orElseGet(() -> sticky(taskMap));
    }

    private static String reason(TopologyException refusal) {
        return String.valueOf(refusal.getMessage()).replace("Invalid topology: ", "");
    }

    /** The other instances keep their tasks until one of them leads. Those that are new check their own topics. */
    private GroupAssignment withoutLeader(String reason, TaskMap taskMap) {
        listTasks(taskMap);
        Map<String, StickyAssignment.Share> kept = new TreeMap<>();
        joins.forEach((id, join) -> {
            if (join.process().equals(app.processId())) {
                refuse(id, Answer.refuse(Answer.Refusal.TOPOLOGY, reason, join));
            } else {
                var share = new StickyAssignment.Share();
                StickyAssignment.Member member = member(id, join);
                share.active().addAll(member.active());
                share.active().removeIf(task -> !member.subtopologies().contains(task.subtopology()));
                share.standby().addAll(join.standby());
                kept.put(id, share);
            }
        });
        return answer(kept, taskMap, Map.of(), "");
    }

    private void admit(String id, Subscription subscription) {
        Join join = Join.decode(subscription.userData());
        if (join.inputs().related(inputs)) {
            joins.put(id, join);
        } else {
            String reason = "a running application with the same application.id reads " + inputs.text()
                    + "; stop it or use another id";
            refuse(id, Answer.refuse(Answer.Refusal.TOPOLOGY, reason, join));
        }
    }

    private GroupAssignment refuseAll(Answer.Refusal refusal, @Nullable String reason) {
        joins.forEach((id, join) -> refuse(id, Answer.refuse(refusal, reason, join)));
        return new GroupAssignment(result);
    }

    private void refuse(String id, Answer answer) {
        result.put(id, new Assignment(List.of(), answer.encode()));
    }

    private void listTasks(TaskMap taskMap) {
        for (Subtopology part : app.plan().subtopologies()) {
            for (int number = 0; number < taskMap.taskCount(part); number++) {
                TaskId task = new TaskId(part.id(), number);
                taskMap.inputs(part, number).forEach(input -> taskOf.put(input, task));
            }
        }
    }

    private StickyAssignment.Member member(String id, Join join) {
        Set<TaskId> owned = Objects.requireNonNull(group.groupSubscription().get(id)).ownedPartitions().stream()
                .flatMap(input -> Stream.ofNullable(taskOf.get(input)))
                .collect(Collectors.toSet());
        return new StickyAssignment.Member(
                id,
                join.process(),
                owned,
                join.standby(),
                join.offsets(),
                inputs.commonParts(join.inputs(), app.settings().applicationId()),
                join.tags());
    }

    private GroupAssignment sticky(TaskMap taskMap) {
        Set<TaskId> tasks = new HashSet<>(taskOf.values());
        Settings settings = app.settings();
        var limits = new StickyAssignment.Limits(
                settings.acceptableLag(), settings.standbys(), settings.warmups(), settings.spreadTags());
        return answer(
                StickyAssignment.assign(members, tasks, ChangelogEnds.sums(app, tasks), limits), taskMap, Map.of());
    }

    /** The application's assignor sees only the instances that can run every task. */
    private GroupAssignment byApplication(TaskAssignor assignor, TaskMap taskMap) {
        var view = new ApplicationView(
                app,
                taskMap,
                members.stream()
                        .filter(member -> member.subtopologies().size()
                                == app.plan().subtopologies().size())
                        .toList(),
                joins,
                group.groupSubscription());
        var custom = new CustomAssignment(assignor, view, group);
        Map<String, StickyAssignment.Share> shares = new TreeMap<>(custom.shares());
        members.forEach(member -> shares.putIfAbsent(member.id(), new StickyAssignment.Share()));
        return custom.confirm(answer(shares, taskMap, custom.followUps()));
    }

    private GroupAssignment answer(
            Map<String, StickyAssignment.Share> shares, TaskMap taskMap, Map<String, Long> followUps) {
        return answer(shares, taskMap, followUps, ClassicProtocol.internalTopics(app));
    }

    private GroupAssignment answer(
            Map<String, StickyAssignment.Share> shares, TaskMap taskMap, Map<String, Long> followUps, String topics) {
        shares.forEach((id, share) ->
                announce(Objects.requireNonNull(joins.get(id)).endpoint().trim(), share, taskMap));

        shares.forEach((id, share) -> {
            Join join = Objects.requireNonNull(joins.get(id));
            boolean settled = !holdBack(id, share);
            List<TopicPartition> partitions = taskOf.keySet().stream()
                    .filter(input -> share.active().contains(taskOf.get(input)))
                    .toList();
            Answer answer = new Answer(
                    Answer.Refusal.NONE,
                    notice(join),
                    share,
                    taskMap,
                    settled,
                    join.fingerprint(),
                    topics,
                    followUps.getOrDefault(id, Answer.NEVER));
            result.put(id, new Assignment(partitions, answer.encode()));
        });
        return new GroupAssignment(result);
    }

    private static void announce(String endpoint, StickyAssignment.Share share, TaskMap taskMap) {
        if (!endpoint.isEmpty()) {
            taskMap.active().computeIfAbsent(endpoint, key -> new TreeSet<>()).addAll(share.active());
            taskMap.standby().computeIfAbsent(endpoint, key -> new TreeSet<>()).addAll(share.standby());
        }
    }

    /** A task's old owner must commit first. Until it has rejoined, the new owner keeps its copy as a standby. */
    private boolean holdBack(String id, StickyAssignment.Share share) {
        List<TaskId> waiting = share.active().stream()
                .filter(task -> members.stream()
                        .anyMatch(other ->
                                !other.id().equals(id) && other.active().contains(task)))
                .toList();
        waiting.forEach(share.active()::remove);
        share.standby().addAll(waiting);
        return !waiting.isEmpty();
    }

    private String notice(Join join) {
        return join.inputs().equals(inputs)
                ? ""
                : "This instance reads " + join.inputs().text() + ", but the leader of its group reads " + inputs.text()
                        + ". Until all instances have the same version, it runs only the sub-topologies on which both agree,"
                        + " and none if their repartition topics differ";
    }
}
