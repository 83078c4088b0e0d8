package io.ottla.streams.store;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.kafka.streams.processor.RecordContext;

/** The bytes that the write caches of one thread may hold together. */
public final class CacheBudget {
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong windowBytes = new AtomicLong();
    final KeptValues kept = new KeptValues();
    private volatile long limit;

    private UnaryOperator<RecordContext> trim = UnaryOperator.identity();

    /** Starts with a limit in bytes. */
    public CacheBudget(long bytes) {
        limit = bytes;
    }

    /** Sets the limit in bytes. Caches shrink with their next write. */
    public void resize(long bytes) {
        limit = bytes;
    }

    long limit() {
        return limit;
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** Counts bytes that left a cache for a window or session store, and returns the total so far. */
    long countWindowBytes(long bytes) {
        return windowBytes.addAndGet(bytes);
    }

    /** Drops the kept values that no longer fit. Returns whether the updates alone exceed the limit. */
    boolean makeRoom() {
        long room = limit - used.get();
        kept.shrinkTo(room);
        return room < 0;
    }

    /** Sets what the caches keep of the record that caused an update. Call it before they are used. */
    public void trimOrigins(UnaryOperator<RecordContext> value) {
        trim = value;
    }

    RecordContext trimmed(RecordContext origin) {
        return trim.apply(origin);
    }
}
