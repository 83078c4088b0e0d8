package org.apache.kafka.streams.state;

import io.ottla.streams.store.StoreSuppliers;
import io.ottla.streams.store.StoreTimes;
import io.ottla.streams.store.TypedStoreBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;

/** Creates store suppliers, which hold bytes, and store builders, which add serdes, caching and a changelog. */
public final class Stores {
    public static KeyValueBytesStoreSupplier inMemoryKeyValueStore(String name) {
        return new StoreSuppliers.ForKeys(Objects.requireNonNull(name, "name cannot be null"), false, false);
    }

    public static WindowBytesStoreSupplier inMemoryWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new StoreSuppliers.ForWindows(shape(name, retention, windowSize, retainDuplicates, false, false), false);
    }

    public static KeyValueBytesStoreSupplier persistentKeyValueStore(String name) {
        return new StoreSuppliers.ForKeys(Objects.requireNonNull(name, "name cannot be null"), true, false);
    }

    public static WindowBytesStoreSupplier persistentWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new StoreSuppliers.ForWindows(shape(name, retention, windowSize, retainDuplicates, true, false), false);
    }

    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStore(String name) {
        return new StoreSuppliers.ForKeys(Objects.requireNonNull(name, "name cannot be null"), true, true);
    }

    public static WindowBytesStoreSupplier persistentTimestampedWindowStore(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new StoreSuppliers.ForWindows(shape(name, retention, windowSize, retainDuplicates, true, false), true);
    }

    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStoreWithHeaders(String name) {
        return new StoreSuppliers.ForKeysWithHeaders(Objects.requireNonNull(name, "name cannot be null"), null);
    }

    public static WindowBytesStoreSupplier persistentTimestampedWindowStoreWithHeaders(
            String name, Duration retention, Duration windowSize, boolean retainDuplicates) {
        return new StoreSuppliers.ForWindowsWithHeaders(
                shape(name, retention, windowSize, retainDuplicates, true, false), null);
    }

    public static SessionBytesStoreSupplier persistentSessionStoreWithHeaders(String name, Duration retention) {
        return new StoreSuppliers.ForSessionsWithHeaders(
                Objects.requireNonNull(name, "name cannot be null"), StoreTimes.millis(retention, "retentionPeriod"));
    }

    public static SessionBytesStoreSupplier inMemorySessionStore(String name, Duration retention) {
        return new StoreSuppliers.ForSessions(
                Objects.requireNonNull(name, "name cannot be null"),
                StoreTimes.millis(retention, "retentionPeriod"),
                false);
    }

    public static SessionBytesStoreSupplier persistentSessionStore(String name, Duration retention) {
        return new StoreSuppliers.ForSessions(
                Objects.requireNonNull(name, "name cannot be null"),
                StoreTimes.millis(retention, "retentionPeriod"),
                true);
    }

    static StoreSuppliers.WindowShape shape(
            String name,
            Duration retention,
            Duration size,
            boolean duplicates,
            boolean persistent,
            boolean timeOrdered) {
        return new StoreSuppliers.WindowShape(
                Objects.requireNonNull(name, "name cannot be null"),
                StoreTimes.millis(retention, "retentionPeriod"),
                StoreTimes.millis(size, "windowSize"),
                duplicates,
                persistent,
                timeOrdered);
    }

    public static KeyValueBytesStoreSupplier lruMap(String name, int maxCacheSize) {
        if (maxCacheSize < 0) {
            throw new IllegalArgumentException("maxCacheSize cannot be negative");
        }
        return new StoreSuppliers.ForLru(Objects.requireNonNull(name, "name cannot be null"), maxCacheSize);
    }

    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(String name, Duration historyRetention) {
        return new StoreSuppliers.ForVersions(
                Objects.requireNonNull(name, "name cannot be null"),
                StoreTimes.millis(historyRetention, "historyRetention"));
    }

    /** The segment interval is checked but has no effect: versions are not kept in segments. */
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(
            String name, Duration historyRetention, Duration segmentInterval) {
        if (StoreTimes.millis(segmentInterval, "segmentInterval") == 0) {
            throw new IllegalArgumentException("segmentInterval must be at least 1 ms");
        }
        return persistentVersionedKeyValueStore(name, historyRetention);
    }

    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.keyValue(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>> timestampedKeyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.timestampedKeyValue(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versionedKeyValueStoreBuilder(
            VersionedBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.versionedKeyValue(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<WindowStore<K, V>> windowStoreBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        StoreBuilder<WindowStore<K, V>> builder = TypedStoreBuilder.window(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
        // Each duplicate has a key of its own, so compaction would remove nothing.
        return supplier.retainDuplicates()
                ? builder.withLoggingEnabled(new HashMap<>(Map.of("cleanup.policy", "delete")))
                : builder;
    }

    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindowStoreBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.timestampedWindow(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<SessionStore<K, V>> sessionStoreBuilder(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.session(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V>
            StoreBuilder<TimestampedKeyValueStoreWithHeaders<K, V>> timestampedKeyValueStoreWithHeadersBuilder(
                    KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.keyValueWithHeaders(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedWindowStoreWithHeaders<K, V>> timestampedWindowStoreWithHeadersBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.windowWithHeaders(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<SessionStoreWithHeaders<K, V>> sessionStoreWithHeadersBuilder(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return TypedStoreBuilder.sessionWithHeaders(
                Objects.requireNonNull(supplier, "supplier cannot be null"), keySerde, valueSerde);
    }
}
