package io.ottla.web;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the sum of all {@link Footprint}s by closing connections. Strangers go first, unless they hold little. Among them it
 * takes the address that holds the most, and there the connection that has held the most for longest. Thread-safe.
 */
final class ConnectionBudget {
    /** Strangers may keep this fraction against users, because every user begins as one. */
    private static final int STRANGERS_FRACTION = 4;

    /** Added to each idle time, so that size counts among active connections too. */
    private static final long IDLE_FLOOR_MS = 100;

    private final long limitBytes;
    private final LongSupplier nanos;
    private final AtomicLong total = new AtomicLong();
    private final Set<Footprint> open = ConcurrentHashMap.newKeySet();
    private final RefusalLog closed;

    ConnectionBudget(long limitBytes, LongSupplier nanos) {
        this.limitBytes = limitBytes;
        this.nanos = nanos;
        this.closed = new RefusalLog("Closed an HTTP connection", nanos);
    }

    void add(Footprint footprint) {
        open.add(footprint);
    }

    void remove(Footprint footprint) {
        open.remove(footprint);
    }

    void count(long bytes) {
        if (bytes != 0) {
            total.addAndGet(bytes);
        }
    }

    long now() {
        return nanos.getAsLong();
    }

    long closed() {
        return closed.count();
    }

    /** Closes connections until the others fit. */
    void makeRoom() {
        boolean found = true;
        while (found && total.get() > limitBytes) {
            found = closeOneIfFull();
        }
    }

    private synchronized boolean closeOneIfFull() {
        List<Footprint> strangers = open.stream()
                .filter(one -> one.role() == Footprint.Role.STRANGER)
                .toList();
        boolean many = strangers.stream().mapToLong(Footprint::counted).sum() > limitBytes / STRANGERS_FRACTION;
        return total.get() > limitBytes
                && closeOneOf(many ? strangers : open, "waiting connections have used up their share of the heap");
    }

    /** Returns false if none of these can be closed. */
    synchronized boolean closeOneOf(Collection<Footprint> candidates, String reason) {
        Map<InetAddress, Long> byAddress = new HashMap<>();
        candidates.forEach(one -> byAddress.merge(one.address(), one.counted(), Long::sum));
        if (byAddress.isEmpty()) {
            return false;
        }
        InetAddress busiest = Collections.max(byAddress.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        long now = now();
        Footprint chosen = null;
        long highest = 0;
        for (Footprint one : candidates) {
            long score = one.counted()
                    * (Math.max(0, TimeUnit.NANOSECONDS.toMillis(now - one.activeNanos())) + IDLE_FLOOR_MS);
            if (score > highest && one.address().equals(busiest)) {
                highest = score;
                chosen = one;
            }
        }
        if (chosen != null) {
            chosen.evict();
            closed.refused(busiest.getHostAddress(), reason);
        }
        return chosen != null;
    }
}
