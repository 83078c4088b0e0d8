package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** The life cycle that all built-in byte stores share. */
abstract class ByteStore implements StateStore, ByteLayer {
    /** The top layer, which all writes pass. */
    final SortedBytes data;

    /** The lowest layer: RocksDB or the heap. It has no write that waits. */
    final SortedBytes base;

    private final StagedBytes transaction;

    /** For the cache above. Only files need it. */
    private final @Nullable StagedBytes spilled;

    private volatile boolean transactional;
    private final String name;
    private volatile boolean open;

    /** The typed store above, unless this store is used by itself. */
    private @Nullable TypedStore<?, ?> owner;

    private boolean restoring;

    ByteStore(String name, boolean persistent) {
        this(name, persistent ? new RocksBytes() : new MemoryBytes(MemoryBytes.UNLIMITED));
    }

    ByteStore(String name, SortedBytes data) {
        this.name = name;
        this.base = data;
        this.transaction = new StagedBytes(data);
        this.spilled = data.persistent() ? new StagedBytes(transaction) : null;
        this.data = spilled == null ? transaction : spilled;
    }

    abstract StoreLayout.Kind kind();

    abstract void restore(byte[] key, byte @Nullable [] value, long timestamp, Headers headers);

    /** The format of files from versions that did not record it, given the format that is wanted now. */
    @Nullable
    ValueFormat unrecordedFormat(ValueFormat wanted) {
        return wanted;
    }

    /** Reports a write that is older than the retention. Expired records of a changelog are no loss. */
    void droppedExpired(long time) {
        if (owner != null && !restoring) {
            owner.droppedExpired(time);
        }
    }

    @Override
    public boolean isCustom() {
        return false;
    }

    @Override
    public void restoreTogether(RecordRestoreCallback callback, Runnable restores) {
        exclusively(() -> data.batch(restores));
    }

    /** Runs a batch of writes. A store whose readers write too keeps them out meanwhile. */
    void exclusively(Runnable batch) {
        batch.run();
    }

    /** The layer that the calling thread's isolation level reads. */
    SortedBytes readable() {
        return transactional && CommittedReads.active() ? base : data;
    }

    /** Opens an iterator that consists of several reads. At {@code READ_COMMITTED} they all see the same commit. */
    <K> KeyValueIterator<K, byte[]> readTogether(Function<ByteReads, KeyValueIterator<K, byte[]>> open) {
        return transactional && CommittedReads.active() && base instanceof RocksBytes files
                ? files.atSnapshot(open)
                : open.apply(data);
    }

    @Override
    public void stage(Runnable writes) {
        if (spilled == null) {
            writes.run();
        } else {
            spilled.stage(writes);
        }
    }

    @Override
    public void persistStaged() {
        if (spilled != null) {
            spilled.persist();
        }
    }

    boolean evicts() {
        return base instanceof MemoryBytes memory && memory.evicts();
    }

    /** In a store that evicts, a waiting write could not push another entry out. */
    @Override
    public boolean canBeTransactional() {
        return !evicts();
    }

    @Override
    public void setTransactional(boolean value) {
        transactional = value;
        transaction.hold(value);
    }

    @Override
    public boolean isTransactional() {
        return transactional;
    }

    @Override
    public void commitTransaction() {
        exclusively(transaction::persist);
    }

    @Override
    public void dropUnflushedWrites() {
        if (open && !transactional && base instanceof RocksBytes files) {
            files.skipFlushAtClose();
        }
    }

    @Override
    public long approximateNumUncommittedBytes() {
        return transaction.stagedBytes();
    }

    /** Reads what {@link #save} wrote. */
    void load() {}

    /** Writes the store's own counters, before a flush. */
    void save() {}

    /** Counters have negative ids, which sort after the prefixes of all entries. */
    long counter(long id, long fallback) {
        byte[] saved = data.get(OrderedKeys.bytesOf(id));
        return saved == null ? fallback : ByteBuffer.wrap(saved).getLong();
    }

    void saveCounter(long id, long value) {
        data.put(OrderedKeys.bytesOf(id), OrderedKeys.bytesOf(value));
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        owner = context instanceof ByteStoreContext below ? below.owner() : null;
        ValueFormat format = owner != null && owner.inner.equals(this) ? owner.stored : ValueFormat.announcedBy(this);
        if (owner != null) {
            owner.meters.debug().ifPresent(data::reportTo);
        }
        data.open(name, context, new StoreLayout(kind(), format, unrecordedFormat(format)));
        open = true;
        load();
        if (owner != null && persistent() && owner.name().equals(name)) {
            owner.position.keepIn(RocksBytes.folder(name, context));
        }
        context.register(root, (RecordRestoreCallback) (key, value, timestamp, headers) -> {
            restoring = true;
            try {
                restore(key, value, timestamp, headers);
            } finally {
                restoring = false;
            }
        });
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean persistent() {
        return base.persistent();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        flush();
    }

    @SuppressWarnings("deprecation") // Applications still call it.
    @Override
    public void flush() {
        boolean committed = transaction.stagedBytes() == 0;
        save();
        if (committed) {
            // Only the counters wait, and a checkpoint needs them.
            commitTransaction();
        }
        data.flush();
    }

    @Override
    public void close() {
        open = false;
        transactional = false;
        data.close();
    }
}
