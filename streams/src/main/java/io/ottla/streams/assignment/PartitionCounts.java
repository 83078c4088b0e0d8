package io.ottla.streams.assignment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.errors.TopologyException;

/**
 * Derives the partition counts of repartition topics as Kafka Streams does. A topic gets the largest count among the
 * inputs of its writers that are known when its turn comes, so the order of the stages matters. Joined topics are
 * made equal afterwards.
 */
public final class PartitionCounts {
    /** The topics that one sub-topology reads and writes. */
    public record Stage(Set<String> sources, Set<String> sinks) {}

    private final Map<String, Integer> fixed;
    private final List<Stage> stages;

    /** The topics without a fixed count, in the order of their turns. */
    private final List<String> derived;

    private PartitionCounts(Map<String, Integer> fixed, Set<String> repartitions, List<Stage> stages) {
        this.fixed = fixed;
        this.stages = stages;
        derived = Stream.concat(stages.stream().flatMap(stage -> stage.sources().stream()), repartitions.stream())
                .filter(topic -> repartitions.contains(topic) && !fixed.containsKey(topic))
                .distinct()
                .toList();
    }

    /**
     * Returns the counts of all topics. A repartition topic that exists keeps its count if any order of the stages gives it.
     *
     * @param fixed the counts of input topics, and those that the user enforces
     * @param existing the counts of the repartition topics that exist
     */
    public static Map<String, Integer> resolve(
            Map<String, Integer> fixed,
            Set<String> repartitions,
            List<Stage> stages,
            List<Set<String>> joined,
            Map<String, Integer> existing) {
        var run = new PartitionCounts(fixed, repartitions, stages);
        Map<String, Integer> counts = run.inOrder();
        Map<String, Set<Integer>> possible = run.inAnyOrder();
        Stream.concat(run.derived.stream().map(Set::of), joined.stream()).forEach(group -> {
            int count = run.fixedCount(group)
                    .or(() -> keptCount(group, possible, existing))
                    .orElseGet(() -> largest(group, counts));
            group.forEach(topic -> counts.put(topic, count));
        });
        return counts;
    }

    private Stream<String> upstream(String topic) {
        return stages.stream()
                .filter(stage -> stage.sinks().contains(topic))
                .flatMap(stage -> stage.sources().stream());
    }

    private Map<String, Integer> inOrder() {
        Map<String, Integer> counts = new HashMap<>(fixed);
        for (int round = 0; round < derived.size(); round++) {
            for (String topic : derived) {
                upstream(topic)
                        .filter(counts::containsKey)
                        .mapToInt(source -> counts.getOrDefault(source, 0))
                        .max()
                        .ifPresent(count -> counts.putIfAbsent(topic, count));
            }
        }
        return counts;
    }

    /** A fixed count upstream is always known. A derived one may or may not be. */
    private Map<String, Set<Integer>> inAnyOrder() {
        Map<String, Set<Integer>> possible = new HashMap<>();
        for (int round = 0; round < derived.size(); round++) {
            for (String topic : derived) {
                int least = largest(upstream(topic).collect(Collectors.toSet()), fixed);
                possible.put(
                        topic,
                        Stream.concat(
                                        Stream.of(least),
                                        upstream(topic)
                                                .flatMap(source -> possible.getOrDefault(source, Set.of()).stream()))
                                .map(count -> Math.max(least, count))
                                .collect(Collectors.toSet()));
            }
        }
        return possible;
    }

    private Optional<Integer> fixedCount(Set<String> group) {
        Map<String, Integer> given = new TreeMap<>(fixed);
        given.keySet().retainAll(group);
        if (new HashSet<>(given.values()).size() > 1) {
            throw new TopologyException(
                    "joined topics must have equally many partitions, but have " + given + "; repartition one side");
        }
        return given.values().stream().findAny();
    }

    private static Optional<Integer> keptCount(
            Set<String> group, Map<String, Set<Integer>> possible, Map<String, Integer> existing) {
        return group.stream()
                .flatMap(topic -> Stream.ofNullable(existing.get(topic)))
                .filter(count -> group.stream()
                        .anyMatch(
                                topic -> possible.getOrDefault(topic, Set.of()).contains(count)))
                .max(Comparator.naturalOrder());
    }

    /** The largest count among the topics, or 0. */
    public static int largest(Set<String> topics, Map<String, Integer> counts) {
        return topics.stream()
                .mapToInt(topic -> counts.getOrDefault(topic, 0))
                .max()
                .orElse(0);
    }
}
