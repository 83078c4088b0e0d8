package io.ottla.streams.topology;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.state.StoreBuilder;

/** The nodes and stores of one kind of task, with full topic names. Parents precede their children. */
public record Subtopology(
        int id,
        boolean global,
        List<NodeSpec> nodes,
        Map<String, List<String>> parents,
        Map<String, StoreBuilder<?>> stores,
        Map<String, String> changelogs) {
    /** The source nodes. */
    public Stream<SourceSpec> sources() {
        return nodes.stream().filter(SourceSpec.class::isInstance).map(SourceSpec.class::cast);
    }

    /** The sources from which records reach the nodes with these names. */
    Stream<SourceSpec> sourcesAbove(Predicate<String> chosen) {
        Set<String> reached = new HashSet<>();
        for (int i = nodes.size() - 1; i >= 0; i--) {
            String name = nodes.get(i).name();
            if (reached.contains(name) || chosen.test(name)) {
                reached.addAll(parents.getOrDefault(name, List.of()));
            }
        }
        return sources().filter(source -> reached.contains(source.name()));
    }

    /** The inputs that are named, including repartition topics. */
    public Set<String> sourceTopics() {
        return sources().flatMap(source -> source.topics().stream()).collect(Collectors.toSet());
    }

    /** The patterns of the other inputs. */
    public List<Pattern> sourcePatterns() {
        return sources().map(SourceSpec::pattern).filter(Objects::nonNull).toList();
    }

    /** The outputs that are known before a record is sent. */
    public Set<String> sinkTopics() {
        return nodes.stream()
                .map(node -> node instanceof SinkSpec sink ? sink.topic() : null)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Whether a source reads this topic. */
    public boolean reads(String topic) {
        return sources().anyMatch(source -> source.reads(topic));
    }

    /** Whether every store has a changelog. */
    public boolean restorable() {
        return changelogs.keySet().containsAll(stores.keySet());
    }

    /** Whether the store writes a changelog of its own, rather than being restored from an input. */
    public boolean logs(String store) {
        return changelogs.containsKey(store) && !sourceTopics().contains(changelogs.get(store));
    }
}
