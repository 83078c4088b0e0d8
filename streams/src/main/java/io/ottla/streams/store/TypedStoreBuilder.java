package io.ottla.streams.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.internals.WindowedSerializer;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.SessionStoreWithHeaders;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.TimestampedWindowStoreWithHeaders;
import org.apache.kafka.streams.state.VersionedBytesStore;
import org.apache.kafka.streams.state.VersionedBytesStoreSupplier;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/** Builds the typed stores, and knows the topic settings that their changelogs need. */
public class TypedStoreBuilder<T extends StateStore> implements StoreBuilder<T> {
    private static final long COMPACTION_MARGIN_MS = Duration.ofDays(1).toMillis();
    private Map<String, String> logConfig = new HashMap<>();
    private boolean caching;
    private StoreOptions.Stamp stamp = StoreOptions.Stamp.OF_VALUE;
    private boolean logging = true;
    private long graceMs;
    private final StoreSupplier<?> supplier;
    private final @Nullable Serde<?> keys;
    private final @Nullable Serde<?> values;
    private final Function<StoreOptions, T> factory;

    private TypedStoreBuilder(
            StoreSupplier<?> supplier,
            @Nullable Serde<?> keys,
            @Nullable Serde<?> values,
            Function<StoreOptions, T> factory) {
        this.supplier = supplier;
        this.keys = keys;
        this.values = values;
        this.factory = factory;
    }

    /** Builds the same kind of store as a new builder from one of the factory methods. */
    protected TypedStoreBuilder(StoreBuilder<T> builtIn) {
        TypedStoreBuilder<T> model = (TypedStoreBuilder<T>) builtIn;
        logConfig = model.logConfig;
        supplier = model.supplier;
        keys = model.keys;
        values = model.values;
        factory = model.factory;
    }

    /** A builder of key-value stores. */
    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValue(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedKeyValueStore<K, V>(supplier.get(), options));
    }

    /** A builder of timestamped key-value stores. */
    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>> timestampedKeyValue(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedKeyValueStore.Timestamped<K, V>(supplier.get(), options));
    }

    /** A builder of versioned stores. */
    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versionedKeyValue(
            VersionedBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier,
                keys,
                values,
                options -> new TypedVersionedStore<K, V>((VersionedBytesStore) supplier.get(), options));
    }

    /** A builder of window stores. */
    public static <K, V> StoreBuilder<WindowStore<K, V>> window(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedWindowStore<K, V>(supplier, options));
    }

    /** A builder of timestamped window stores. */
    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindow(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedWindowStore.Timestamped<K, V>(supplier, options));
    }

    /** A builder of session stores. */
    public static <K, V> StoreBuilder<SessionStore<K, V>> session(
            SessionBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedSessionStore<K, V>(supplier.get(), options));
    }

    /** A builder of key-value stores with headers. */
    public static <K, V> StoreBuilder<TimestampedKeyValueStoreWithHeaders<K, V>> keyValueWithHeaders(
            KeyValueBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedKeyValueStore.WithHeaders<K, V>(supplier.get(), options));
    }

    /** A builder of window stores with headers. */
    public static <K, V> StoreBuilder<TimestampedWindowStoreWithHeaders<K, V>> windowWithHeaders(
            WindowBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedWindowStore.WithHeaders<K, V>(supplier, options));
    }

    /** A builder of session stores with headers. */
    public static <K, V> StoreBuilder<SessionStoreWithHeaders<K, V>> sessionWithHeaders(
            SessionBytesStoreSupplier supplier, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        return new TypedStoreBuilder<>(
                supplier, keys, values, options -> new TypedSessionStore.WithHeaders<K, V>(supplier.get(), options));
    }

    /** How many bytes follow the store's key in its changelog's keys. Empty unless that key is known to be windowed. */
    public static Optional<Integer> bytesBehindWindowedKey(StoreBuilder<?> builder) {
        if (!(builder instanceof TypedStoreBuilder<?> typed)
                || typed.keys == null
                || !(typed.keys.serializer() instanceof WindowedSerializer)) {
            return Optional.empty();
        }
        if (typed.supplier instanceof WindowBytesStoreSupplier) {
            return Optional.of(ChangelogKeys.WINDOW_SUFFIX_BYTES);
        }
        return Optional.of(
                typed.supplier instanceof SessionBytesStoreSupplier ? ChangelogKeys.SESSION_SUFFIX_BYTES : 0);
    }

    /** The topic settings that follow from the kind of store, before the user's own. */
    public static Map<String, String> changelogDefaults(StoreBuilder<?> builder, long additionalRetentionMs) {
        Object kind = builder instanceof TypedStoreBuilder<?> typed ? typed.supplier : builder;
        if (kind instanceof WindowBytesStoreSupplier windows) {
            return Map.of(
                    "cleanup.policy",
                    "compact,delete",
                    "retention.ms",
                    sum(windows.retentionPeriod(), additionalRetentionMs));
        }
        if (kind instanceof SessionBytesStoreSupplier sessions) {
            return Map.of(
                    "cleanup.policy",
                    "compact,delete",
                    "retention.ms",
                    sum(sessions.retentionPeriod(), additionalRetentionMs));
        }
        if (kind instanceof VersionedBytesStoreSupplier versions) {
            return Map.of(
                    "cleanup.policy",
                    "compact",
                    "min.compaction.lag.ms",
                    sum(versions.historyRetentionMs(), COMPACTION_MARGIN_MS));
        }
        return Map.of("cleanup.policy", "compact");
    }

    /** Throws ProcessorStateException if a task's files of a built-in store hold richer values than the builder asks for. */
    public static void refuseDowngrade(StoreBuilder<?> builder, Path taskFolder) {
        Path folder = RocksBytes.folder(builder.name(), taskFolder);
        // Custom suppliers are not called, because their stores may take resources.
        if (builder instanceof TypedStoreBuilder<?> typed
                && typed.supplier.getClass().getEnclosingClass() == StoreSuppliers.class
                && Files.isDirectory(folder)
                && typed.build() instanceof TypedStore<?, ?> store
                && store.inner instanceof ByteStore bytes
                && bytes.persistent()) {
            new StoreLayout(bytes.kind(), store.stored, store.stored).refuseDowngrade(folder);
        }
    }

    /** Makes the changelog records of a built-in store carry the headers of the record being processed. */
    public static StoreBuilder<?> loggingHeaders(StoreBuilder<?> builtIn) {
        ((TypedStoreBuilder<?>) builtIn).stamp = StoreOptions.Stamp.RECORD_HEADERS;
        return builtIn;
    }

    /** Notes by how many milliseconds a record may be late for the windows of a built-in store. */
    public static StoreBuilder<?> withGrace(StoreBuilder<?> builtIn, long graceMs) {
        ((TypedStoreBuilder<?>) builtIn).graceMs = graceMs;
        return builtIn;
    }

    /** That grace, or 0 if none is noted. Empty unless the store is a built-in one with windows or sessions. */
    public static OptionalLong graceMs(StoreBuilder<?> builder) {
        return builder instanceof TypedStoreBuilder<?> typed
                        && (typed.supplier instanceof WindowBytesStoreSupplier
                                || typed.supplier instanceof SessionBytesStoreSupplier)
                ? OptionalLong.of(typed.graceMs)
                : OptionalLong.empty();
    }

    /** Makes the changelog records of a built-in store carry the time at which they are sent. */
    public static StoreBuilder<?> loggingSendTime(StoreBuilder<?> builtIn) {
        ((TypedStoreBuilder<?>) builtIn).stamp = StoreOptions.Stamp.SEND_TIME;
        return builtIn;
    }

    private static String sum(long a, long b) {
        return Long.toString(a + b < 0 ? Long.MAX_VALUE : a + b);
    }

    @Override
    public StoreBuilder<T> withCachingEnabled() {
        if (supplier instanceof VersionedBytesStoreSupplier) {
            throw new IllegalStateException("Versioned store " + name() + " cannot have a cache");
        }
        caching = !(supplier instanceof WindowBytesStoreSupplier windows && windows.retainDuplicates());
        return this;
    }

    @Override
    public StoreBuilder<T> withCachingDisabled() {
        caching = false;
        return this;
    }

    @Override
    public StoreBuilder<T> withLoggingEnabled(Map<String, String> config) {
        logConfig = Objects.requireNonNull(config, "config cannot be null");
        logging = true;
        return this;
    }

    @Override
    public StoreBuilder<T> withLoggingDisabled() {
        logConfig = new HashMap<>();
        logging = false;
        return this;
    }

    @Override
    public T build() {
        return factory.apply(new StoreOptions(keys, values, caching, logging, stamp, supplier.metricsScope()));
    }

    @Override
    public Map<String, String> logConfig() {
        return logConfig;
    }

    @Override
    public boolean loggingEnabled() {
        return logging;
    }

    @Override
    public String name() {
        return supplier.name();
    }
}
