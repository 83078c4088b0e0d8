package org.apache.kafka.streams.kstream.internals;

import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.KTable;
import org.jspecify.annotations.Nullable;

/** Every table is of this class. Kafka's Scala DSL casts to it for the key serde of a count. */
@SuppressWarnings("overloads") // The published API has the overloads.
public abstract class KTableImpl<K, S, V> implements KTable<K, V> {
    /** The serde of the keys, or null for the application's default. */
    public abstract @Nullable Serde<K> keySerde();

    /** The serde of the values, or null for the application's default. */
    public abstract @Nullable Serde<V> valueSerde();
}
