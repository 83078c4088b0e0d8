package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** A native iterator with its bounds. {@link RocksBytes} guards it with its lock. */
final class RocksScan {
    private final ReadOptions options = new ReadOptions();
    private final List<Slice> bounds = new ArrayList<>();
    private final RocksIterator iterator;
    private final boolean reverse;

    RocksScan(RocksDB db, @Nullable Snapshot snapshot, byte[] from, byte @Nullable [] until, boolean reverse) {
        this.reverse = reverse;
        bounds.add(new Slice(from));
        options.setIterateLowerBound(bounds.get(0));
        if (until != null) {
            bounds.add(new Slice(until));
            options.setIterateUpperBound(bounds.get(1));
        }
        iterator = db.newIterator(options.setSnapshot(snapshot));
        if (reverse) {
            iterator.seekToLast();
        } else {
            iterator.seek(from);
        }
    }

    @Nullable
    KeyValue<byte[], byte[]> next() throws RocksDBException {
        if (!iterator.isValid()) {
            iterator.status();
            return null;
        }
        KeyValue<byte[], byte[]> entry = KeyValue.pair(iterator.key(), iterator.value());
        if (reverse) {
            iterator.prev();
        } else {
            iterator.next();
        }
        return entry;
    }

    void close() {
        iterator.close();
        options.close();
        bounds.forEach(Slice::close);
    }
}
