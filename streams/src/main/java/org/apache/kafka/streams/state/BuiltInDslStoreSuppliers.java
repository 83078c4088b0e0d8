package org.apache.kafka.streams.state;

import io.ottla.streams.store.StoreSuppliers;
import io.ottla.streams.store.ValueFormat;
import org.apache.kafka.streams.DslStoreFormat;
import org.apache.kafka.streams.kstream.EmitStrategy;

/** The two built-in choices for the stores of the DSL. */
public class BuiltInDslStoreSuppliers {
    public static final DslStoreSuppliers ROCKS_DB = new RocksDBDslStoreSuppliers();
    public static final DslStoreSuppliers IN_MEMORY = new InMemoryDslStoreSuppliers();

    /** Keeps state in RocksDB. */
    public static class RocksDBDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            // Versions that did not record the format of their files ignored the wish for headers.
            if (params.dslStoreFormat() == DslStoreFormat.HEADERS) {
                return new StoreSuppliers.ForKeysWithHeaders(params.name(), ValueFormat.TIMESTAMPED);
            }
            return new StoreSuppliers.ForKeys(params.name(), true, params.dslStoreFormat() != DslStoreFormat.PLAIN);
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            StoreSuppliers.WindowShape shape = Stores.shape(
                    params.name(),
                    params.retentionPeriod(),
                    params.windowSize(),
                    params.retainDuplicates(),
                    true,
                    params.emitStrategy().type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE);
            if (params.dslStoreFormat() == DslStoreFormat.HEADERS) {
                // Without headers, joins keep plain values and aggregations timestamped ones.
                return new StoreSuppliers.ForWindowsWithHeaders(
                        shape, params.retainDuplicates() ? ValueFormat.PLAIN : ValueFormat.TIMESTAMPED);
            }
            return new StoreSuppliers.ForWindows(shape, params.dslStoreFormat() != DslStoreFormat.PLAIN);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return params.storeFormat() == DslStoreFormat.HEADERS
                    ? Stores.persistentSessionStoreWithHeaders(params.name(), params.retentionPeriod())
                    : Stores.persistentSessionStore(params.name(), params.retentionPeriod());
        }
    }

    /** Keeps state on the heap. */
    public static class InMemoryDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return Stores.inMemoryKeyValueStore(params.name());
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return Stores.inMemoryWindowStore(
                    params.name(), params.retentionPeriod(), params.windowSize(), params.retainDuplicates());
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return Stores.inMemorySessionStore(params.name(), params.retentionPeriod());
        }
    }
}
