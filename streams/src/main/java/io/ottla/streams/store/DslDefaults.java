package io.ottla.streams.store;

import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.DslKeyValueParams;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's choices for the stores of the DSL: their suppliers, and whether {@code dsl.store.format} asks for
 * headers. The format also applies to stores that name suppliers of their own.
 */
public record DslDefaults(DslStoreSuppliers suppliers, boolean headers) implements DslStoreSuppliers {
    /** Combines the suppliers with the value of {@code dsl.store.format}. */
    public static DslStoreSuppliers of(DslStoreSuppliers suppliers, @Nullable String format) {
        return new DslDefaults(suppliers, StreamsConfig.DSL_STORE_FORMAT_HEADERS.equalsIgnoreCase(format));
    }

    /** The format for a store that has the usual one unless the application asks for headers. */
    public static DslStoreFormat format(DslStoreSuppliers defaults, DslStoreFormat usual) {
        return defaults instanceof DslDefaults chosen && chosen.headers ? DslStoreFormat.HEADERS : usual;
    }

    @Override
    public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
        return suppliers.keyValueStore(params);
    }

    @Override
    public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
        return suppliers.windowStore(params);
    }

    @Override
    public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
        return suppliers.sessionStore(params);
    }
}
