package io.ottla.streams.topology;

import io.ottla.streams.store.DslDefaults;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.ConnectedStoreProvider;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorSupplier;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.ProcessorWrapper;
import org.apache.kafka.streams.processor.internals.NoOpProcessorWrapper;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** A topology under construction. Internal topics do not carry the application id yet. */
public final class Graph {
    final Map<String, NodeSpec> nodes = new LinkedHashMap<>();
    final Map<String, List<String>> parents = new LinkedHashMap<>();
    final Map<String, Function<DslStoreSuppliers, StoreBuilder<?>>> stores = new HashMap<>();
    final Map<String, String> restoreTopics = new HashMap<>();
    final Set<String> reprocessed = new HashSet<>();
    final Map<String, Integer> internalTopics = new LinkedHashMap<>();
    final List<Set<String>> copartitioned = new ArrayList<>();
    final Set<String> globalSources = new HashSet<>();
    final @Nullable TopologyConfig config;
    private final Map<String, StoreBuilder<?>> userStores = new HashMap<>();
    /** The stores and topics of the DSL that have generated names. */
    final Set<String> unnamed = new LinkedHashSet<>();
    /** What a wrapper is shown of each store of the DSL: the same builder at each processor. */
    private final Map<String, StoreBuilder<?>> shownToWrapper = new HashMap<>();

    private final Set<String> dslNodes = new HashSet<>();
    private final Set<String> ambiguousStores = new TreeSet<>();
    private final @Nullable ProcessorWrapper wrapper;
    /** Whether this is the earlier layout of another graph, whose stores it has from the start. */
    private final boolean copy;

    private @Nullable Consumer<Graph> earlierWriter;

    /** Starts without nodes. Without settings there is no wrapper. */
    public Graph(@Nullable TopologyConfig config) {
        this.config = config;
        wrapper = config == null ? null : wrapper(config);
        copy = false;
    }

    private Graph(Graph original) {
        config = original.config;
        wrapper = original.wrapper;
        copy = true;
        stores.putAll(original.stores);
        userStores.putAll(original.userStores);
        shownToWrapper.putAll(original.shownToWrapper);
        restoreTopics.putAll(original.restoreTopics);
        reprocessed.addAll(original.reprocessed);
        globalSources.addAll(original.globalSources);
    }

    private static ProcessorWrapper wrapper(TopologyConfig config) {
        String setting = StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG;
        try {
            return config.getConfiguredInstance(setting, ProcessorWrapper.class);
        } catch (KafkaException e) {
            ConfigException refusal =
                    new ConfigException(setting, config.getClass(setting), "cannot make a ProcessorWrapper of it");
            refusal.initCause(e);
            throw refusal;
        }
    }

    /** Lets the DSL add its nodes. The second writer, if the layouts may differ, adds them all in the earlier one. */
    public void writeDsl(Runnable writer, @Nullable Consumer<Graph> earlier) {
        require(
                ambiguousStores.isEmpty(),
                "A different store has already been added with each of the names " + ambiguousStores);
        Set<String> before = Set.copyOf(nodes.keySet());
        writer.run();
        nodes.keySet().stream().filter(name -> !before.contains(name)).forEach(dslNodes::add);
        earlierWriter = earlier;
    }

    /** This topology in {@link Layout#EARLIER}. Empty if that has the same edges and tasks, or is no valid topology. */
    Optional<Graph> inEarlierLayout() {
        if (earlierWriter == null) {
            return Optional.empty();
        }
        Graph earlier = new Graph(this);
        try {
            boolean written = false;
            for (NodeSpec node : nodes.values()) {
                if (!dslNodes.contains(node.name())) {
                    earlier.add(
                            node,
                            Objects.requireNonNull(parents.get(node.name())).toArray(String[]::new));
                } else if (!written) {
                    earlierWriter.accept(earlier);
                    written = true;
                }
            }
        } catch (TopologyException neverRan) {
            return Optional.empty();
        }
        // The application may have connected more stores after the build.
        earlier.nodes.forEach((name, node) -> {
            if (node instanceof ProcessorSpec processor) {
                storesOf(name).stream().filter(userStores::containsKey).toList().forEach(processor.stores()::add);
            }
        });
        return Optional.of(earlier).filter(other -> !other.shape().equals(shape()));
    }

    /** The parents of each node, by sub-topology. */
    private List<Map<String, Set<String>>> shape() {
        return groups().stream()
                .map(group ->
                        group.stream().collect(Collectors.toMap(name -> name, name -> Set.copyOf(parents.get(name)))))
                .toList();
    }

    /** Refuses these generated names if the topology's settings demand explicit ones. */
    public void checkNames(Set<String> generated) {
        unnamed.addAll(generated);
        require(
                config == null || !config.ensureExplicitInternalResourceNaming || unnamed.isEmpty(),
                "Give explicit names to these stores and topics: " + unnamed);
    }

    /** Refuses a supplier whose processor all tasks would share. */
    @SuppressWarnings("ReferenceEquality") // a supplier must give a new processor each time
    public static void requireNewInstances(Supplier<?> supplier) {
        Object first = Objects.requireNonNull(supplier, "processorSupplier cannot be null")
                .get();
        if (first == supplier.get()) {
            throw new IllegalArgumentException(
                    supplier.getClass().getName() + "#get() must return a new processor on each call");
        }
    }

    /** Adds a node below its parents, which must have been added. */
    public void add(NodeSpec node, String... from) {
        String name = node.name();
        Objects.requireNonNull(name, "name cannot be null");
        require(!nodes.containsKey(name), "Processor " + name + " is already added.");
        if (node instanceof SourceSpec source) {
            checkSource(source);
        } else {
            Objects.requireNonNull(from, "parentNames cannot be null");
            require(from.length > 0, "Node " + name + " needs a parent.");
        }
        if (node instanceof SinkSpec sink && sink.extractor() == null) {
            Objects.requireNonNull(sink.topic(), "topic or topicExtractor cannot be null");
        }
        for (String parent : from) {
            require(
                    nodes.containsKey(Objects.requireNonNull(parent, "parent cannot be null")),
                    "Add parent " + parent + " before " + name + ".");
            require(!(nodes.get(parent) instanceof SinkSpec), "Sink " + parent + " cannot be a parent.");
        }
        nodes.put(name, node);
        parents.put(name, List.of(from));
    }

    private void checkSource(SourceSpec source) {
        require(source.pattern() != null || !source.topics().isEmpty(), "Source " + source.name() + " needs a topic.");
        for (NodeSpec node : nodes.values()) {
            if (node instanceof SourceSpec other) {
                require(
                        source.topics().stream().noneMatch(other::reads)
                                && other.topics().stream().noneMatch(source::reads),
                        "Sources " + source.name() + " and " + other.name() + " read the same topic.");
            }
        }
    }

    /** Adds a processor of the application, wrapped, with the stores that its supplier provides. */
    public void addProcessor(String name, ProcessorSupplier<?, ?, ?, ?> supplier, String... from) {
        requireNewInstances(supplier);
        ProcessorSupplier<?, ?, ?, ?> wrapped =
                wrapper == null ? supplier : wrapper.wrapProcessorSupplier(name, supplier);
        addSupplied(name, wrapped, wrapped, from);
    }
    /** Adds a processor of the DSL. A wrapper sees its own stores and may replace them; a global table is not wrapped. */
    public void addOperator(
            String name, ProcessorSupplier<Object, Object, Object, Object> supplier, List<String> own, String... from) {
        if (config == null
                || wrapper == null
                || wrapper.getClass() == NoOpProcessorWrapper.class
                || Stream.of(from).anyMatch(globalSources::contains)) {
            addSupplied(name, supplier, supplier, from);
            return;
        }
        DslStoreSuppliers defaults = DslDefaults.of(
                config.resolveDslStoreSuppliers().orElse(BuiltInDslStoreSuppliers.ROCKS_DB),
                config.applicationConfigs.getString(StreamsConfig.DSL_STORE_FORMAT_CONFIG));
        Set<StoreBuilder<?>> shown = new LinkedHashSet<>();
        for (String store : own) {
            shown.add(shownToWrapper.computeIfAbsent(
                    store, _ -> Objects.requireNonNull(stores.get(store)).apply(defaults)));
        }
        var wrapped = wrapper.wrapProcessorSupplier(name, new WithStores(supplier, shown));
        addSupplied(name, wrapped, supplier, from);
        Set<StoreBuilder<?>> returned = wrapped.stores();
        if (returned == null) {
            return;
        }
        for (StoreBuilder<?> builder : returned) {
            if (own.contains(builder.name())) {
                stores.put(builder.name(), _ -> builder);
            } else {
                addStore(builder);
            }
            connect(name, builder.name());
        }
    }

    private record WithStores(ProcessorSupplier<Object, Object, Object, Object> inner, Set<StoreBuilder<?>> stores)
            implements ProcessorSupplier<Object, Object, Object, Object> {
        @Override
        public Processor<Object, Object, Object, Object> get() {
            return inner.get();
        }
    }

    /** Whether the optimizer knows that process() changes keys and processValues() changes values. */
    public boolean tracksProcessorChanges() {
        return config != null
                && TopologyConfig.InternalConfig.getBoolean(
                        config.originals(), TopologyConfig.InternalConfig.ENABLE_PROCESS_PROCESSVALUE_FIX, false);
    }

    /** Adds a processor that keeps keys, wrapped, with the stores that its supplier provides. */
    public void addFixedKeyProcessor(String name, FixedKeyProcessorSupplier<?, ?, ?> supplier, String parent) {
        FixedKeyProcessorSupplier<?, ?, ?> wrapped =
                wrapper == null ? supplier : wrapper.wrapFixedKeyProcessorSupplier(name, supplier);
        addSupplied(name, wrapped, wrapped, parent);
    }

    private void addSupplied(String name, Supplier<?> supplier, ConnectedStoreProvider provider, String... from) {
        requireNewInstances(supplier);
        add(new ProcessorSpec(name, supplier, new HashSet<>()), from);
        connectProvided(name, provider);
    }

    private void connectProvided(String processor, ConnectedStoreProvider provider) {
        Set<StoreBuilder<?>> provided = provider.stores();
        if (provided != null) {
            for (StoreBuilder<?> builder : provided) {
                addStore(builder);
                connect(processor, builder.name());
            }
        }
    }

    /** Adds a store of the application. The same builder may be added again. */
    public void addStore(StoreBuilder<?> builder) {
        require(register(builder), "A different store has already been added with the name " + builder.name());
    }

    /** Adds a store of the application to a StreamsBuilder, whose build() refuses a name that is used twice. */
    public void addStoreForBuild(StoreBuilder<?> builder) {
        if (!register(builder)) {
            ambiguousStores.add(builder.name());
        }
    }

    private boolean register(StoreBuilder<?> builder) {
        String name =
                Objects.requireNonNull(builder, "storeBuilder cannot be null").name();
        if (stores.putIfAbsent(Objects.requireNonNull(name, "state store name cannot be null"), defaults -> builder)
                == null) {
            userStores.put(name, builder);
        }
        return copy || (builder.equals(userStores.get(name)) && !reprocessed.contains(name));
    }

    /** Adds a store of the DSL, whose kind depends on the settings. The build refuses a name that is used twice. */
    public void addStore(String name, Function<DslStoreSuppliers, StoreBuilder<?>> factory) {
        if (stores.putIfAbsent(name, factory) != null) {
            ambiguousStores.add(name);
        }
    }

    /** Lets a processor use these stores. */
    public void connect(String processor, String... names) {
        Objects.requireNonNull(processor, "processorName cannot be null");
        Objects.requireNonNull(names, "stateStoreNames cannot be null");
        Stream.of(names).forEach(name -> Objects.requireNonNull(name, "state store name cannot be null"));
        require(names.length > 0, "Name at least one store to connect to " + processor + ".");
        require(nodes.get(processor) instanceof ProcessorSpec, processor + " is not a processor of this topology.");
        for (String store : names) {
            require(stores.containsKey(store), "StateStore " + store + " is not added yet.");
            requireNotGlobal(store, processor);
            storesOf(processor).add(store);
        }
    }

    /** A shared store would merge a global sub-topology with an ordinary one. */
    private void requireNotGlobal(String store, String processor) {
        for (String other : nodes.keySet()) {
            if (!other.equals(processor) && storesOf(other).contains(store)) {
                require(
                        !isGlobal(other) && !isGlobal(processor),
                        "Store " + store + " is global; do not connect it, because every processor can read it.");
            }
        }
    }

    private boolean isGlobal(String processor) {
        return parents.getOrDefault(processor, List.of()).stream().anyMatch(globalSources::contains);
    }

    /** Adds a store that a processor fills from a topic, which also serves as its changelog. */
    public void addReadOnlyStateStore(
            StoreBuilder<?> builder, SourceSpec source, String processor, ProcessorSupplier<?, ?, ?, ?> supplier) {
        Objects.requireNonNull(builder, "storeBuilder cannot be null");
        requireNewInstances(supplier);
        add(source);
        addSupplied(processor, supplier, supplier, source.name());
        addStore(builder);
        builder.withLoggingDisabled();
        connect(processor, builder.name());
        restoreFrom(builder.name(), source.topics().get(0));
    }

    /** Adds a read-only store that holds all partitions and is restored through its processor. */
    public void addGlobalStore(
            StoreBuilder<?> builder, SourceSpec source, String processor, ProcessorSupplier<?, ?, ?, ?> supplier) {
        String store =
                Objects.requireNonNull(builder, "storeBuilder cannot be null").name();
        require(copy || !stores.containsKey(store), "A store has already been added with the name " + store);
        addReadOnlyStateStore(builder, source, processor, supplier);
        markGlobal(source.name());
        reprocessed.add(builder.name());
    }

    /** Makes every instance read all partitions of this source. */
    public void markGlobal(String source) {
        globalSources.add(source);
    }

    /** Uses an input topic as the changelog of a store. */
    public void restoreFrom(String store, String topic) {
        restoreTopics.put(store, topic);
    }

    /** Declares a repartition topic. Without a count of partitions, it is derived from the inputs. */
    public void addInternalTopic(String topic, @Nullable Integer partitions) {
        internalTopics.put(topic, partitions);
    }
    /** Requires equal partition counts of all topics that feed these nodes. */
    public void copartition(String... names) {
        Set<String> topics = new HashSet<>();
        Set<String> seen = new HashSet<>();
        Queue<String> open = new ArrayDeque<>(List.of(names));
        while (!open.isEmpty()) {
            String name = open.remove();
            if (nodes.get(name) instanceof SourceSpec source) {
                topics.addAll(source.topics());
            } else if (seen.add(name)) {
                open.addAll(parents.get(name));
            }
        }
        requireEqualCounts(topics);
        for (var groups = copartitioned.iterator(); groups.hasNext(); ) {
            Set<String> group = groups.next();
            if (!Collections.disjoint(group, topics)) {
                topics.addAll(group);
                groups.remove();
            }
        }
        copartitioned.add(topics);
    }

    /** Other counts are known only on a cluster. */
    private void requireEqualCounts(Set<String> topics) {
        Map<String, Integer> counts = new TreeMap<>();
        topics.forEach(topic -> counts.put(topic, internalTopics.get(topic)));
        require(
                counts.containsValue(null) || new HashSet<>(counts.values()).size() <= 1,
                "These topics are joined, so they need the same number of partitions: " + counts);
    }

    /** The stores that the application added itself, connected or not. */
    public Set<String> userStoreNames() {
        return Set.copyOf(userStores.keySet());
    }

    Set<String> storesOf(String name) {
        return nodes.get(name) instanceof ProcessorSpec processor ? processor.stores() : Set.of();
    }
    /** The nodes connected by edges or stores, in the order of their first node. */
    List<List<String>> groups() {
        Map<String, String> links = new HashMap<>();
        Map<String, String> firstUser = new HashMap<>();
        for (String name : nodes.keySet()) {
            List<String> related = new ArrayList<>(parents.get(name));
            storesOf(name).forEach(store -> related.add(firstUser.computeIfAbsent(store, _ -> name)));
            related.forEach(other -> links.put(root(links, name), root(links, other)));
        }
        Map<String, List<String>> groups = new LinkedHashMap<>();
        nodes.keySet()
                .forEach(name -> groups.computeIfAbsent(root(links, name), _ -> new ArrayList<>())
                        .add(name));
        return List.copyOf(groups.values());
    }

    private static String root(Map<String, String> links, String name) {
        String next = links.getOrDefault(name, name);
        return next.equals(name) ? name : root(links, next);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new TopologyException(message);
        }
    }
}
