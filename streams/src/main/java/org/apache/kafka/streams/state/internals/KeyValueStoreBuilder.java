package org.apache.kafka.streams.state.internals;

import io.ottla.streams.store.TypedStoreBuilder;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** {@link Stores#keyValueStoreBuilder} for applications that call Kafka's internal constructor. The clock is ignored. */
public class KeyValueStoreBuilder<K, V> extends TypedStoreBuilder<KeyValueStore<K, V>> {
    public KeyValueStoreBuilder(KeyValueBytesStoreSupplier supplier, Serde<K> keys, Serde<V> values, Time unused) {
        super(Stores.keyValueStoreBuilder(supplier, keys, values));
    }

    /** Compiled callers link against this return type. */
    @Override
    public KeyValueStore<K, V> build() {
        return super.build();
    }
}
