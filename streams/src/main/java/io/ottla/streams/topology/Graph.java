package io.ottla.streams.topology;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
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
    private final Set<String> shownToWrapper = new HashSet<>();
    private final @Nullable ProcessorWrapper wrapper;

    public Graph(@Nullable TopologyConfig config) {
        this.config = config;
        wrapper =
                config == null ? null : config.getConfiguredInstance("processor.wrapper.class", ProcessorWrapper.class);
    }

    public void add(NodeSpec node, String... from) {
        String name = node.name();
        Objects.requireNonNull(name, "name cannot be null");
        require(!nodes.containsKey(name), "Processor " + name + " is already added.");
        if (node instanceof SourceSpec source) {
            checkSource(source);
        } else {
            require(from.length > 0, "Node " + name + " needs a parent.");
        }
        if (node instanceof SinkSpec sink && sink.extractor() == null) {
            Objects.requireNonNull(sink.topic(), "topic cannot be null");
        }
        for (String parent : from) {
            require(
                    nodes.containsKey(Objects.requireNonNull(parent, "parent cannot be null")),
                    "Add parent " + parent + " before " + name + ".");
            require(!(nodes.get(parent) instanceof SinkSpec), "Sink " + parent + " cannot be a parent.");
        }
        nodes.put(name, node);
        parents.put(name, new ArrayList<>(List.of(from)));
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

    public void addProcessor(String name, ProcessorSupplier<?, ?, ?, ?> supplier, String... from) {
        ProcessorSupplier<?, ?, ?, ?> wrapped =
                wrapper == null ? supplier : wrapper.wrapProcessorSupplier(name, supplier);
        addSupplied(name, wrapped, wrapped, from);
    }
    /** Adds a processor of the DSL. A wrapper sees each store at its first processor and may replace it there. */
    public void addOperator(
            String name,
            ProcessorSupplier<Object, Object, Object, Object> supplier,
            List<String> used,
            String... from) {
        if (config == null || wrapper == null || wrapper.getClass() == NoOpProcessorWrapper.class) {
            addSupplied(name, supplier, supplier, from);
            return;
        }
        Map<String, StoreBuilder<?>> shown = new HashMap<>();
        for (String store : used) {
            if (stores.containsKey(store) && shownToWrapper.add(store)) {
                shown.put(
                        store,
                        stores.get(store)
                                .apply(config.resolveDslStoreSuppliers().orElse(BuiltInDslStoreSuppliers.ROCKS_DB)));
            }
        }
        var wrapped = wrapper.wrapProcessorSupplier(name, new WithStores(supplier, new HashSet<>(shown.values())));
        addSupplied(name, wrapped, supplier, from);
        Set<StoreBuilder<?>> returned = wrapped.stores();
        if (returned == null) {
            return;
        }
        for (StoreBuilder<?> builder : returned) {
            if (shown.containsKey(builder.name())) {
                stores.put(builder.name(), defaults -> builder);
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

    public void addFixedKeyProcessor(String name, FixedKeyProcessorSupplier<?, ?, ?> supplier, String parent) {
        FixedKeyProcessorSupplier<?, ?, ?> wrapped =
                wrapper == null ? supplier : wrapper.wrapFixedKeyProcessorSupplier(name, supplier);
        addSupplied(name, wrapped, wrapped, parent);
    }

    private void addSupplied(String name, Supplier<?> supplier, ConnectedStoreProvider provider, String... from) {
        Object first = supplier.get();
        if (first == supplier.get()) {
            throw new IllegalArgumentException("The supplier of " + name + " must return a new processor on each call");
        }
        add(new ProcessorSpec(name, supplier, new HashSet<>()), from);
        connectProvided(name, provider);
    }

    public void connectProvided(String processor, ConnectedStoreProvider provider) {
        Set<StoreBuilder<?>> provided = provider.stores();
        if (provided != null) {
            for (StoreBuilder<?> builder : provided) {
                addStore(builder);
                connect(processor, builder.name());
            }
        }
    }

    public void addStore(StoreBuilder<?> builder) {
        if (!builder.equals(userStores.get(builder.name()))) {
            addStore(builder.name(), defaults -> builder);
            userStores.put(builder.name(), builder);
        }
    }
    /** Adds a store whose kind depends on the settings of the application. */
    public void addStore(String name, Function<DslStoreSuppliers, StoreBuilder<?>> factory) {
        require(
                stores.putIfAbsent(name, factory) == null,
                "A different store has already been added with the name " + name);
    }

    public void connect(String processor, String... names) {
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

    public void addReadOnlyStateStore(
            StoreBuilder<?> builder, SourceSpec source, String processor, ProcessorSupplier<?, ?, ?, ?> supplier) {
        add(source);
        addProcessor(processor, supplier, source.name());
        addStore(builder);
        connect(processor, builder.name());
        restoreFrom(builder.name(), source.topics().get(0));
    }

    public void addGlobalStore(
            StoreBuilder<?> builder, SourceSpec source, String processor, ProcessorSupplier<?, ?, ?, ?> supplier) {
        addReadOnlyStateStore(builder, source, processor, supplier);
        markGlobal(source.name());
        reprocessed.add(builder.name());
    }

    public void markGlobal(String source) {
        globalSources.add(source);
    }

    public void restoreFrom(String store, String topic) {
        restoreTopics.put(store, topic);
    }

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
        for (var groups = copartitioned.iterator(); groups.hasNext(); ) {
            Set<String> group = groups.next();
            if (!Collections.disjoint(group, topics)) {
                topics.addAll(group);
                groups.remove();
            }
        }
        copartitioned.add(topics);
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
            storesOf(name).forEach(store -> related.add(firstUser.computeIfAbsent(store, unused -> name)));
            related.forEach(other -> links.put(root(links, name), root(links, other)));
        }
        Map<String, List<String>> groups = new LinkedHashMap<>();
        nodes.keySet()
                .forEach(name -> groups.computeIfAbsent(root(links, name), unused -> new ArrayList<>())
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
