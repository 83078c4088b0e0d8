package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.streams.Topology.Copartitioned;
import io.ottla.coordinators.group.state.streams.Topology.InternalTopic;
import io.ottla.coordinators.group.state.streams.Topology.Subtopology;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the partition counts of a topology's internal topics, by the rules of the classic protocol.
 *
 * <p>Under these rules a count can depend on the order in which a client visits the subtopologies. So a repartition topic that exists
 * keeps its count if some input has the same, and an application keeps its topics when it changes the protocol.
 */
final class PartitionCounts {
    private final Topology topology;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> flexible = new HashSet<>();
    private final Set<String> kept = new HashSet<>();

    /** Gives each repartition topic its own count, or else the largest count among the inputs of the first subtopology that writes it. */
    PartitionCounts(Topology topology, ToIntFunction<String> existing) {
        this.topology = topology;
        for (Subtopology part : topology.subtopologies()) {
            part.sources().forEach(name -> counts.put(name, existing.applyAsInt(name)));
            for (InternalTopic topic : part.repartitionSources()) {
                if (topic.partitions() > 0) {
                    counts.put(topic.name(), topic.partitions());
                } else {
                    flexible.add(topic.name());
                }
            }
        }
        Set<Integer> given = Set.copyOf(counts.values());
        for (String name : flexible) {
            if (given.contains(existing.applyAsInt(name))) {
                counts.putIfAbsent(name, existing.applyAsInt(name));
                kept.add(name);
            }
        }
        int known;
        do {
            known = counts.size();
            for (Subtopology part : topology.subtopologies()) {
                int tasks = tasks(part);
                if (tasks > 0) {
                    part.repartitionSinks().forEach(sink -> counts.putIfAbsent(sink, tasks));
                }
            }
        } while (counts.size() > known);
    }

    /** A repartition topic whose count follows from nothing. */
    static Optional<String> undecidable(Topology topology) {
        Set<String> sources = topology.subtopologies().stream()
                .flatMap(part -> part.sources().stream())
                .collect(Collectors.toSet());
        PartitionCounts trial = new PartitionCounts(topology, name -> sources.contains(name) ? 1 : 0);
        return trial.flexible.stream().filter(name -> trial.of(name) == 0).min(Comparator.naturalOrder());
    }

    /** Aligns copartitioned topics, and then sizes the changelogs. Returns the conflict if there is one. */
    Optional<String> complete() {
        for (Subtopology part : topology.subtopologies()) {
            for (Copartitioned group : part.copartitioned()) {
                SortedMap<String, Integer> fixed = align(Stream.concat(
                                group.sources().stream().map(part.sources()::get),
                                group.repartitionSources().stream()
                                        .map(index -> part.repartitionSources()
                                                .get(index)
                                                .name()))
                        .toList());
                if (Set.copyOf(fixed.values()).size() > 1) {
                    return Optional.of("These topics need the same number of partitions: " + fixed + ".");
                }
            }
        }
        for (Subtopology part : topology.subtopologies()) {
            int tasks = tasks(part);
            part.changelogs().forEach(topic -> counts.merge(topic.name(), tasks, Math::max));
        }
        return Optional.empty();
    }

    /** Returns the counts of those that cannot be changed. */
    private SortedMap<String, Integer> align(List<String> names) {
        SortedMap<String, Integer> fixed = new TreeMap<>();
        names.stream().filter(name -> !flexible.contains(name)).forEach(name -> fixed.put(name, of(name)));
        List<String> existing = names.stream().filter(kept::contains).toList();
        Collection<String> deciding = fixed.isEmpty() ? existing : fixed.keySet();
        int common = largest(deciding.isEmpty() ? names.stream() : deciding.stream());
        names.stream().filter(flexible::contains).forEach(name -> counts.put(name, common));
        return fixed;
    }

    /** The count of a topic; 0 if it is not known. */
    int of(String topic) {
        return counts.getOrDefault(topic, 0);
    }

    int tasks(Subtopology part) {
        return largest(part.inputs());
    }

    private int largest(Stream<String> topics) {
        return topics.mapToInt(this::of).max().orElse(0);
    }
}
