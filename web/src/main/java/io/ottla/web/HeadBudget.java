package io.ottla.web;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the unfinished request heads of one port. When it is used up, the oldest head is refused: an ordinary client
 * finishes its head at once, so those who hold theirs back cannot keep it out. Thread-safe.
 */
final class HeadBudget {
    /** A head up to this size is not counted and never refused. The limit of connections bounds their sum. */
    static final int FREE_BYTES = 4 << 10;

    static final int PORT_BYTES = 16 << 20;

    private static final Logger log = LoggerFactory.getLogger(HeadBudget.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The bytes of each holder, oldest head first. */
    private final Map<Holder, Integer> held = new LinkedHashMap<>();

    private final LongSupplier nanos;
    private long total;
    private long refusals;
    private long nextLogNanos;

    /** A connection with an unfinished head. */
    interface Holder {
        /** Its bytes are no longer counted, and it must drop them. Called on any thread. */
        void evict();
    }

    HeadBudget(LongSupplier nanos) {
        this.nanos = nanos;
        nextLogNanos = nanos.getAsLong();
    }

    /** Sets how many bytes a holder has, and evicts the oldest holders until all fit. */
    void hold(Holder holder, int bytes) {
        List<Holder> evicted = new ArrayList<>();
        synchronized (this) {
            Integer before = held.put(holder, bytes);
            total += bytes - (before == null ? 0 : before);
            Iterator<Map.Entry<Holder, Integer>> oldest = held.entrySet().iterator();
            while (total > PORT_BYTES) {
                Map.Entry<Holder, Integer> next = oldest.next();
                total -= next.getValue();
                evicted.add(next.getKey());
                oldest.remove();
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
