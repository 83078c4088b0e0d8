package io.ottla.streams.dsl;

import io.ottla.streams.dsl.options.MaterializedView;
import io.ottla.streams.store.DslDefaults;
import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.HeadersBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.jspecify.annotations.Nullable;

/** The name, serdes and builders of a table's store. */
final class TableStore {
    private final @Nullable String name;
    final boolean named;
    final boolean configured;
    final @Nullable Serde<?> keys;
    final @Nullable Serde<?> values;
    private final MaterializedView<?, ?, ?> options;
    /** Without a prefix, no name is generated. */
    TableStore(
            Dsl dsl,
            @Nullable Materialized<?, ?, ?> given,
            @Nullable String prefix,
            @Nullable Serde<?> keys,
            @Nullable Serde<?> values) {
        options = view(given);
        String own = nameOf(given);
        named = own != null;
        configured = given != null;
        name = named || prefix == null ? own : dsl.next(prefix + "-STATE-STORE");
        this.keys = Dsl.serde(options.keySerde(), keys);
        this.values = Dsl.serde(options.valueSerde(), values);
    }

    private static MaterializedView<?, ?, ?> view(@Nullable Materialized<?, ?, ?> given) {
        Materialized<Object, Object, StateStore> options =
                given == null ? Materialized.with(null, null) : Dsl.erased(given);
        return new MaterializedView<>(options);
    }

    static @Nullable String nameOf(@Nullable Materialized<?, ?, ?> given) {
        var options = view(given);
        return options.storeSupplier() == null
                ? options.storeName()
                : options.storeSupplier().name();
    }
    /** Only a table that can be materialized has a name. */
    String name() {
        return Objects.requireNonNull(name);
    }

    private @Nullable Object supplier() {
        return options.storeSupplier();
    }

    boolean versioned() {
        return supplier() instanceof VersionedBytesStoreSupplier;
    }

    long historyMs() {
        return supplier() instanceof VersionedBytesStoreSupplier own ? own.historyRetentionMs() : Long.MAX_VALUE;
    }

    StoreBuilder<?> keyValue(DslStoreSuppliers defaults) {
        if (supplier() instanceof VersionedBytesStoreSupplier own) {
            return finish(Stores.versionedKeyValueStoreBuilder(own, keys, values), false);
        }
        KeyValueBytesStoreSupplier bytes = supplier() instanceof KeyValueBytesStoreSupplier own
                ? own
                : kind(defaults)
                        .keyValueStore(
                                new DslKeyValueParams(name, DslDefaults.format(defaults, DslStoreFormat.TIMESTAMPED)));
        return finish(
                bytes instanceof HeadersBytesStoreSupplier
                        ? Stores.timestampedKeyValueStoreWithHeadersBuilder(bytes, keys, values)
                        : Stores.timestampedKeyValueStoreBuilder(bytes, keys, values),
                true);
    }

    StoreBuilder<?> window(
            DslStoreSuppliers defaults, Duration retention, long size, EmitStrategy emit, boolean sliding) {
        DslStoreFormat format = DslDefaults.format(defaults, DslStoreFormat.TIMESTAMPED);
        WindowBytesStoreSupplier bytes = supplier() instanceof WindowBytesStoreSupplier own
                ? own
                : kind(defaults)
                        .windowStore(new DslWindowParams(
                                name, retention, Duration.ofMillis(size), false, emit, sliding, format));
        return finish(
                bytes instanceof HeadersBytesStoreSupplier
                        ? Stores.timestampedWindowStoreWithHeadersBuilder(bytes, keys, values)
                        : Stores.timestampedWindowStoreBuilder(bytes, keys, values),
                !(sliding && Windowing.onClose(emit)));
    }

    StoreBuilder<?> session(DslStoreSuppliers defaults, Duration retention, EmitStrategy emit) {
        DslStoreFormat format = DslDefaults.format(defaults, DslStoreFormat.PLAIN);
        SessionBytesStoreSupplier bytes = supplier() instanceof SessionBytesStoreSupplier own
                ? own
                : kind(defaults).sessionStore(new DslSessionParams(name, retention, emit, format));
        return finish(
                bytes instanceof HeadersBytesStoreSupplier
                        ? Stores.sessionStoreWithHeadersBuilder(bytes, keys, values)
                        : Stores.sessionStoreBuilder(bytes, keys, values),
                !Windowing.onClose(emit));
    }

    Duration retention(long minimum) {
        Duration retention = Dsl.or(options.retention(), Duration.ofMillis(minimum));
        Durations.atLeast(minimum, retention, "The retention of " + name);
        return retention;
    }

    private DslStoreSuppliers kind(DslStoreSuppliers defaults) {
        return Dsl.or(options.dslStoreSuppliers(), defaults);
    }

    private StoreBuilder<?> finish(StoreBuilder<?> builder, boolean cacheable) {
        if (cacheable && options.cachingEnabled()) {
            builder.withCachingEnabled();
        }
        return options.loggingEnabled()
                ? builder.withLoggingEnabled(options.topicConfig())
                : builder.withLoggingDisabled();
    }
}
