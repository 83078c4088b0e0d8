package io.ottla.streams.store;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.streams.processor.StateStore;

/**
 * Keeps the windows of a built-in store beyond their retention until their final results are emitted (KIP-825).
 * Only the emitter, and an aggregation that replays their records, see them. Times are window starts or session ends.
 */
public final class ExpiryHold {
    private static final long NOTHING = Long.MAX_VALUE;

    private volatile long keptFrom = NOTHING;
    private volatile boolean revealed;
    private volatile long operatorTime = NOTHING;
    private BooleanSupplier overdue = () -> false;
    private long retentionMs;

    /** The hold on a store. For a store from a custom builder it has no effect. */
    public static ExpiryHold on(StateStore store) {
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
    }

    /** Keeps, while the store is restored, every window that may lack its result at this committed close time. */
    public void keepOpenAt(long closeTime) {
        keepFrom(closeTime - retentionMs);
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

    void attach(long storeRetentionMs, BooleanSupplier condition) {
        retentionMs = storeRetentionMs;
        overdue = condition;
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
