package io.ottla.streams.store;

import io.ottla.streams.store.Slots.Slot;
import java.util.function.Function;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** Entries that expire by time. Stream time starts anew whenever the store opens, so a restart ends the effect of a timestamp far ahead. */
abstract class ExpiringStore extends ByteStore {
    private static final long ENTRY_OVERHEAD_BYTES = 96;

    private final ExpiryTime expiry = new ExpiryTime();
    private ExpiryHold hold = new ExpiryHold();
    private @Nullable CacheBudget cacheAbove;
    private long threadBytesSeen;
    private final Slots slots;
    private final long retentionMs;
    private volatile long streamTime = -1;

    ExpiringStore(String name, boolean persistent, long retentionMs, boolean sessions) {
        super(name, persistent);
        this.retentionMs = retentionMs;
        slots = persistent ? new Segments(this, retentionMs, sessions) : new HeapSlots(this);
    }

    /** What a supplier reports. Kafka's stores in memory report 1. */
    static long segmentMs(boolean persistent, long retentionMs) {
        return persistent ? Segments.lengthMs(retentionMs) : 1;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        if (context instanceof ByteStoreContext below) {
            hold = below.owner().hold;
            hold.attach(retentionMs, windowMs(), this::holdsOverdue, this::turnBack);
        }
        super.init(context, root);
    }

    private boolean holdsOverdue() {
        long kept = slots.expiryBound(hold.keptFrom());
        return kept < expiryBound(streamTime) && slots.holdsAny(kept, expiryBound(streamTime));
    }

    /** Returns the time that the store had. */
    private long turnBack(long time) {
        long before = streamTime;
        if (time < streamTime) {
            streamTime = time;
            expiry.reset(Math.min(time, expiry.get()));
        }
        return before;
    }

    /** The size of a window, or 0 for entries that are filed by their end. */
    long windowMs() {
        return 0;
    }

    @Override
    void load() {
        streamTime = -1;
        expiry.reset(streamTime);
        slots.load();
    }

    @Override
    void exclusively(Runnable batch) {
        slots.exclusively(batch);
    }

    /** Whether the search for final results is reading. */
    boolean isSearchedForResults() {
        return hold.isRevealed();
    }

    @Override
    public void delayExpiry(CacheBudget budget) {
        if (cacheAbove == null) {
            threadBytesSeen = budget.countWindowBytes(0);
        }
        cacheAbove = budget;
    }

    @Override
    public boolean pastRetention(long time) {
        return time <= streamTime - retentionMs;
    }

    /** How many milliseconds beyond the retention entries stay readable. */
    long extraRetentionMs() {
        return 0;
    }

    long oldestLiveTime() {
        return Math.min(expiry.get() - retentionMs + 1 - extraRetentionMs(), hold.readableFrom());
    }

    private long expiryBound(long now) {
        long oldestTime = Math.max(0, now - retentionMs + 1);
        return slots.expiryBound(Math.max(0, oldestTime - extraRetentionMs() - (persistent() ? 1 : 0)));
    }

    void write(Bytes key, long time, long second, byte @Nullable [] value) {
        streamTime = Math.max(streamTime, hold.limit(time));
        advanceExpiry(ENTRY_OVERHEAD_BYTES + key.get().length + (value == null ? 0 : value.length));
        long bound = Math.min(expiryBound(expiry.get()), slots.expiryBound(hold.keptFrom()));
        slots.expire(Math.min(bound, slots.expiryBound(hold.undeletedFrom())));
        if (time >= bound) {
            slots.put(new Slot(key, time, second), value);
        } else if (value != null) {
            droppedExpired(time);
        }
    }

    /** The caches of a thread share their budget, so the writes to all its window stores count. */
    private void advanceExpiry(long bytes) {
        if (cacheAbove == null) {
            expiry.written(streamTime, bytes, 0);
            return;
        }
        long threadBytes = cacheAbove.countWindowBytes(bytes);
        // The expiry trails by at least half of its delay.
        expiry.written(streamTime, threadBytes - threadBytesSeen, 2 * Math.min(cacheAbove.limit(), Long.MAX_VALUE / 2));
        threadBytesSeen = threadBytes;
    }

    byte @Nullable [] read(Bytes key, long time, long second) {
        return time < oldestLiveTime() ? null : slots.get(new Slot(key, time, second));
    }

    /** The entries of each key come by time. */
    KeyValueIterator<Slot, byte[]> slots(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        return scan(slots::scan, keyFrom, keyTo, from, to, reverse);
    }

    /** All entries come by time. */
    KeyValueIterator<Slot, byte[]> slotsByTime(
            @Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        return scan(slots::scanByTime, keyFrom, keyTo, from, to, reverse);
    }

    private static KeyValueIterator<Slot, byte[]> scan(
            Function<Slots.Range, KeyValueIterator<Slot, byte[]>> open,
            @Nullable Bytes keyFrom,
            @Nullable Bytes keyTo,
            long from,
            long to,
            boolean reverse) {
        boolean empty = Math.max(0, from) > to || (keyFrom != null && keyTo != null && keyFrom.compareTo(keyTo) > 0);
        return empty ? Cursor.empty() : open.apply(new Slots.Range(keyFrom, keyTo, Math.max(0, from), to, reverse));
    }
}
