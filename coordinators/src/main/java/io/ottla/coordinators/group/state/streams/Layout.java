package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.MetadataWatch;
import io.ottla.coordinators.group.state.streams.StreamsStatus.Kind;
import io.ottla.coordinators.group.state.streams.Topology.InternalTopic;
import io.ottla.coordinators.group.state.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A topology on the cluster's topics at one moment.
 *
 * @param topology with the partition counts of its internal topics, if it is ready
 * @param hash changes when one of its topics does
 * @param taskCounts by subtopology; empty unless it is ready
 * @param missing the internal topics to create
 * @param obstacle why it is not ready
 */
record Layout(
        Topology topology,
        long hash,
        Map<String, Integer> taskCounts,
        List<InternalTopic> missing,
        Optional<StreamsStatus> obstacle) {

    /** A topology of some KB can describe millions of tasks, and an assignment holds each as objects (safety rule X1). */
    private static final int MAX_TASKS = 100_000;

    static Layout of(Topology topology, TopicsView topics) {
        Layout empty = new Layout(
                topology, MetadataWatch.hash(topology.topics(), topics), Map.of(), List.of(), Optional.empty());
        List<String> absent = topology.subtopologies().stream()
                .flatMap(part -> part.sources().stream())
                .filter(name -> topics.topic(name).isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (!absent.isEmpty()) {
            return empty.blocked(
                    Kind.MISSING_SOURCE_TOPICS,
                    "Source topics are missing: " + StreamsStatus.some(absent) + ".",
                    List.of());
        }
        PartitionCounts counts = new PartitionCounts(topology, name -> partitions(topics, name));
        return counts.complete()
                .map(conflict -> empty.blocked(Kind.INCORRECTLY_PARTITIONED_TOPICS, conflict, List.of()))
                .orElseGet(() -> empty.sized(counts, topics));
    }

    private Layout sized(PartitionCounts counts, TopicsView topics) {
        long allTasks =
                topology.subtopologies().stream().mapToLong(counts::tasks).sum();
        if (allTasks > MAX_TASKS) {
            return blocked(
                    Kind.INCORRECTLY_PARTITIONED_TOPICS,
                    "The partitions of the topics give the topology " + allTasks + " tasks, but a group may have "
                            + MAX_TASKS + ".",
                    List.of());
        }
        List<Subtopology> parts = topology.subtopologies().stream()
                .map(part -> sized(part, counts))
                .toList();
        SortedMap<String, InternalTopic> absent = new TreeMap<>();
        for (InternalTopic topic :
                parts.stream().flatMap(Subtopology::internalTopics).toList()) {
            int found = partitions(topics, topic.name());
            if (found == 0) {
                absent.put(topic.name(), topic);
            } else if (found != topic.partitions()) {
                return blocked(
                        Kind.INCORRECTLY_PARTITIONED_TOPICS,
                        "The internal topic " + topic.name() + " has " + found + " partitions, but needs "
                                + topic.partitions() + ".",
                        List.of());
            }
        }
        if (!absent.isEmpty()) {
            return blocked(
                    Kind.MISSING_INTERNAL_TOPICS,
                    "Internal topics are missing: " + StreamsStatus.some(absent.keySet()) + ".",
                    List.copyOf(absent.values()));
        }
        Map<String, Integer> tasks = parts.stream().collect(Collectors.toMap(Subtopology::id, counts::tasks));
        return new Layout(new Topology(topology.epoch(), parts), hash, tasks, List.of(), Optional.empty());
    }

    private static Subtopology sized(Subtopology part, PartitionCounts counts) {
        Function<List<InternalTopic>, List<InternalTopic>> size = topics -> topics.stream()
                .map(topic -> topic.with(counts.of(topic.name())))
                .toList();
        return new Subtopology(
                part.id(),
                part.sources(),
                part.sourcePatterns(),
                size.apply(part.changelogs()),
                part.repartitionSinks(),
                size.apply(part.repartitionSources()),
                part.copartitioned());
    }

    private Layout blocked(Kind kind, String detail, List<InternalTopic> absent) {
        return new Layout(topology, hash, Map.of(), absent, Optional.of(new StreamsStatus(kind, detail)));
    }

    static int partitions(TopicsView topics, String name) {
        return topics.topic(name).map(TopicFacts::partitions).orElse(0);
    }

    boolean isReady() {
        return obstacle.isEmpty();
    }

    boolean has(Task task) {
        return task.partition() >= 0 && task.partition() < taskCounts.getOrDefault(task.subtopology(), 0);
    }

    /** The tasks of the subtopologies that pass the test. */
    List<Task> tasks(Predicate<Subtopology> wanted) {
        return topology.subtopologies().stream()
                .filter(wanted)
                .flatMap(part -> IntStream.range(0, taskCounts.getOrDefault(part.id(), 0))
                        .mapToObj(partition -> new Task(part.id(), partition)))
                .toList();
    }
}
