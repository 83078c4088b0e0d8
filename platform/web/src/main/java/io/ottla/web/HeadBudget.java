package io.ottla.web;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import io.ottla.limits.logging.RateLimitedLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * The memory of the large request heads of a node's ports. A head counts while it arrives, and then until its connection ends,
 * because the parser keeps its buffers. When the memory is used up, the address that holds the most loses the head that has held
 * the most for longest: those who hoard cannot keep an ordinary client out. Thread-safe.
 */
final class HeadBudget {
    /** A head up to this size is not counted and never refused. It is part of its connection's {@link Footprint}. */
    static final int FREE_BYTES = 4 << 10;

    static final long PORT_BYTES = HeapShare.HTTP_HEADS.bytes();

    /** Connections that a handler works for keep this part against all others. The rest is for heads that arrive. */
    private static final double WORKING_PART = 0.75;
    /** Added to each age, so that size counts among new heads too. */
    private static final long AGE_FLOOR_MS = 100;

    private final Map<Holder, Held> held = new HashMap<>();

    private final RateLimitedLog refusals = RateLimitedLog.onceAMinute(LoggerFactory.getLogger(HeadBudget.class)::warn);
    private final LongSupplier nanos;
    private final WorkMeters.Meter<?> meter;
    private long total;

    /** A connection with a large head. */
    interface Holder {
        /** The client's address. */
        String address();

        /** Whether the head is complete, and a handler works for its connection or streams to it. */
        boolean isWorking();

        /** Its bytes are no longer counted, and it must drop them. Called on any thread. */
        void evict();
    }

    HeadBudget(LongSupplier nanos) {
        this.nanos = nanos;
        this.meter = HeapAccount.OF_PROCESS.work().meter(HeapShare.HTTP_HEADS, PORT_BYTES, this, heads -> heads.total);
    }

    private record Held(Holder holder, long bytes, long sinceNanos) {
        long score(long nowNanos) {
            return bytes * (TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos) + AGE_FLOOR_MS);
        }
    }

    /** Sets how many bytes a holder has, and evicts holders until all fit. */
    void hold(Holder holder, int bytes) {
        List<Holder> evicted = new ArrayList<>();
        synchronized (this) {
            long now = nanos.getAsLong();
            release(holder);
            held.put(holder, new Held(holder, bytes, now));
            total += bytes;
            long limitBytes = meter.limit();
            while (total > limitBytes) {
                Holder next = firstOfBusiestAddress(candidates(limitBytes), now);
                evicted.add(next);
                release(next);
            }
        }
        evicted.forEach(Holder::evict);
    }

    private Collection<Held> candidates(long limitBytes) {
        List<Held> waiting = held.values().stream()
                .filter(head -> !head.holder().isWorking())
                .toList();
        long workingBytes = total - waiting.stream().mapToLong(Held::bytes).sum();
        return workingBytes > limitBytes * WORKING_PART ? held.values() : waiting;
    }

    private static Holder firstOfBusiestAddress(Collection<Held> heads, long nowNanos) {
        Map<String, Long> byAddress = new HashMap<>();
        heads.forEach(head -> byAddress.merge(head.holder().address(), head.bytes(), Long::sum));
        String busiest = Collections.max(byAddress.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        return heads.stream()
                .filter(head -> head.holder().address().equals(busiest))
                .max(Comparator.comparingLong(head -> head.score(nowNanos)))
                .orElseThrow()
                .holder();
    }

    synchronized void release(Holder holder) {
        Held before = held.remove(holder);
        total -= before == null ? 0 : before.bytes();
    }

    void refused(String client, String reason) {
        refusals.warn(nanos.getAsLong(), "Refused an HTTP request of " + client + ": " + reason);
    }

    long refusals() {
        return refusals.count();
    }
}
