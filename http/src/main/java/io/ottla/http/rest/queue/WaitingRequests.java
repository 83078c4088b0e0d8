package io.ottla.http.rest.queue;

import io.ottla.limits.RateLimitedLog;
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
    private static final RateLimitedLog silentStreams =
            new RateLimitedLog(LoggerFactory.getLogger(WaitingRequests.class)::warn);

    private final Deque<LeaseRequest> waiting = new ArrayDeque<>();
    private final List<LeaseRequest> joining = new ArrayList<>();

    /** A worker that holds all the leases it may waits aside, until one of them ends. */
    void add(LeaseRequest leaseRequest, long nowMs) {
        leaseRequest.begin(nowMs);
        if (leaseRequest.worker.silent) {
            leaseRequest.result.completeExceptionally(QueueErrors.silentStream());
        } else if (leaseRequest.worker.room() == 0) {
            leaseRequest.worker.parked = leaseRequest;
        } else {
            (leaseRequest.wanted() == 0 ? joining : waiting).add(leaseRequest);
        }
    }

    /** Ends the worker's stream. Otherwise the stream of a hung worker would use up the deliveries of one record after another. */
    void leaseExpired(Worker worker) {
        if (worker.silent || worker.isClosed()) {
            return;
        }
        worker.silent = true;
        silentStreams.warn(
                System.nanoTime(),
                "a worker of share group " + worker.queue.group() + " let a lease on topic " + worker.queue.topic()
                        + " expire; its stream is ended");
        List<LeaseRequest> own = waiting.stream()
                .filter(leaseRequest -> leaseRequest.worker.equals(worker))
                .toList();
        waiting.removeAll(own);
        own.forEach(leaseRequest -> leaseRequest.result.completeExceptionally(QueueErrors.silentStream()));
    }

    void leaseEnded(Worker worker, long nowMs) {
        worker.leases--;
        unpark(worker, nowMs);
    }

    /** The worker may have room again. */
    void unpark(Worker worker, long nowMs) {
        LeaseRequest parked = worker.parked;
        if (parked != null) {
            worker.parked = null;
            add(parked, nowMs);
        }
    }

    /** The member has joined its group. */
    void joined() {
        joining.forEach(LeaseRequest::endEmpty);
        joining.clear();
    }

    /** Removes the oldest lease requests whose clients are still there, until they are so many or want so many records. */
    List<LeaseRequest> next(int maxTakes, int enoughRecords) {
        List<LeaseRequest> next = new ArrayList<>();
        int records = 0;
        while (!waiting.isEmpty() && next.size() < maxTakes && records < enoughRecords) {
            LeaseRequest leaseRequest = waiting.remove();
            if (leaseRequest.worker.isGone()) {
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
                .filter(leaseRequest -> leaseRequest.worker.leases == 0 && !leaseRequest.worker.isGone())
                .findFirst();
        idle.ifPresent(waiting::remove);
        return idle;
    }

    /** Lease requests for which a fetch has brought nothing keep their turn. */
    void putBack(List<LeaseRequest> leaseRequests) {
        for (int i = leaseRequests.size() - 1; i >= 0; i--) {
            LeaseRequest leaseRequest = leaseRequests.get(i);
            if (leaseRequest.worker.silent) {
                leaseRequest.result.completeExceptionally(QueueErrors.silentStream());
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
            if (leaseRequest.worker.isClosed()
                    || (nowMs >= leaseRequest.deadlineMs() && wasEmptyAfter.test(leaseRequest.sinceMs()))) {
                leaseRequest.worker.gotNothing(why);
                leaseRequest.endEmpty();
            } else if (leaseRequest.isOutOfPatience(nowMs)) {
                // Only a quota keeps the node from asking a leader for so long.
                leaseRequest.worker.gotNothing(Emptiness.THROTTLED);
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
