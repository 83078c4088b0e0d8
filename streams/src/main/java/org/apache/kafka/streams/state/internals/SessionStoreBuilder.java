package org.apache.kafka.streams.state.internals;

import io.ottla.streams.store.TypedStoreBuilder;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.Stores;

/** {@link Stores#sessionStoreBuilder} for applications that call Kafka's internal constructor. The clock is ignored. */
public class SessionStoreBuilder<K, V> extends TypedStoreBuilder<SessionStore<K, V>> {
    public SessionStoreBuilder(SessionBytesStoreSupplier supplier, Serde<K> keys, Serde<V> values, Time unused) {
        super(Stores.sessionStoreBuilder(supplier, keys, values));
    }

    /** Compiled callers link against this return type. */
    @Override
    public SessionStore<K, V> build() {
        return super.build();
    }
}
