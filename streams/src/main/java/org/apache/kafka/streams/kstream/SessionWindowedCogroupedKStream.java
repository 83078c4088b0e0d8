package org.apache.kafka.streams.kstream;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.SessionStore;

/** Cogrouped streams in session windows. */
public interface SessionWindowedCogroupedKStream<K, V> {
    default KTable<Windowed<K>, V> aggregate(Initializer<V> initializer, Merger<? super K, V> merger) {
        return aggregate(initializer, merger, Named.GENERATED, Materialized.absent());
    }

    default KTable<Windowed<K>, V> aggregate(Initializer<V> initializer, Merger<? super K, V> merger, Named named) {
        return aggregate(initializer, merger, named, Materialized.absent());
    }

    default KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer,
            Merger<? super K, V> merger,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, merger, Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer,
            Merger<? super K, V> merger,
            Named named,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized);
}
