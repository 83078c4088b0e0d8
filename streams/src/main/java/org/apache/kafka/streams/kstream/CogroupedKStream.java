package org.apache.kafka.streams.kstream;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueStore;

/** Grouped streams that update one aggregate. */
public interface CogroupedKStream<K, VOut> {
    default KTable<K, VOut> aggregate(Initializer<VOut> initializer) {
        return aggregate(initializer, Named.GENERATED, Materialized.absent());
    }

    default KTable<K, VOut> aggregate(Initializer<VOut> initializer, Named named) {
        return aggregate(initializer, named, Materialized.absent());
    }

    default KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, Named.GENERATED, materialized);
    }

    KTable<K, VOut> aggregate(
            Initializer<VOut> initializer,
            Named named,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized);

    <V> CogroupedKStream<K, VOut> cogroup(
            KGroupedStream<K, V> stream, Aggregator<? super K, ? super V, VOut> aggregator);

    SessionWindowedCogroupedKStream<K, VOut> windowedBy(SessionWindows windows);

    TimeWindowedCogroupedKStream<K, VOut> windowedBy(SlidingWindows windows);

    <W extends Window> TimeWindowedCogroupedKStream<K, VOut> windowedBy(Windows<W> windows);
}
