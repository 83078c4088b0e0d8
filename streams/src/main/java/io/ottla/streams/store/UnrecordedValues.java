package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/**
 * Looks at the first values of a database whose folder does not record their format, as those of release 0.1.0 do not.
 * The application may have changed the store's builder together with the library. A doubt costs only one restore.
 */
final class UnrecordedValues {
    private static final int SAMPLE = 100;

    /** The years 1973 and 2286. Between them, eight bytes hardly are anything but a timestamp. */
    private static final long EARLIEST_MS = 100_000_000_000L;

    private static final long LATEST_MS = 10_000_000_000_000L;

    private UnrecordedValues() {}

    /** Whether the values may have another format than the assumed one. */
    static boolean doubt(RocksDB db, StoreLayout layout, ValueFormat assumed) {
        if (layout.kind() != StoreLayout.Kind.KEY_VALUE && layout.kind() != StoreLayout.Kind.WINDOW) {
            return false;
        }
        List<byte[]> values = new ArrayList<>();
        try (RocksIterator entries = db.newIterator()) {
            for (entries.seekToFirst(); entries.isValid() && values.size() < SAMPLE; entries.next()) {
                if (layout.isEntry(entries.key())) {
                    values.add(entries.value());
                }
            }
        }
        boolean timestamped = values.stream()
                        .allMatch(value -> value.length >= Long.BYTES && first(value) >= ValueFormat.NO_TIMESTAMP)
                && values.stream()
                        .anyMatch(value ->
                                value.length > Long.BYTES && first(value) >= EARLIEST_MS && first(value) < LATEST_MS);
        return !values.isEmpty() && timestamped != assumed.hasTimestamp;
    }

    private static long first(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }
}
