package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.processor.RecordContext;
import org.jspecify.annotations.Nullable;

/**
 * The updates of one store that have not been logged and forwarded yet, in the order of their last change.
 * A range read first spills their values into the store, which keeps them off the disk until they are published.
 */
final class WriteCache<R> {
    /** The store below a cache. */
    interface Backing<R> {
        byte @Nullable [] read(R key);

        /** Reads for a look-up that has missed the updates. */
        default byte @Nullable [] lookUpBelow(R key) {
            return read(key);
        }

        void write(R key, byte @Nullable [] value);

        /** Shows an update to range reads without a write to the store. Returns false if the store stages writes instead. */
        default boolean show(R key, byte @Nullable [] value) {
            return false;
        }

        /** The store has the update that was shown. */
        default void hide(R key) {}
        /** An expired entry is not reported as the old value of an update. */
        default boolean expired(R key) {
            return false;
        }

        /** Runs writes that must be readable but must not survive a crash. */
        default void stage(Runnable writes) {
            writes.run();
        }

        /** All staged writes have been published. */
        default void persistStaged() {}

        boolean needsOldValue(byte @Nullable [] newValue);

        void publish(R key, byte @Nullable [] value, byte @Nullable [] oldValue, @Nullable RecordContext origin);
    }

    private static final class Update<R> {
        final R key;

        /** Whether the store lacks the latest value. */
        boolean unwritten;

        /** Whether range reads have seen it beside the store. */
        boolean shown;

        /** Whether the store may have a value although the old value is null. */
        boolean mayBeStored;

        byte @Nullable [] value;
        byte @Nullable [] oldValue;

        @Nullable
        RecordContext origin;

        boolean oldValueKnown;
        long bytes;

        /** The number of its last change. */
        long sequence;

        Update(R key) {
            this.key = key;
        }
    }

    private static final int ENTRY_OVERHEAD_BYTES = 96;
    private static final int HEADER_OVERHEAD_BYTES = 64;
    private final Map<R, Update<R>> updates = new LinkedHashMap<>();

    /** The updates since the last spill, and until the flush ends also those that it has taken. */
    private final List<Update<R>> changed = new ArrayList<>();

    private final Backing<R> store;
    private final CacheBudget budget;
    private final AtomicLong taskBytes;
    private final Sensor hitRatio;
    private long changes;
    private long reads;
    private long hits;

    WriteCache(Backing<R> store, CacheBudget budget, AtomicLong taskBytes, Sensor hitRatio) {
        this.taskBytes = taskBytes;
        this.hitRatio = hitRatio;
        this.store = store;
        this.budget = budget;
    }

    synchronized byte @Nullable [] get(R key) {
        Update<R> update = updates.get(key);
        if (hitRatio.shouldRecord()) {
            reads++;
            hits += update == null ? 0 : 1;
            hitRatio.record((double) hits / reads);
        }
        return update == null ? store.lookUpBelow(key) : update.value;
    }

    void put(R key, int keyBytes, byte @Nullable [] value, @Nullable RecordContext origin) {
        synchronized (this) {
            Update<R> known = updates.remove(key);
            Update<R> update = known == null ? new Update<>(key) : known;
            update.value = value;
            update.origin = origin == null ? null : budget.trimmed(origin);
            long retained = update.origin == null ? 0 : bytesOf(update.origin);
            long bytes = retained + ENTRY_OVERHEAD_BYTES + keyBytes + length(value) + length(update.oldValue);
            account(bytes - update.bytes);
            update.bytes = bytes;
            update.sequence = ++changes;
            updates.put(key, update);
            if (!update.unwritten) {
                update.unwritten = true;
                changed.add(update);
            }
        }
        if (budget.makeRoom()) {
            flush();
        }
    }

    private static long bytesOf(RecordContext origin) {
        long bytes = length(origin.sourceRawValue());
        for (Header header : origin.headers()) {
            bytes += HEADER_OVERHEAD_BYTES + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private void account(long bytes) {
        if (bytes != 0) {
            budget.add(bytes);
            taskBytes.addAndGet(bytes);
        }
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    synchronized void spill() {
        if (!changed.isEmpty()) {
            changed.sort(Comparator.comparingLong(update -> update.sequence));
            store.stage(() -> changed.forEach(this::spill));
            changed.clear();
        }
    }

    private void spill(Update<R> update) {
        if (update.unwritten && store.show(update.key, update.value)) {
            update.unwritten = false;
            update.shown = true;
        } else {
            write(update, true);
        }
    }

    private void write(Update<R> update, boolean keepOldValue) {
        if (!update.unwritten) {
            return;
        }
        R key = update.key;
        if (keepOldValue && !update.oldValueKnown) {
            update.mayBeStored = store.expired(key);
            update.oldValue = update.mayBeStored ? null : store.read(key);
            update.oldValueKnown = true;
        }
        // Where updates are forwarded, deleting an absent entry must not advance the stream time of the store.
        if (update.value != null
                || update.oldValue != null
                || !store.needsOldValue(null)
                || (update.mayBeStored && store.read(key) != null)) {
            store.write(key, update.value);
            update.mayBeStored = true;
        }
        update.unwritten = false;
    }

    /** Publishes outside the lock: listeners run processors, which may use this store again. */
    void flush() {
        for (var next = takeOldest(); next != null; next = takeOldest()) {
            store.publish(next.key, next.value, next.oldValue, next.origin);
        }
    }

    private synchronized @Nullable Update<R> takeOldest() {
        if (updates.isEmpty()) {
            changed.clear();
            store.persistStaged();
            return null;
        }
        Iterator<Update<R>> oldest = updates.values().iterator();
        Update<R> update = oldest.next();
        update.unwritten |= update.shown;
        write(update, store.needsOldValue(update.value));
        if (update.shown) {
            store.hide(update.key);
        }
        oldest.remove();
        account(-update.bytes);
        return update;
    }

    synchronized boolean dirty() {
        return !updates.isEmpty();
    }

    /** Also undoes spilled updates. They were never logged, so their replay must find the old values. */
    synchronized void discard() {
        try {
            updates.forEach((key, update) -> {
                if (update.oldValueKnown) {
                    store.write(key, update.oldValue);
                }
            });
        } finally {
            updates.values().forEach(update -> account(-update.bytes));
            updates.clear();
            changed.clear();
        }
    }
}
