package io.ottla.streams.store;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.HeadersBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.VersionedBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/** The suppliers of the built-in byte stores. */
public final class StoreSuppliers {
    private StoreSuppliers() {}

    private static String scope(boolean persistent) {
        return persistent ? "rocksdb" : "in-memory";
    }

    /** Whether a supplier gives built-in window stores on the heap. */
    public static boolean onHeap(WindowBytesStoreSupplier supplier) {
        return supplier instanceof ForWindows builtIn && !builtIn.shape().persistent();
    }

    /** Key-value stores without a size limit. */
    public record ForKeys(String name, boolean persistent, boolean timestamped) implements KeyValueBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return timestamped
                    ? new ByteKeyValueStore.Timestamped(name)
                    : new ByteKeyValueStore(
                            name, persistent ? new RocksBytes() : new MemoryBytes(MemoryBytes.UNLIMITED));
        }

        @Override
        public String metricsScope() {
            return scope(persistent);
        }
    }

    /**
     * Persistent key-value stores with headers.
     *
     * @param unrecorded the format of files from versions that did not record it, or null if that is unknown
     */
    public record ForKeysWithHeaders(String name, @Nullable ValueFormat unrecorded)
            implements KeyValueBytesStoreSupplier, HeadersBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new ByteKeyValueStore.WithHeaders(name, unrecorded);
        }

        @Override
        public String metricsScope() {
            return scope(true);
        }
    }

    /** Key-value stores that evict the least recently used entry. */
    public record ForLru(String name, int maxEntries) implements KeyValueBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new ByteKeyValueStore(name, new MemoryBytes(maxEntries));
        }

        @Override
        public String metricsScope() {
            return "in-memory-lru";
        }
    }

    /** Versioned stores. */
    public record ForVersions(String name, long historyRetentionMs) implements VersionedBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new ByteVersionedStore(name, historyRetentionMs);
        }

        @Override
        public String metricsScope() {
            return scope(true);
        }
    }

    /** The settings of a window store. A time-ordered one returns the windows of several keys by start time. */
    public record WindowShape(
            String name,
            long retentionMs,
            long sizeMs,
            boolean retainDuplicates,
            boolean persistent,
            boolean timeOrdered) {
        /** Refuses a retention that is shorter than a window. */
        public WindowShape {
            if (sizeMs > retentionMs) {
                throw new IllegalArgumentException("Window store " + name + " has a retention of " + retentionMs
                        + " ms; it must be at least the window size of " + sizeMs + " ms");
            }
        }
    }

    interface Shaped extends WindowBytesStoreSupplier {
        WindowShape shape();

        @Override
        default String name() {
            return shape().name();
        }

        @Override
        default long retentionPeriod() {
            return shape().retentionMs();
        }

        @Override
        default long windowSize() {
            return shape().sizeMs();
        }

        @Override
        default boolean retainDuplicates() {
            return shape().retainDuplicates();
        }

        @Override
        default long segmentIntervalMs() {
            return ExpiringStore.segmentMs(shape().persistent(), shape().retentionMs());
        }

        @Override
        default String metricsScope() {
            return scope(shape().persistent()) + "-window";
        }
    }

    /** Window stores. */
    public record ForWindows(WindowShape shape, boolean timestamped) implements Shaped {
        @Override
        public WindowStore<Bytes, byte[]> get() {
            return timestamped ? new ByteWindowStore.Timestamped(shape) : new ByteWindowStore(shape, null);
        }
    }

    /**
     * Persistent window stores with headers.
     *
     * @param unrecorded the format of files from versions that did not record it, or null if that is unknown
     */
    public record ForWindowsWithHeaders(
            WindowShape shape, @Nullable ValueFormat unrecorded) implements Shaped, HeadersBytesStoreSupplier {
        @Override
        public WindowStore<Bytes, byte[]> get() {
            return new ByteWindowStore.WithHeaders(shape, unrecorded);
        }
    }

    /** Session stores. */
    public record ForSessions(String name, long retentionPeriod, boolean persistent)
            implements SessionBytesStoreSupplier {
        @Override
        public SessionStore<Bytes, byte[]> get() {
            return new ByteSessionStore(name, persistent, retentionPeriod);
        }

        @Override
        public long segmentIntervalMs() {
            return ExpiringStore.segmentMs(persistent, retentionPeriod);
        }

        @Override
        public String metricsScope() {
            return scope(persistent) + "-session";
        }
    }

    /** Persistent session stores with headers. */
    public record ForSessionsWithHeaders(String name, long retentionPeriod)
            implements SessionBytesStoreSupplier, HeadersBytesStoreSupplier {
        @Override
        public SessionStore<Bytes, byte[]> get() {
            return new ByteSessionStore.WithHeaders(name, retentionPeriod);
        }

        @Override
        public long segmentIntervalMs() {
            return ExpiringStore.segmentMs(true, retentionPeriod);
        }

        @Override
        public String metricsScope() {
            return scope(true) + "-session";
        }
    }
}
