package io.ottla.streams.topology;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** A topology resolved against the settings of one application. */
public final class TopologyPlan {
    private final Graph graph;
    private final String prefix;
    private final boolean caching;
    private final DslStoreSuppliers defaults;
    private final List<Subtopology> subtopologies = new ArrayList<>();
    private final @Nullable Subtopology global;

    private TopologyPlan(Graph graph, StreamsConfig config) {
        this.graph = graph;
        caching = new TopologyConfig(config).cacheSize > 0;
        prefix = config.getString("application.id") + "-";
        defaults = Optional.ofNullable(graph.config)
                .flatMap(TopologyConfig::resolveDslStoreSuppliers)
                .or(() -> new TopologyConfig(config).resolveDslStoreSuppliers())
                .orElse(BuiltInDslStoreSuppliers.ROCKS_DB);
        List<String> globalNodes = new ArrayList<>();
        int id = 0;
        for (List<String> group : graph.groups()) {
            if (graph.globalSources.contains(group.get(0))) {
                globalNodes.addAll(group);
            } else {
                subtopologies.add(resolve(id, group));
            }
            id++;
        }
        global = globalNodes.isEmpty() ? null : resolve(-1, globalNodes);
        if (config.getBoolean("ensure.explicit.internal.resource.naming")) {
            List<String> generated = Stream.concat(
                            graph.stores.keySet().stream(), graph.internalTopics.keySet().stream())
                    .filter(Pattern.compile("[A-Z]-0\\d{9}").asPredicate())
                    .toList();
            if (!generated.isEmpty()) {
                throw new TopologyException("Give explicit names to these stores and topics: " + generated);
            }
        }
    }

    public static TopologyPlan of(Topology topology, StreamsConfig config) {
        return new TopologyPlan(topology.graph(), config);
    }

    public List<Subtopology> subtopologies() {
        return subtopologies;
    }

    public @Nullable Subtopology global() {
        return global;
    }

    /** The enforced partition count of each repartition topic, or null where it is derived. */
    public Map<String, Integer> repartitionTopics() {
        Map<String, Integer> topics = new LinkedHashMap<>();
        graph.internalTopics.forEach((topic, count) -> topics.put(prefix + topic, count));
        return topics;
    }

    /** The sinks whose partitions depend on the application's placement of windowed keys. */
    public List<SinkSpec> windowedSinks() {
        return subtopologies.stream()
                .flatMap(part -> part.nodes().stream())
                .flatMap(node ->
                        node instanceof SinkSpec sink && sink.followsPlacement() ? Stream.of(sink) : Stream.empty())
                .toList();
    }

    public List<Set<String>> copartitionGroups() {
        return graph.copartitioned.stream()
                .map(group -> group.stream().map(this::fullName).collect(Collectors.toSet()))
                .toList();
    }

    public @Nullable AutoOffsetReset resetPolicy(String topic) {
        return subtopologies.stream()
                .flatMap(Subtopology::sources)
                .filter(source -> source.reads(topic))
                .findFirst()
                .map(SourceSpec::reset)
                .orElse(null);
    }
    /** All global or all other nodes together, as the test driver runs them. */
    public Subtopology asOneTask(boolean globals) {
        Set<String> names = graph.groups().stream()
                .filter(group -> graph.globalSources.contains(group.get(0)) == globals)
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        return resolve(
                globals ? -1 : 0,
                graph.nodes.keySet().stream().filter(names::contains).toList());
    }

    /** Whether a global store is restored through its processor, which may transform the records. */
    public boolean reprocesses(String store) {
        return graph.reprocessed.contains(store);
    }

    /** The inputs of the tasks that hold a store. Spring Cloud Stream calls this method by its name. */
    public List<String> sourceTopicsForStore(String store) {
        return Stream.concat(subtopologies.stream(), Stream.ofNullable(global))
                .filter(part -> part.stores().containsKey(store))
                .flatMap(part -> part.sourceTopics().stream())
                .toList();
    }

    private String fullName(String topic) {
        return graph.internalTopics.containsKey(topic) ? prefix + topic : topic;
    }

    private Subtopology resolve(int id, List<String> names) {
        Map<String, StoreBuilder<?>> stores = new LinkedHashMap<>();
        Map<String, String> changelogs = new LinkedHashMap<>();
        names.stream().flatMap(name -> graph.storesOf(name).stream()).distinct().forEach(store -> {
            StoreBuilder<?> builder =
                    Objects.requireNonNull(graph.stores.get(store)).apply(defaults);
            stores.put(store, builder);
            if (!caching) {
                builder.withCachingDisabled();
            }
            if (graph.restoreTopics.containsKey(store)) {
                builder.withLoggingDisabled();
                changelogs.put(store, graph.restoreTopics.get(store));
            } else if (builder.loggingEnabled()) {
                changelogs.put(store, prefix + store + "-changelog");
            }
        });
        return new Subtopology(
                id,
                id < 0,
                names.stream().map(graph.nodes::get).map(this::withFullNames).toList(),
                graph.parents,
                stores,
                changelogs);
    }

    private NodeSpec withFullNames(NodeSpec node) {
        if (node instanceof SourceSpec source) {
            return new SourceSpec(
                    source.name(),
                    source.topics().stream().map(this::fullName).toList(),
                    source.pattern(),
                    source.keys(),
                    source.values(),
                    source.extractor(),
                    source.reset());
        }
        return node instanceof SinkSpec sink && sink.topic() != null
                ? new SinkSpec(
                        sink.name(),
                        fullName(sink.topic()),
                        sink.extractor(),
                        sink.keys(),
                        sink.values(),
                        sink.partitioner())
                : node;
    }
}
