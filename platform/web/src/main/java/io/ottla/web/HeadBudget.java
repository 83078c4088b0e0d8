package io.ottla.web;

import io.ottla.limits.HeapBudget;
import io.ottla.limits.RateLimitedLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * The memory of the large request heads of a node's ports. A head counts while it arrives, and then until its connection ends,
 * because the parser keeps its buffers. When the memory is used up, the address that holds the most loses its largest head, and of
 * equal ones the oldest: those who hoard cannot keep an ordinary client out. Thread-safe.
 */
final class HeadBudget {
    /** A head up to this size is not counted and never refused. It is part of its connection's {@link Footprint}. */
    static final int FREE_BYTES = 4 << 10;

    static final long PORT_BYTES = HeapBudget.HTTP_HEADS.bytes();

    /** The bytes of each holder, oldest head first. */
    private final Map<Holder, Integer> held = new LinkedHashMap<>();

    private final RateLimitedLog refusals = RateLimitedLog.onceAMinute(LoggerFactory.getLogger(HeadBudget.class)::warn);
    private final LongSupplier nanos;
    private long total;

    /** A connection with a large head. */
    interface Holder {
        /** The client's address. */
        String address();

        /** Its bytes are no longer counted, and it must drop them. Called on any thread. */
        void evict();
    }

    HeadBudget(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Sets how many bytes a holder has, and evicts holders until all fit. */
    void hold(Holder holder, int bytes) {
        List<Holder> evicted = new ArrayList<>();
        synchronized (this) {
            Integer before = held.put(holder, bytes);
            total += bytes - (before == null ? 0 : before);
            while (total > PORT_BYTES) {
                Holder largest = largestOfBusiestAddress();
                evicted.add(largest);
                release(largest);
            }
        }
        evicted.forEach(Holder::evict);
    }

    private Holder largestOfBusiestAddress() {
        Map<String, Long> byAddress = new HashMap<>();
        held.forEach((holder, bytes) -> byAddress.merge(holder.address(), (long) bytes, Long::sum));
        String busiest = Collections.max(byAddress.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        return held.entrySet().stream()
                .filter(head -> head.getKey().address().equals(busiest))
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    synchronized void release(Holder holder) {
        Integer bytes = held.remove(holder);
        total -= bytes == null ? 0 : bytes;
    }

    void refused(String client, String reason) {
        refusals.warn(nanos.getAsLong(), "Refused an HTTP request of " + client + ": " + reason);
    }

    long refusals() {
        return refusals.count();
    }
}
