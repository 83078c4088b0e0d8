package org.apache.kafka.streams.state.internals;

import io.ottla.streams.store.TypedStoreBuilder;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;

/** {@link Stores#windowStoreBuilder} for applications that call Kafka's internal constructor. The clock is ignored. */
public class WindowStoreBuilder<K, V> extends TypedStoreBuilder<WindowStore<K, V>> {
    public WindowStoreBuilder(WindowBytesStoreSupplier supplier, Serde<K> keys, Serde<V> values, Time unused) {
        super(Stores.windowStoreBuilder(supplier, keys, values));
    }

    /** Compiled callers link against this return type. */
    @Override
    public WindowStore<K, V> build() {
        return super.build();
    }
}
