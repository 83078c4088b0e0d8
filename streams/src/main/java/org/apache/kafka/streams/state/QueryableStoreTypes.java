package org.apache.kafka.streams.state;

import io.ottla.streams.store.KeyValueView;
import io.ottla.streams.store.SessionView;
import io.ottla.streams.store.ValueFormat;
import io.ottla.streams.store.WindowView;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.internals.StateStoreProvider;

/** The built-in kinds of read-only views. */
public final class QueryableStoreTypes {
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new KeyValueStoreType<>();
    }

    /** The type behind {@link QueryableStoreTypes#keyValueStore()}. */
    public static class KeyValueStoreType<K, V> extends QueryableStoreTypeMatcher<ReadOnlyKeyValueStore<K, V>> {
        KeyValueStoreType() {
            super(ReadOnlyKeyValueStore.class, ValueFormat.PLAIN);
        }

        @Override
        public ReadOnlyKeyValueStore<K, V> create(StateStoreProvider provider, String storeName) {
            return new KeyValueView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> timestampedKeyValueStore() {
        return new TimestampedKeyValueStoreType<>();
    }

    /** The type behind {@link QueryableStoreTypes#timestampedKeyValueStore()}. */
    public static class TimestampedKeyValueStoreType<K, V>
            extends QueryableStoreTypeMatcher<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> {
        TimestampedKeyValueStoreType() {
            super(ReadOnlyKeyValueStore.class, ValueFormat.TIMESTAMPED);
        }

        @Override
        public ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>> create(StateStoreProvider provider, String storeName) {
            return new KeyValueView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V>
            QueryableStoreType<ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>>>
                    timestampedKeyValueStoreWithHeaders() {
        return new KeyValueStoreWithHeadersType<>();
    }

    /** The type behind {@link QueryableStoreTypes#timestampedKeyValueStoreWithHeaders()}. */
    private static class KeyValueStoreWithHeadersType<K, V>
            extends QueryableStoreTypeMatcher<ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>>> {
        KeyValueStoreWithHeadersType() {
            super(ReadOnlyKeyValueStore.class, ValueFormat.HEADERS);
        }

        @Override
        public ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>> create(
                StateStoreProvider provider, String storeName) {
            return new KeyValueView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new WindowStoreType<>();
    }

    /** The type behind {@link QueryableStoreTypes#windowStore()}. */
    public static class WindowStoreType<K, V> extends QueryableStoreTypeMatcher<ReadOnlyWindowStore<K, V>> {
        WindowStoreType() {
            super(ReadOnlyWindowStore.class, ValueFormat.PLAIN);
        }

        @Override
        public ReadOnlyWindowStore<K, V> create(StateStoreProvider provider, String storeName) {
            return new WindowView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> timestampedWindowStore() {
        return new TimestampedWindowStoreType<>();
    }

    /** The type behind {@link QueryableStoreTypes#timestampedWindowStore()}. */
    public static class TimestampedWindowStoreType<K, V>
            extends QueryableStoreTypeMatcher<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> {
        TimestampedWindowStoreType() {
            super(ReadOnlyWindowStore.class, ValueFormat.TIMESTAMPED);
        }

        @Override
        public ReadOnlyWindowStore<K, ValueAndTimestamp<V>> create(StateStoreProvider provider, String storeName) {
            return new WindowView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V>
            QueryableStoreType<ReadOnlyWindowStore<K, ValueTimestampHeaders<V>>> timestampedWindowStoreWithHeaders() {
        return new WindowStoreWithHeadersType<>();
    }

    /** The type behind {@link QueryableStoreTypes#timestampedWindowStoreWithHeaders()}. */
    private static class WindowStoreWithHeadersType<K, V>
            extends QueryableStoreTypeMatcher<ReadOnlyWindowStore<K, ValueTimestampHeaders<V>>> {
        WindowStoreWithHeadersType() {
            super(ReadOnlyWindowStore.class, ValueFormat.HEADERS);
        }

        @Override
        public ReadOnlyWindowStore<K, ValueTimestampHeaders<V>> create(StateStoreProvider provider, String storeName) {
            return new WindowView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new SessionStoreType<>();
    }

    /** The type behind {@link QueryableStoreTypes#sessionStore()}. */
    public static class SessionStoreType<K, V> extends QueryableStoreTypeMatcher<ReadOnlySessionStore<K, V>> {
        SessionStoreType() {
            super(ReadOnlySessionStore.class, ValueFormat.PLAIN);
        }

        @Override
        public ReadOnlySessionStore<K, V> create(StateStoreProvider provider, String storeName) {
            return new SessionView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    public static <K, V>
            QueryableStoreType<ReadOnlySessionStore<K, AggregationWithHeaders<V>>> sessionStoreWithHeaders() {
        return new SessionStoreWithHeadersType<>();
    }

    /** The type behind {@link QueryableStoreTypes#sessionStoreWithHeaders()}. */
    private static class SessionStoreWithHeadersType<K, V>
            extends QueryableStoreTypeMatcher<ReadOnlySessionStore<K, AggregationWithHeaders<V>>> {
        SessionStoreWithHeadersType() {
            super(ReadOnlySessionStore.class, ValueFormat.SESSION_HEADERS);
        }

        @Override
        public ReadOnlySessionStore<K, AggregationWithHeaders<V>> create(
                StateStoreProvider provider, String storeName) {
            return new SessionView<>(() -> provider.stores(storeName, this), shown, provider.isolationLevel());
        }
    }

    abstract static class QueryableStoreTypeMatcher<T> implements QueryableStoreType<T> {
        final ValueFormat shown;
        private final Class<?> kind;

        QueryableStoreTypeMatcher(Class<?> kind, ValueFormat shown) {
            this.kind = kind;
            this.shown = shown;
        }

        @Override
        public boolean accepts(StateStore store) {
            return kind.isInstance(store) && ValueFormat.of(store).covers(shown);
        }
    }
}
