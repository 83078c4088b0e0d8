package io.ottla.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the large request heads of one port. A head counts while it arrives, and then until its connection ends,
 * because the parser keeps its buffers. When the memory is used up, the largest head goes, and of equal ones the oldest: those who
 * hoard cannot keep an ordinary client out. Thread-safe.
 */
final class HeadBudget {
    /** A head up to this size is not counted and never refused. The limit of connections bounds their sum. */
    static final int FREE_BYTES = 4 << 10;

    /** A sixteenth of the heap, at least 16 MiB. */
    static final long PORT_BYTES = Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 16);

    private static final Logger log = LoggerFactory.getLogger(HeadBudget.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The bytes of each holder, oldest head first. */
    private final Map<Holder, Integer> held = new LinkedHashMap<>();

    private final LongSupplier nanos;
    private long total;
    private long refusals;
    private long nextLogNanos;

    /** A connection with a large head. */
    interface Holder {
        /** Its bytes are no longer counted, and it must drop them. Called on any thread. */
        void evict();
    }

    HeadBudget(LongSupplier nanos) {
        this.nanos = nanos;
        nextLogNanos = nanos.getAsLong();
    }

    /** Sets how many bytes a holder has, and evicts holders until all fit. */
    void hold(Holder holder, int bytes) {
        List<Holder> evicted = new ArrayList<>();
        synchronized (this) {
            Integer before = held.put(holder, bytes);
            total += bytes - (before == null ? 0 : before);
            while (total > PORT_BYTES) {
                Holder largest = Collections.max(held.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
                evicted.add(largest);
                release(largest);
            }
        }
        evicted.forEach(Holder::evict);
    }

    synchronized void release(Holder holder) {
        Integer bytes = held.remove(holder);
        total -= bytes == null ? 0 : bytes;
    }

    /** Counts a refusal, and logs at most one a minute. */
    synchronized void refused(String client, String reason) {
        refusals++;
        long now = nanos.getAsLong();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL_NANOS;
            log.warn(
                    "Refused an HTTP request of {} ({} on this port so far, at most one a minute is logged): {}",
                    client,
                    refusals,
                    reason);
        }
    }

    synchronized long refusals() {
        return refusals;
    }
}
