package org.apache.kafka.streams.kstream;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;

/** A table regrouped for aggregation. */
public interface KGroupedTable<K, V> {
    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer,
            Aggregator<? super K, ? super V, VR> aggregator,
            Aggregator<? super K, ? super V, VR> subtractor) {
        return aggregate(initializer, aggregator, subtractor, Named.GENERATED, Materialized.absent());
    }

    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer,
            Aggregator<? super K, ? super V, VR> aggregator,
            Aggregator<? super K, ? super V, VR> subtractor,
            Named named) {
        return aggregate(initializer, aggregator, subtractor, named, Materialized.absent());
    }

    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer,
            Aggregator<? super K, ? super V, VR> aggregator,
            Aggregator<? super K, ? super V, VR> subtractor,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, aggregator, subtractor, Named.GENERATED, materialized);
    }

    <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer,
            Aggregator<? super K, ? super V, VR> aggregator,
            Aggregator<? super K, ? super V, VR> subtractor,
            Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    default KTable<K, Long> count() {
        return count(Named.GENERATED, Materialized.absent());
    }

    default KTable<K, Long> count(Named named) {
        return count(named, Materialized.absent());
    }

    default KTable<K, Long> count(Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized) {
        return count(Named.GENERATED, materialized);
    }

    KTable<K, Long> count(Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized);

    default KTable<K, V> reduce(Reducer<V> reducer, Reducer<V> subtractor) {
        return reduce(reducer, subtractor, Named.GENERATED, Materialized.absent());
    }

    default KTable<K, V> reduce(
            Reducer<V> reducer, Reducer<V> subtractor, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return reduce(reducer, subtractor, Named.GENERATED, materialized);
    }

    KTable<K, V> reduce(
            Reducer<V> reducer,
            Reducer<V> subtractor,
            Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);
}
