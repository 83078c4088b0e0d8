package io.ottla.streams.store;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.StateStore;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the windows of a built-in store beyond their retention until their final results are emitted (KIP-825), and while a replay
 * from the last commit would need them. Only the emitter, and an operator that replays their records, see them. Times are window
 * starts or session ends.
 */
public final class ExpiryHold {
    private static final long NOTHING = Long.MAX_VALUE;

    private volatile long keptFrom = NOTHING;
    private volatile boolean revealed;
    private volatile long operatorTime = NOTHING;
    private BooleanSupplier overdue = () -> false;
    private LongUnaryOperator turnBack = time -> -1;
    private long retentionMs;
    private long windowMs;

    /** The largest stream time of the store's aggregations. A cogroup has several. */
    private long aggregated = -1;

    /** The largest timestamp of a row that was ahead of that time when it was written. */
    private long replayedUntil = Long.MIN_VALUE;

    /** The store's time before the first record. */
    private long foundTime = -1;

    private boolean begun;
    private long undeletedFrom = NOTHING;
    private final List<Supplier<OptionalLong>> fallbacks = new ArrayList<>();

    /** The hold on a store. For a store from a custom builder it has no effect. */
    public static ExpiryHold on(@Nullable StateStore store) {
        return store instanceof TypedStore<?, ?> typed ? typed.hold : new ExpiryHold();
    }

    /** Keeps all windows from this time on, and lets go of earlier ones. */
    public void keepFrom(long time) {
        keptFrom = Math.max(0, time);
    }

    /** Lets all windows expire by their retention again. */
    public void release() {
        keptFrom = NOTHING;
        operatorTime = NOTHING;
        undeletedFrom = NOTHING;
        fallbacks.clear();
        aggregated = -1;
        replayedUntil = Long.MIN_VALUE;
        begun = false;
    }

    /** Ends the aggregations. What a replay needs stays, because closing the store flushes its cache. */
    public void stop() {
        long needed = undeletedFrom();
        release();
        undeletedFrom = needed;
    }

    /** Keeps, while the store is restored, every window that it had at this committed time. */
    public void keepOpenAt(long time) {
        undeletedFrom = NOTHING;
        keepFrom(oldestAt(time));
    }

    /** A store's own time is a window's start, so it trails that of its aggregations by up to a window. */
    private long oldestAt(long time) {
        return Math.max(0, Math.max(0, time - retentionMs) - windowMs - 1);
    }

    /** Notes the stream time with which an aggregation starts. */
    public void resumeAt(long streamTime) {
        aggregated = Math.max(aggregated, streamTime);
    }

    /**
     * Call before an aggregation adds a record. After a kill the store can be ahead of the commit, and would take the windows of the
     * replay for expired. So the first call turns its time back.
     */
    public void advanceTo(long streamTime) {
        aggregated = Math.max(aggregated, streamTime);
        if (!begun) {
            begun = true;
            foundTime = turnBack.applyAsLong(Math.max(-1, aggregated - windowMs));
        }
    }

    /** Turns the store of a join back to the time with which it starts. The other side may read it before its next write. */
    public void joinFrom(long streamTime) {
        aggregated = streamTime;
        begun = true;
        foundTime = turnBack.applyAsLong(streamTime);
    }

    /** Call with the timestamp of a row before it is written, because a cache may forward it at once. */
    public void writes(long rowTime) {
        if (rowTime > aggregated) {
            replayedUntil = Math.max(replayedUntil, rowTime);
        }
    }

    /**
     * The timestamp of an update. In a replay a row may have its own from a record that is yet to come. That would close windows
     * downstream, so the update has that of its cause.
     */
    public long timeOfUpdate(long rowTime, long causeTime) {
        return rowTime <= replayedUntil ? Math.min(rowTime, causeTime) : rowTime;
    }

    /** Whether the store may have had a record of this time before its aggregations started. */
    public boolean mayHaveSeen(long time) {
        return foundTime >= 0 && time - windowMs <= foundTime;
    }

    /** Deletes no window that the store has now, until the next call. It still hides those that expire. */
    public void keepForReplay() {
        undeletedFrom = aggregated < 0 ? NOTHING : oldestAt(aggregated);
    }

    /** Deletes no window that the store had at the time to which an operator would fall back at a restart. */
    public void keepForFallback(Supplier<OptionalLong> time) {
        fallbacks.add(time);
    }

    /** Sets the aggregation's stream time. After a kill the store can be ahead of it, and must still show the open windows. */
    public void observe(long streamTime) {
        operatorTime = streamTime;
    }

    /** Runs a read that also finds the kept windows. */
    public <T> T reveal(Supplier<T> read) {
        revealed = true;
        try {
            return read.get();
        } finally {
            revealed = false;
        }
    }

    /** Whether the store keeps windows that a copy restored from its changelog would lack. */
    public boolean overdue() {
        return overdue.getAsBoolean();
    }

    void attach(long storeRetentionMs, long storeWindowMs, BooleanSupplier condition, LongUnaryOperator limitTime) {
        retentionMs = storeRetentionMs;
        windowMs = storeWindowMs;
        overdue = condition;
        turnBack = limitTime;
    }

    /** A replay writes sessions that end after its stream time. They must not expire the others. */
    long limit(long time) {
        return begun ? Math.min(time, aggregated) : time;
    }

    long undeletedFrom() {
        long from = undeletedFrom;
        for (Supplier<OptionalLong> fallback : fallbacks) {
            OptionalLong time = fallback.get();
            from = time.isPresent() ? Math.min(from, oldestAt(time.getAsLong())) : from;
        }
        return from;
    }

    boolean isRevealed() {
        return revealed;
    }

    long keptFrom() {
        return keptFrom;
    }

    long readableFrom() {
        return revealed ? keptFrom : Math.max(keptFrom, operatorTime - retentionMs + 1);
    }
}
