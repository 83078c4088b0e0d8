package io.ottla.streams.store;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads single keys through native buffers. RocksDB's call for arrays throws and catches a C++ exception for each absent
 * key, which costs more than the look-up. {@link RocksBytes} guards it with its lock.
 */
final class PointReads {
    private static final int KEY_BYTES = 256;
    private static final int VALUE_BYTES = 2048;

    private final ByteBuffer keys = ByteBuffer.allocateDirect(KEY_BYTES);
    private final ByteBuffer values = ByteBuffer.allocateDirect(VALUE_BYTES);
    private final ReadOptions options = new ReadOptions();
    private final RocksDB db;

    /** While the values do not fit the buffer, trying it first would read each twice. */
    private boolean lastWasLarge;

    PointReads(RocksDB db) {
        this.db = db;
    }

    byte @Nullable [] get(byte[] key) throws RocksDBException {
        if (!lastWasLarge && key.length <= KEY_BYTES) {
            int size = db.get(options, keys.clear().put(key).flip(), values.clear());
            if (size == RocksDB.NOT_FOUND) {
                return null;
            }
            if (size <= VALUE_BYTES) {
                byte[] value = new byte[size];
                values.get(0, value);
                return value;
            }
        }
        byte[] value = db.get(key);
        lastWasLarge = value != null && value.length > VALUE_BYTES;
        return value;
    }

    void close() {
        options.close();
    }
}
