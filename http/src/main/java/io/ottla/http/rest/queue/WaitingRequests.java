package io.ottla.http.rest.queue;

import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The lease requests of one member that no fetch is running for, oldest first. The limit on open streams bounds them. */
final class WaitingRequests {
    private static final RateLimitedLog expiredStreams =
            new RateLimitedLog(LoggerFactory.getLogger(WaitingRequests.class)::warn);

    private final Deque<LeaseRequest> waiting = new ArrayDeque<>();
    private final List<LeaseRequest> joining = new ArrayList<>();

    /** Adds a request. That of a worker without room is parked until one of its leases ends. */
    void add(LeaseRequest leaseRequest, long nowMs) {
        leaseRequest.begin(nowMs);
        if (leaseRequest.worker.isDraining()) {
            leaseRequest.endEmpty();
        } else if (leaseRequest.worker.mayHang) {
            leaseRequest.result.completeExceptionally(QueueErrors.expiredStream());
        } else if (leaseRequest.worker.room() == 0) {
            leaseRequest.worker.parked = leaseRequest;
        } else {
            (leaseRequest.wanted() == 0 ? joining : waiting).add(leaseRequest);
        }
    }

    /** Ends the worker's stream. Otherwise the stream of a hung worker would use up the deliveries of one record after another. */
    void leaseExpired(Worker worker) {
        if (worker.mayHang || worker.hasStopped()) {
            return;
        }
        worker.mayHang = true;
        expiredStreams.warn(
                System.nanoTime(),
                "a worker of share group " + worker.queue.group() + " let a lease on topic " + worker.queue.topic()
                        + " expire; its stream is ended");
        List<LeaseRequest> own = waiting.stream()
                .filter(leaseRequest -> leaseRequest.worker.equals(worker))
                .toList();
        waiting.removeAll(own);
        own.forEach(leaseRequest -> leaseRequest.result.completeExceptionally(QueueErrors.expiredStream()));
    }

    void leaseEnded(Worker worker, long nowMs) {
        worker.leases--;
        unpark(worker, nowMs);
    }

    /** Adds the worker's parked request again, because the worker may have room now. */
    void unpark(Worker worker, long nowMs) {
        LeaseRequest parked = worker.parked;
        if (parked != null) {
            worker.parked = null;
            add(parked, nowMs);
        }
    }

    /** Completes the requests that waited only until the member has joined its group. */
    void joined() {
        joining.forEach(LeaseRequest::endEmpty);
        joining.clear();
    }

    /** Removes the oldest lease requests whose clients are still there, until they are so many or want so many records. */
    List<LeaseRequest> next(int maxRequests, int enoughRecords) {
        List<LeaseRequest> next = new ArrayList<>();
        int records = 0;
        while (!waiting.isEmpty() && next.size() < maxRequests && records < enoughRecords) {
            LeaseRequest leaseRequest = waiting.remove();
            if (leaseRequest.worker.probeStopped()) {
                leaseRequest.endEmpty();
            } else {
                next.add(leaseRequest);
                records += leaseRequest.wanted();
            }
        }
        return next;
    }

    /** Whether a worker without leases waits. */
    boolean hasIdle() {
        return waiting.stream().anyMatch(leaseRequest -> leaseRequest.worker.leases == 0);
    }

    /** Removes the oldest lease request of a worker without leases. */
    Optional<LeaseRequest> nextIdle() {
        Optional<LeaseRequest> idle = waiting.stream()
                .filter(leaseRequest -> leaseRequest.worker.leases == 0 && !leaseRequest.worker.probeStopped())
                .findFirst();
        idle.ifPresent(waiting::remove);
        return idle;
    }

    /** Puts requests for which a fetch has brought no records back at the head of the queue. */
    void putBack(List<LeaseRequest> leaseRequests) {
        for (int i = leaseRequests.size() - 1; i >= 0; i--) {
            LeaseRequest leaseRequest = leaseRequests.get(i);
            if (leaseRequest.worker.mayHang) {
                leaseRequest.result.completeExceptionally(QueueErrors.expiredStream());
            } else {
                waiting.addFirst(leaseRequest);
            }
        }
    }

    /**
     * Ends the lease requests whose time is over. An empty answer means that the queue was empty, so a lease request fails if a part could not be read.
     *
     * @param wasEmptyAfter whether every leader was found empty after a time
     */
    void expire(LongPredicate wasEmptyAfter, Emptiness why, Optional<String> trouble, long nowMs) {
        Predicate<LeaseRequest> ends = leaseRequest -> {
            if (leaseRequest.worker.hasStopped()
                    || (nowMs >= leaseRequest.deadlineMs() && wasEmptyAfter.test(leaseRequest.sinceMs()))) {
                leaseRequest.worker.setEmptiness(why);
                leaseRequest.endEmpty();
            } else if (leaseRequest.hasTimedOut(nowMs)) {
                // Only a quota keeps the node from asking a leader for so long.
                leaseRequest.worker.setEmptiness(Emptiness.THROTTLED);
                trouble.ifPresentOrElse(
                        reason -> leaseRequest.result.completeExceptionally(
                                HttpError.coded(QueueErrors.UNAVAILABLE, "The queue cannot be read now: " + reason)),
                        leaseRequest::endEmpty);
            }
            return leaseRequest.result.isDone();
        };
        waiting.removeIf(ends);
        joining.removeIf(ends);
    }

    void refuseAll(HttpError refusal) {
        Stream.concat(waiting.stream(), joining.stream())
                .forEach(leaseRequest -> leaseRequest.result.completeExceptionally(refusal));
        waiting.clear();
        joining.clear();
    }

    int size() {
        return waiting.size() + joining.size();
    }
}
