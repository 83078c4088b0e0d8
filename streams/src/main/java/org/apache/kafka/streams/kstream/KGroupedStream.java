package org.apache.kafka.streams.kstream;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;

/** A stream grouped for aggregation. */
public interface KGroupedStream<K, V> {
    default <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator) {
        return aggregate(initializer, aggregator, Named.GENERATED, Materialized.absent());
    }

    default <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer,
            Aggregator<? super K, ? super V, VOut> aggregator,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, aggregator, Named.GENERATED, materialized);
    }

    <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer,
            Aggregator<? super K, ? super V, VOut> aggregator,
            Named named,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized);

    /** Starts an aggregation of several streams into one store. */
    <VOut> CogroupedKStream<K, VOut> cogroup(Aggregator<? super K, ? super V, VOut> aggregator);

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

    /** Combines the values of a key, starting from the first. A null result deletes the key. */
    default KTable<K, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Named.GENERATED, Materialized.absent());
    }

    default KTable<K, V> reduce(Reducer<V> reducer, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return reduce(reducer, Named.GENERATED, materialized);
    }

    KTable<K, V> reduce(Reducer<V> reducer, Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    SessionWindowedKStream<K, V> windowedBy(SessionWindows windows);

    TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows);

    <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows);
}
