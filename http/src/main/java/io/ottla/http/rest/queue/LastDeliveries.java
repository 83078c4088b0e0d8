package io.ottla.http.rest.queue;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds a worker for a record that must run alone: a lease of it has expired, and this is its last delivery (G5).
 *
 * <p>An idle worker gets it at once. Otherwise one stream gets no new records until its leases have ended. If that takes too long, the
 * stream resumes, and the next attempt comes later and waits longer.
 */
final class LastDeliveries {
    private static final long FIRST_WAIT_MS = 1_000;

    /** The pause after a failed attempt, and the next attempt, are this many times as long as the failed one. */
    private static final int FACTOR = 4;

    private final WaitingRequests leaseRequests;
    private final BiConsumer<LeaseRequest, LockedRecords> handOver;

    /** The stream whose leases are to end. */
    private @Nullable Worker awaited;

    /** The record that waits for that stream, until half of its lock has passed. */
    private @Nullable LockedRecords kept;

    private long sinceMs;
    private long waitMs = FIRST_WAIT_MS;
    private long pausedUntilMs = Long.MIN_VALUE;

    LastDeliveries(WaitingRequests leaseRequests, BiConsumer<LeaseRequest, LockedRecords> handOver) {
        this.leaseRequests = leaseRequests;
        this.handOver = handOver;
    }

    /** Whether such a record could wait for a busy stream now. */
    boolean mayWait(long nowMs) {
        return awaited == null && nowMs >= pausedUntilMs;
    }

    /** Gives the record to an idle worker, keeps it for a busy one, or returns it to its partition. */
    void place(LockedRecords record, long nowMs) {
        if (giveToIdle(record, nowMs)) {
            return;
        }
        // Apache Kafka takes no record back for free, and cannot skip it. So a busy stream gets it, and then no others.
        boolean mustTake = !record.fetch().terms.areKnown();
        List<LeaseRequest> busy = mustTake || mayWait(nowMs) ? leaseRequests.next(1, 1) : List.of();
        if (busy.isEmpty()) {
            record.giveBack();
            return;
        }
        LeaseRequest request = busy.get(0);
        request.worker.alone = true;
        if (mustTake) {
            handOver.accept(request, record);
        } else {
            awaited = request.worker;
            kept = record;
            sinceMs = nowMs;
            leaseRequests.add(request, nowMs);
        }
    }

    private boolean giveToIdle(LockedRecords record, long nowMs) {
        Optional<LeaseRequest> idle = leaseRequests.nextIdle();
        idle.ifPresent(request -> {
            kept = record.equals(kept) ? null : kept;
            stopWaiting(nowMs);
            waitMs = FIRST_WAIT_MS;
            request.worker.alone = true;
            handOver.accept(request, record);
        });
        return idle.isPresent();
    }

    /** Gives the kept record to a worker that has become idle, or ends a wait that is over. */
    void step(long nowMs) {
        if (kept != null && !kept.isFresh(nowMs)) {
            kept.giveBack();
            kept = null;
        }
        Worker stream = awaited;
        if (stream == null || (kept != null && giveToIdle(kept, nowMs))) {
            return;
        }
        if (nowMs - sinceMs >= waitMs) {
            pausedUntilMs = nowMs + FACTOR * waitMs;
            waitMs *= FACTOR;
            stopWaiting(nowMs);
        } else if (stream.hasStopped() || (kept == null && stream.leases == 0)) {
            stopWaiting(nowMs);
        }
    }

    /** Returns the kept record to its partition, and lets the stream resume. */
    void stopWaiting(long nowMs) {
        if (kept != null) {
            kept.giveBack();
            kept = null;
        }
        if (awaited != null) {
            awaited.alone = false;
            leaseRequests.unpark(awaited, nowMs);
            awaited = null;
        }
    }
}
