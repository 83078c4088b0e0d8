package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.topology.Subtopology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;
import org.jspecify.annotations.Nullable;

/**
 * One assignment by the leader of a classic group. During a rolling deployment the group runs the version that has the most instances.
 * Another member gets only tasks of those sub-topologies that read the same topics in its version. A leader whose own version
 * is refused ends alone.
 */
final class Rebalance {
    private final Instance app;
    private final Cluster seen;
    private final GroupSubscription group;
    private final Inputs own;
    private final Map<String, Join> joins = new TreeMap<>();
    private final Map<String, Assignment> result = new HashMap<>();
    private final Map<TopicPartition, TaskId> taskOf = new HashMap<>();
    private final List<StickyAssignment.Member> members = new ArrayList<>();

    /** The version whose tasks are assigned. */
    private Inputs running;

    private TaskMap taskMap = TaskMap.EMPTY;

    /** The cluster is the metadata of the leader's consumer, which covers the topics of all members. */
    Rebalance(Instance app, Cluster seen, GroupSubscription group) {
        this.app = app;
        this.seen = seen;
        this.group = group;
        own = Inputs.of(app.plan().subtopologies());
        running = own;
        group.groupSubscription().forEach((id, subscription) -> joins.put(id, Join.decode(subscription.userData())));
    }

    /** Prepares the topics of the leader's version, and answers every member. Blocks. */
    GroupAssignment run(Supplier<Map<String, Integer>> prepareTopics, Optional<TaskAssignor> custom) {
        Inputs incumbent = incumbent().orElseThrow().inputs();
        Predicate<Join> stranger = join -> !join.inputs().related(incumbent);
        String taken = "a running application with the same application.id reads " + incumbent.text()
                + "; stop it or use another id";
        if (joins.values().stream().anyMatch(join -> join.shutdown() && !stranger.test(join))) {
            refuse(stranger, Answer.Refusal.TOPOLOGY, taken);
            refuse(
                    join -> true,
                    Answer.Refusal.SHUTDOWN,
                    "An instance failed and asked the whole application to shut down");
            return new GroupAssignment(result);
        }
        if (!own.related(incumbent)) {
            return withoutLeader(Answer.Refusal.TOPOLOGY, taken);
        }
        Map<String, Integer> counts;
        try {
            counts = prepareTopics.get();
        } catch (MissingSourceTopicException e) {
            return withoutLeader(Answer.Refusal.MISSING_SOURCE, e.getMessage());
        } catch (TopologyException e) {
            return withoutLeader(
                    Answer.Refusal.TOPOLOGY, String.valueOf(e.getMessage()).replace("Invalid topology: ", ""));
        }
        refuse(stranger, Answer.Refusal.TOPOLOGY, taken);
        if (custom.isPresent()) {
            // An application's assignor needs the topology of the tasks, and the leader has only its own.
            choose(own, counts);
            return byApplication(custom.get());
        }
        chooseLargest(counts);
        return sticky();
    }

    private List<Version> versions() {
        return Version.among(joins, group.groupSubscription());
    }

    /** The version that was there first, as far as the members can tell. */
    private Optional<Version> incumbent() {
        return versions().stream()
                .max(Comparator.comparing(Version::standing)
                        .thenComparingInt(Version::instances)
                        .thenComparing(this::isOwn));
    }

    private boolean isOwn(Version version) {
        return version.inputs().equals(own);
    }

    /** Of two versions with equally many instances, the one that runs goes on. */
    private void chooseLargest(Map<String, Integer> ownCounts) {
        Comparator<Version> order = Comparator.comparingInt(Version::instances)
                .thenComparing(version -> version.standing() == Join.Standing.RUNS)
                .thenComparing(this::isOwn);
        for (Version version : versions().stream().sorted(order.reversed()).toList()) {
            Map<String, Integer> counts = isOwn(version) ? ownCounts : countsOf(version);
            if (isOwn(version) || version.canRun(counts)) {
                choose(version.inputs(), counts);
                return;
            }
        }
    }

    private Map<String, Integer> countsOf(Version version) {
        Map<String, Integer> counts = app.brokers().partitionCounts(version.topics());
        seen.topics().stream()
                .filter(version.topics()::contains)
                .forEach(topic ->
                        counts.merge(topic, seen.partitionsForTopic(topic).size(), Math::max));
        return counts;
    }

    private void choose(Inputs version, Map<String, Integer> counts) {
        running = version;
        taskMap = TaskMap.of(counts);
        counts.forEach((topic, count) -> partOf(topic).ifPresent(part -> {
            for (int number = 0; number < count; number++) {
                taskOf.put(new TopicPartition(topic, number), new TaskId(part, number));
            }
        }));
        joins.forEach((id, join) -> members.add(member(id, join)));
    }

    private Optional<Integer> partOf(String topic) {
        return running.equals(own)
                ? app.plan().subtopologies().stream()
                        .filter(part -> part.reads(topic))
                        .findFirst()
                        .map(Subtopology::id)
                : running.partOf(topic);
    }

    /** The other instances keep their tasks until one of them leads. Those that are new check their own topics. */
    private GroupAssignment withoutLeader(Answer.Refusal refusal, @Nullable String reason) {
        refuse(join -> join.process().equals(app.processId()) && join.inputs().equals(own), refusal, reason);
        incumbent().ifPresent(version -> choose(version.inputs(), countsOf(version)));
        Map<String, StickyAssignment.Share> kept = new TreeMap<>();
        for (StickyAssignment.Member member : members) {
            var share = new StickyAssignment.Share();
            member.active().stream()
                    .filter(task -> member.subtopologies().contains(task.subtopology()))
                    .forEach(share.active()::add);
            share.standby().addAll(member.standby());
            kept.put(member.id(), share);
        }
        return answer(kept, Map.of(), false);
    }

    private void refuse(Predicate<Join> whom, Answer.Refusal refusal, @Nullable String reason) {
        joins.forEach((id, join) -> {
            if (whom.test(join)) {
                result.put(
                        id,
                        new Assignment(
                                List.of(), Answer.refuse(refusal, reason, join).encode()));
            }
        });
        joins.values().removeIf(whom);
    }

    private Set<TaskId> ownedBy(Subscription subscription) {
        return subscription.ownedPartitions().stream()
                .flatMap(input -> Stream.ofNullable(taskOf.get(input)))
                .collect(Collectors.toSet());
    }

    private StickyAssignment.Member member(String id, Join join) {
        return new StickyAssignment.Member(
                id,
                join.process(),
                ownedBy(Objects.requireNonNull(group.groupSubscription().get(id))),
                join.standby(),
                join.offsets(),
                running.commonParts(join.inputs(), app.settings().applicationId()),
                join.tags());
    }

    private GroupAssignment sticky() {
        Set<TaskId> tasks = new HashSet<>(taskOf.values());
        Settings settings = app.settings();
        var limits = new StickyAssignment.Limits(
                settings.acceptableLag(), settings.standbys(), settings.warmups(), settings.spreadTags());
        // The leader does not know the changelogs of another version.
        Map<TaskId, Long> ends = running.equals(own)
                ? ChangelogEnds.sums(app, tasks)
                : tasks.stream().collect(Collectors.toMap(task -> task, task -> Join.CAUGHT_UP));
        return answer(StickyAssignment.assign(members, tasks, ends, limits), Map.of(), true);
    }

    /** The application's assignor sees only the instances that can run every task. */
    private GroupAssignment byApplication(TaskAssignor assignor) {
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
        return custom.confirm(answer(shares, custom.followUps(), true));
    }

    /** Another rebalance follows unless the leader stays. */
    private GroupAssignment answer(
            Map<String, StickyAssignment.Share> shares, Map<String, Long> followUps, boolean leaderStays) {
        String topics = leaderStays && running.equals(own) ? ClassicProtocol.internalTopics(app) : "";
        Map<String, Set<TaskId>> owned = new HashMap<>();
        group.groupSubscription().forEach((id, subscription) -> owned.put(id, ownedBy(subscription)));
        shares.forEach((id, share) ->
                announce(Objects.requireNonNull(joins.get(id)).endpoint().trim(), share, taskMap));
        shares.forEach((id, share) -> {
            Join join = Objects.requireNonNull(joins.get(id));
            boolean settled = !holdBack(id, share, owned) && leaderStays;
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
    private static boolean holdBack(String id, StickyAssignment.Share share, Map<String, Set<TaskId>> owned) {
        List<TaskId> waiting = share.active().stream()
                .filter(task -> owned.entrySet().stream()
                        .anyMatch(other ->
                                !other.getKey().equals(id) && other.getValue().contains(task)))
                .toList();
        waiting.forEach(share.active()::remove);
        share.standby().addAll(waiting);
        return !waiting.isEmpty();
    }

    private String notice(Join join) {
        return join.inputs().equals(running)
                ? ""
                : "This instance reads " + join.inputs().text() + ", but its group runs the version that reads "
                        + running.text()
                        + ". Until most instances have its version, it runs only the sub-topologies on which both agree,"
                        + " and none if their repartition topics differ";
    }
}
