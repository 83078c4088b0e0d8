package org.apache.kafka.streams;

import io.ottla.streams.topology.Description;
import io.ottla.streams.topology.Graph;
import io.ottla.streams.topology.ResetPolicies;
import io.ottla.streams.topology.SinkSpec;
import io.ottla.streams.topology.SourceSpec;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.StoreBuilder;

/** A graph of sources, processors, sinks and stores. */
@SuppressWarnings("InlineMeSuggester") // The deprecated methods belong to the published API.
public class Topology {
    private final Graph graph;

    public Topology() {
        graph = new Graph(null);
    }

    public Topology(TopologyConfig config) {
        graph = new Graph(Objects.requireNonNull(config, "topologyConfigs cannot be null"));
    }
    /** For the engine only. */
    public final Graph graph() {
        return graph;
    }

    public synchronized <K, V, S extends StateStore> Topology addGlobalStore(
            StoreBuilder<S> builder,
            String name,
            Deserializer<K> keys,
            Deserializer<V> values,
            String topic,
            String processor,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        graph.addGlobalStore(
                builder, new SourceSpec(name, given(topic), null, keys, values, null, null), processor, supplier);
        return this;
    }

    public synchronized <K, V, S extends StateStore> Topology addGlobalStore(
            StoreBuilder<S> builder,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            String topic,
            String processor,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        graph.addGlobalStore(
                builder, new SourceSpec(name, given(topic), null, keys, values, extractor, null), processor, supplier);
        return this;
    }

    public synchronized <K, V, S extends StateStore> Topology addReadOnlyStateStore(
            StoreBuilder<S> builder,
            String name,
            Deserializer<K> keys,
            Deserializer<V> values,
            String topic,
            String processor,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        graph.addReadOnlyStateStore(
                builder,
                new SourceSpec(
                        name,
                        given(topic),
                        null,
                        keys,
                        values,
                        null,
                        org.apache.kafka.streams.AutoOffsetReset.earliest()),
                processor,
                supplier);
        return this;
    }

    public synchronized <K, V, S extends StateStore> Topology addReadOnlyStateStore(
            StoreBuilder<S> builder,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            String topic,
            String processor,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        graph.addReadOnlyStateStore(
                builder,
                new SourceSpec(
                        name,
                        given(topic),
                        null,
                        keys,
                        values,
                        extractor,
                        org.apache.kafka.streams.AutoOffsetReset.earliest()),
                processor,
                supplier);
        return this;
    }

    public synchronized Topology addSink(String name, String topic, String... parents) {
        graph.add(new SinkSpec(name, topic, null, null, null, null), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name, TopicNameExtractor<? super K, ? super V> extractor, String... parents) {
        graph.add(new SinkSpec(name, null, extractor, null, null, null), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name, String topic, StreamPartitioner<? super K, ? super V> partitioner, String... parents) {
        graph.add(new SinkSpec(name, topic, null, null, null, partitioner), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name, String topic, Serializer<K> keys, Serializer<V> values, String... parents) {
        graph.add(new SinkSpec(name, topic, null, keys, values, null), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> extractor,
            StreamPartitioner<? super K, ? super V> partitioner,
            String... parents) {
        graph.add(new SinkSpec(name, null, extractor, null, null, partitioner), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> extractor,
            Serializer<K> keys,
            Serializer<V> values,
            String... parents) {
        graph.add(new SinkSpec(name, null, extractor, keys, values, null), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name,
            String topic,
            Serializer<K> keys,
            Serializer<V> values,
            StreamPartitioner<? super K, ? super V> partitioner,
            String... parents) {
        graph.add(new SinkSpec(name, topic, null, keys, values, partitioner), parents);
        return this;
    }

    public synchronized <K, V> Topology addSink(
            String name,
            TopicNameExtractor<? super K, ? super V> extractor,
            Serializer<K> keys,
            Serializer<V> values,
            StreamPartitioner<? super K, ? super V> partitioner,
            String... parents) {
        graph.add(new SinkSpec(name, null, extractor, keys, values, partitioner), parents);
        return this;
    }

    public synchronized Topology addSource(String name, Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), null, null, null, null));
        return this;
    }

    public synchronized Topology addSource(String name, String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, null, null, null, null));
        return this;
    }

    public synchronized Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset, String name, Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), null, null, null, reset));
        return this;
    }

    public synchronized Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset, String name, String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, null, null, null, reset));
        return this;
    }

    public synchronized Topology addSource(TimestampExtractor extractor, String name, Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), null, null, extractor, null));
        return this;
    }

    public synchronized Topology addSource(TimestampExtractor extractor, String name, String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, null, null, extractor, null));
        return this;
    }

    public synchronized Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            TimestampExtractor extractor,
            String name,
            Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), null, null, extractor, reset));
        return this;
    }

    public synchronized Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            TimestampExtractor extractor,
            String name,
            String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, null, null, extractor, reset));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            String name, Deserializer<K> keys, Deserializer<V> values, Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), keys, values, null, null));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            String name, Deserializer<K> keys, Deserializer<V> values, String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, keys, values, null, null));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            String name,
            Deserializer<K> keys,
            Deserializer<V> values,
            Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), keys, values, null, reset));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            String name,
            Deserializer<K> keys,
            Deserializer<V> values,
            String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, keys, values, null, reset));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            Pattern pattern) {
        graph.add(new SourceSpec(name, List.of(), given(pattern), keys, values, extractor, reset));
        return this;
    }

    public synchronized <K, V> Topology addSource(
            org.apache.kafka.streams.AutoOffsetReset reset,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            String... topics) {
        graph.add(new SourceSpec(name, given(topics), null, keys, values, extractor, reset));
        return this;
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized Topology addSource(AutoOffsetReset reset, String name, Pattern pattern) {
        return addSource(ResetPolicies.of(reset), name, pattern);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized Topology addSource(AutoOffsetReset reset, String name, String... topics) {
        return addSource(ResetPolicies.of(reset), name, topics);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized Topology addSource(
            AutoOffsetReset reset, TimestampExtractor extractor, String name, Pattern pattern) {
        return addSource(ResetPolicies.of(reset), extractor, name, pattern);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized Topology addSource(
            AutoOffsetReset reset, TimestampExtractor extractor, String name, String... topics) {
        return addSource(ResetPolicies.of(reset), extractor, name, topics);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized <K, V> Topology addSource(
            AutoOffsetReset reset, String name, Deserializer<K> keys, Deserializer<V> values, Pattern pattern) {
        return addSource(ResetPolicies.of(reset), name, keys, values, pattern);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized <K, V> Topology addSource(
            AutoOffsetReset reset, String name, Deserializer<K> keys, Deserializer<V> values, String... topics) {
        return addSource(ResetPolicies.of(reset), name, keys, values, topics);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized <K, V> Topology addSource(
            AutoOffsetReset reset,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            Pattern pattern) {
        return addSource(ResetPolicies.of(reset), name, extractor, keys, values, pattern);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public synchronized <K, V> Topology addSource(
            AutoOffsetReset reset,
            String name,
            TimestampExtractor extractor,
            Deserializer<K> keys,
            Deserializer<V> values,
            String... topics) {
        return addSource(ResetPolicies.of(reset), name, extractor, keys, values, topics);
    }

    /** @deprecated Use {@link org.apache.kafka.streams.AutoOffsetReset}. */
    @Deprecated
    public enum AutoOffsetReset {
        EARLIEST,
        LATEST
    }

    public synchronized <KIn, VIn, KOut, VOut> Topology addProcessor(
            String name, ProcessorSupplier<KIn, VIn, KOut, VOut> supplier, String... parents) {
        graph.addProcessor(name, supplier, parents);
        return this;
    }

    public synchronized <S extends StateStore> Topology addStateStore(StoreBuilder<S> builder, String... processors) {
        graph.addStore(builder);
        for (String processor : processors == null ? new String[0] : processors) {
            graph.connect(processor, builder.name());
        }
        return this;
    }

    public synchronized Topology connectProcessorAndStateStores(String processor, String... stores) {
        graph.connect(processor, stores);
        return this;
    }

    public synchronized TopologyDescription describe() {
        return Description.of(graph);
    }

    private static Pattern given(Pattern pattern) {
        return Objects.requireNonNull(pattern, "topicPattern cannot be null");
    }

    private static List<String> given(String... topics) {
        return Stream.of(Objects.requireNonNull(topics, "topics cannot be null"))
                .map(topic -> Objects.requireNonNull(topic, "topic cannot be null"))
                .toList();
    }
}
