package org.apache.kafka.streams;

import io.ottla.streams.dsl.Dsl;
import io.ottla.streams.dsl.options.MaterializedView;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/** Builds a topology from streams and tables. */
public class StreamsBuilder {
    protected final Topology topology;
    private final Dsl dsl;

    public StreamsBuilder() {
        topology = new Topology();
        dsl = new Dsl(topology.graph());
    }

    @SuppressWarnings("this-escape") // The published API lets subclasses supply the topology.
    public StreamsBuilder(TopologyConfig config) {
        topology = newTopology(config);
        dsl = new Dsl(topology.graph());
    }

    protected Topology newTopology(TopologyConfig config) {
        return new Topology(config);
    }

    public synchronized <K, V> KStream<K, V> stream(String topic) {
        return dsl.stream(Collections.singleton(topic), null, Consumed.<K, V>with(null, null));
    }

    public synchronized <K, V> KStream<K, V> stream(String topic, Consumed<K, V> consumed) {
        return dsl.stream(Collections.singleton(topic), null, consumed);
    }

    public synchronized <K, V> KStream<K, V> stream(Collection<String> topics) {
        return dsl.stream(topics, null, Consumed.<K, V>with(null, null));
    }

    public synchronized <K, V> KStream<K, V> stream(Collection<String> topics, Consumed<K, V> consumed) {
        return dsl.stream(topics, null, consumed);
    }

    public synchronized <K, V> KStream<K, V> stream(Pattern pattern) {
        return dsl.stream(
                List.of(), Objects.requireNonNull(pattern, "pattern cannot be null"), Consumed.<K, V>with(null, null));
    }

    public synchronized <K, V> KStream<K, V> stream(Pattern pattern, Consumed<K, V> consumed) {
        return dsl.stream(List.of(), Objects.requireNonNull(pattern, "pattern cannot be null"), consumed);
    }

    public synchronized <K, V> KTable<K, V> table(String topic) {
        return dsl.table(topic, Consumed.<K, V>with(null, null), null, false);
    }

    public synchronized <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed) {
        return dsl.table(topic, consumed, null, false);
    }

    public synchronized <K, V> KTable<K, V> table(
            String topic, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return dsl.table(topic, serdesOf(materialized), materialized, false);
    }

    public synchronized <K, V> KTable<K, V> table(
            String topic, Consumed<K, V> consumed, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return dsl.table(topic, consumed, Objects.requireNonNull(materialized, "materialized cannot be null"), false);
    }
    /** Reads all partitions of the topic on every instance. */
    public synchronized <K, V> GlobalKTable<K, V> globalTable(String topic) {
        return dsl.globalTable(topic, Consumed.<K, V>with(null, null), null);
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(String topic, Consumed<K, V> consumed) {
        return dsl.globalTable(topic, consumed, null);
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(
            String topic, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return dsl.globalTable(topic, serdesOf(materialized), materialized);
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return dsl.globalTable(topic, consumed, Objects.requireNonNull(materialized, "materialized cannot be null"));
    }

    private static <K, V> Consumed<K, V> serdesOf(Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        var options = new MaterializedView<>(materialized);
        return Consumed.with(options.keySerde(), options.valueSerde());
    }

    public synchronized StreamsBuilder addStateStore(StoreBuilder<?> builder) {
        topology.graph().addStoreForBuild(builder);
        return this;
    }

    public synchronized <K, V> StreamsBuilder addGlobalStore(
            StoreBuilder<?> builder,
            String topic,
            Consumed<K, V> consumed,
            ProcessorSupplier<K, V, Void, Void> supplier) {
        dsl.globalStore(builder, topic, consumed, supplier);
        return this;
    }

    public synchronized Topology build() {
        return build(null);
    }
    /** Builds the topology with the optimizations that topology.optimization names. */
    public synchronized Topology build(Properties properties) {
        dsl.build(properties == null ? "none" : properties.getProperty("topology.optimization", "none"));
        return topology;
    }
}
