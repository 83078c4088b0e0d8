package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.streams.KeyValue;
import org.jspecify.annotations.Nullable;
import org.rocksdb.DirectSlice;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads single keys through native buffers. RocksDB's call for arrays throws and catches a C++ exception for each absent
 * key, which costs more than the look-up. {@link RocksBytes} guards it with its lock.
 */
final class PointReads {
    private static final int KEY_BYTES = 256;
    private static final int VALUE_BYTES = 2048;

    private static final byte[] ZEROS = new byte[KEY_BYTES];

    private final ByteBuffer keys = ByteBuffer.allocateDirect(KEY_BYTES);
    private final ByteBuffer values = ByteBuffer.allocateDirect(VALUE_BYTES);
    private final ReadOptions options = new ReadOptions();
    private final RocksDB db;

    /** The upper bound of {@link #iterator}, filled up with zeros. RocksDB reads it anew at each seek. */
    private final ByteBuffer bound = ByteBuffer.allocateDirect(KEY_BYTES);

    private final DirectSlice boundSlice = new DirectSlice(bound, KEY_BYTES);
    private final ReadOptions bounded = new ReadOptions().setIterateUpperBound(boundSlice);

    /** Serves all calls of {@link #first}, because opening an iterator costs more than a seek. */
    private @Nullable RocksIterator iterator;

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

    /** Whether {@link #first} takes this end of a range. */
    static boolean fits(byte @Nullable [] until) {
        return until != null && until.length <= KEY_BYTES;
    }

    @Nullable
    KeyValue<byte[], byte[]> first(byte[] from, byte[] until) throws RocksDBException {
        bound.put(0, ZEROS).put(0, until);
        if (iterator == null) {
            iterator = db.newIterator(bounded);
        } else {
            iterator.refresh();
        }
        iterator.seek(from);
        if (!iterator.isValid()) {
            iterator.status();
            return null;
        }
        byte[] key = iterator.key();
        return Arrays.compareUnsigned(key, until) < 0 ? KeyValue.pair(key, iterator.value()) : null;
    }

    /** Call at each flush. The iterator keeps the write buffers and files that it has last seen. */
    void releaseIterator() {
        if (iterator != null) {
            iterator.close();
            iterator = null;
        }
    }

    void close() {
        releaseIterator();
        bounded.close();
        boundSlice.close();
        options.close();
    }
}
