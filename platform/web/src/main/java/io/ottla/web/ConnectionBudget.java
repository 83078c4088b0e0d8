package io.ottla.web;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.WorkMeters;
import io.ottla.limits.logging.RateLimitedLog;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Bounds the sum of all {@link Footprint}s. Users' keep-alive ends before the share is used up. Once it is, these give way in turn:
 * strangers beyond a quarter of it, uploads and stalled connections, strangers beyond an eighth, and then anybody. Thread-safe.
 */
final class ConnectionBudget {
    /** Strangers may keep this fraction against uploads and stalled connections, because every user begins as one. */
    private static final int STRANGERS_FRACTION = 4;

    /** Strangers may keep this fraction against everybody. */
    private static final int LEAST_STRANGERS_FRACTION = 8;

    /** It leaves room for the least of strangers, and for requests on the connections that are kept. */
    private static final double KEEP_ALIVE_PART = 13.0 / 16;

    /** A search frees this fraction more than is needed, so that it is rare. */
    private static final int SPARE_FRACTION = 64;

    private final WorkMeters.Meter<?> meter;
    private final LongSupplier nanos;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong ofUsers = new AtomicLong();
    private final Set<Footprint> open = ConcurrentHashMap.newKeySet();
    private final RateLimitedLog closed =
            RateLimitedLog.onceAMinute(LoggerFactory.getLogger(ConnectionBudget.class)::warn);

    ConnectionBudget(long limitBytes, LongSupplier nanos) {
        this.meter =
                HeapAccount.OF_PROCESS.work().meter(HeapShare.HTTP_CONNECTIONS, limitBytes, total, AtomicLong::get);
        this.nanos = nanos;
    }

    void add(Footprint footprint) {
        open.add(footprint);
    }

    void remove(Footprint footprint) {
        open.remove(footprint);
    }

    /** The open connections of all ports. */
    int connections() {
        return open.size();
    }

    /** Changes the sum by so many bytes, and the users' part of it by {@code userBytes}. */
    void count(long bytes, long userBytes) {
        if (bytes != 0) {
            total.addAndGet(bytes);
        }
        if (userBytes != 0) {
            ofUsers.addAndGet(userBytes);
        }
    }

    /** Whether users hold so much that no further connection may stay open. Strangers cannot cause that. */
    boolean endsKeepAlive() {
        return !meter.allows((long) (ofUsers.get() / KEEP_ALIVE_PART));
    }

    long now() {
        return nanos.getAsLong();
    }

    long closed() {
        return closed.count();
    }

    /** Evicts connections until the others fit. */
    void makeRoom() {
        boolean found = true;
        while (found && !meter.allows(total.get())) {
            found = evictIfFull();
        }
    }

    private synchronized boolean evictIfFull() {
        long limitBytes = meter.limit();
        long excess = total.get() - limitBytes;
        if (excess <= 0) {
            return false;
        }
        long wanted = excess + limitBytes / SPARE_FRACTION;
        long now = now();
        return evictStrangers(wanted, limitBytes / STRANGERS_FRACTION)
                || evictWhere(one -> one.isBurden(now), excess)
                || evictStrangers(wanted, limitBytes / LEAST_STRANGERS_FRACTION)
                || evictWhere(one -> true, wanted);
    }

    private boolean evictStrangers(long bytes, long keptBytes) {
        long surplus = total.get() - ofUsers.get() - keptBytes;
        return surplus > 0 && evictWhere(one -> one.role() == Footprint.Role.STRANGER, Math.min(bytes, surplus));
    }

    private boolean evictWhere(Predicate<Footprint> candidate, long bytes) {
        return evict(
                open.stream().filter(candidate).toList(),
                bytes,
                "waiting connections have used up their share of the heap");
    }

    /** Evicts some of these that hold so many bytes together. Returns false if none holds any. */
    synchronized boolean evict(Collection<Footprint> candidates, long bytes, String reason) {
        List<Footprint> chosen = EvictionOrder.first(candidates, bytes, now());
        for (Footprint one : chosen) {
            closed.warn(
                    now(),
                    "Ended an HTTP connection or upload of " + one.address().getHostAddress() + ": " + reason);
            one.evict();
        }
        return !chosen.isEmpty();
    }
}
