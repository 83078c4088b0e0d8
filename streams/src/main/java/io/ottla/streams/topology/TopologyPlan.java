package io.ottla.streams.topology;

import io.ottla.streams.store.DslDefaults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A topology resolved against the settings of one application. */
public final class TopologyPlan {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyPlan.class);

    private final Graph original;
    private final @Nullable Graph earlier;
    private final Graph graph;
    private final Layout layout;
    private final StreamsConfig config;
    private final StreamsConfig taskConfig;
    private final String prefix;
    private final boolean caching;
    private final DslStoreSuppliers defaults;
    private final Map<String, StoreBuilder<?>> builders = new HashMap<>();
    private final List<Subtopology> subtopologies = new ArrayList<>();
    private final @Nullable Subtopology global;

    private TopologyPlan(Graph original, @Nullable Graph earlier, Layout wanted, StreamsConfig config) {
        this.original = original;
        this.earlier = earlier;
        this.config = config;
        layout = earlier == null ? Layout.KAFKA : wanted;
        graph = earlier != null && wanted == Layout.EARLIER ? earlier : original;
        taskConfig = graph.config == null
                ? config
                : TaskOverrides.apply(graph.config.topologyName, graph.config.topologyOverrides, config);
        caching = new TopologyConfig(config).cacheSize > 0 && new TopologyConfig(taskConfig).cacheSize > 0;
        prefix = config.getString("application.id") + "-";
        DslStoreSuppliers suppliers = Optional.ofNullable(graph.config)
                .flatMap(TopologyConfig::resolveDslStoreSuppliers)
                .or(() -> new TopologyConfig(config).resolveDslStoreSuppliers())
                .orElse(BuiltInDslStoreSuppliers.ROCKS_DB);
        defaults = DslDefaults.of(suppliers, config.getString(StreamsConfig.DSL_STORE_FORMAT_CONFIG));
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
    }

    /** Plans the topology in the layout that the settings demand, or else in Kafka's. */
    public static TopologyPlan of(Topology topology, StreamsConfig config) {
        Graph graph = topology.graph();
        if (config.getBoolean(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG)
                && !graph.unnamed.isEmpty()) {
            LOG.warn(
                    "These stores and topics have generated names: {}. {} refuses them only if it is set in the TopologyConfig"
                            + " of the StreamsBuilder",
                    graph.unnamed,
                    StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG);
        }
        return new TopologyPlan(
                graph,
                graph.inEarlierLayout().orElse(null),
                Layout.configured(config).orElse(Layout.KAFKA),
                config);
    }

    /** Whether the layouts differ in edges, topics or task ids, so that it matters which of them wrote the state. */
    public boolean layoutsDiffer() {
        return earlier != null;
    }

    /** The layout of this plan. It is Kafka's if the layouts do not differ. */
    public Layout layout() {
        return layout;
    }

    /** The plan of the same topology in a layout. Stores and changelogs have the same names in both. */
    public TopologyPlan in(Layout wanted) {
        return wanted == layout || earlier == null ? this : new TopologyPlan(original, earlier, wanted, config);
    }

    /** The settings for tasks: those of the application, with the overrides of a named TopologyConfig. */
    public StreamsConfig taskConfig() {
        return taskConfig;
    }

    /** Refuses a topic that the patterns of several sources match. Call it for each topic that is found for a pattern. */
    public void requireOneSource(String topic) {
        List<String> readers = subtopologies.stream()
                .flatMap(Subtopology::sources)
                .filter(source -> source.reads(topic))
                .map(source -> source.name() + " (" + source.pattern() + ")")
                .toList();
        if (readers.size() > 1) {
            throw new TopologyException("Topic " + topic + " matches the patterns of several sources: " + readers);
        }
    }

    /** The sub-topologies that have tasks, in the order of their ids. */
    public List<Subtopology> subtopologies() {
        return subtopologies;
    }

    /** The nodes of all global stores, or null if there are none. */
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

    /** The sets of topics that must have equal partition counts. */
    public List<Set<String>> copartitionGroups() {
        return graph.copartitioned.stream()
                .map(group -> group.stream().map(this::fullName).collect(Collectors.toSet()))
                .toList();
    }

    /** The reset policy of the topic's source, or null for the consumer's. */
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

    /** The named inputs of a store. Spring Cloud Stream calls this method by its name. */
    public List<String> sourceTopicsForStore(String store) {
        return sourcesOf(store).flatMap(source -> source.topics().stream()).toList();
    }

    /** The sources from which records reach a node that has this store. Its task may have further ones. */
    public Stream<SourceSpec> sourcesOf(String store) {
        return Stream.concat(subtopologies.stream(), Stream.ofNullable(global))
                .filter(part -> part.stores().containsKey(store))
                .flatMap(part -> part.sourcesAbove(node -> graph.storesOf(node).contains(store)));
    }

    private String fullName(String topic) {
        return graph.internalTopics.containsKey(topic) ? prefix + topic : topic;
    }

    private Subtopology resolve(int id, List<String> names) {
        Map<String, StoreBuilder<?>> stores = new LinkedHashMap<>();
        Map<String, String> changelogs = new LinkedHashMap<>();
        names.stream().flatMap(name -> graph.storesOf(name).stream()).distinct().forEach(store -> {
            StoreBuilder<?> builder = builders.computeIfAbsent(
                    store, _ -> Objects.requireNonNull(graph.stores.get(store)).apply(defaults));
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
