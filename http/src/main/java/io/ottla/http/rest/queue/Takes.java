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

/** The takes of one member that no fetch is running for, oldest first. The limit on open streams bounds them. */
final class Takes {
    private static final RateLimitedLog silentStreams = new RateLimitedLog(LoggerFactory.getLogger(Takes.class)::warn);

    private final Deque<Take> waiting = new ArrayDeque<>();
    private final List<Take> joining = new ArrayList<>();

    /** A worker that holds all the leases it may waits aside, until one of them ends. */
    void add(Take take, long nowMs) {
        take.begin(nowMs);
        if (take.worker.silent) {
            take.result.completeExceptionally(QueueErrors.silentStream());
        } else if (take.worker.room() == 0) {
            take.worker.parked = take;
        } else {
            (take.wanted() == 0 ? joining : waiting).add(take);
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
        List<Take> own =
                waiting.stream().filter(take -> take.worker.equals(worker)).toList();
        waiting.removeAll(own);
        own.forEach(take -> take.result.completeExceptionally(QueueErrors.silentStream()));
    }

    void leaseEnded(Worker worker, long nowMs) {
        worker.leases--;
        Take parked = worker.parked;
        if (parked != null) {
            worker.parked = null;
            add(parked, nowMs);
        }
    }

    /** The member has joined its group. */
    void joined() {
        joining.forEach(Take::endEmpty);
        joining.clear();
    }

    /** Removes the oldest takes whose clients are still there, until they are so many or want so many records. */
    List<Take> next(int maxTakes, int enoughRecords) {
        List<Take> next = new ArrayList<>();
        int records = 0;
        while (!waiting.isEmpty() && next.size() < maxTakes && records < enoughRecords) {
            Take take = waiting.remove();
            if (take.worker.isGone()) {
                take.endEmpty();
            } else {
                next.add(take);
                records += take.wanted();
            }
        }
        return next;
    }

    /** Takes for which a fetch has brought nothing keep their turn. */
    void putBack(List<Take> takes) {
        for (int i = takes.size() - 1; i >= 0; i--) {
            Take take = takes.get(i);
            if (take.worker.silent) {
                take.result.completeExceptionally(QueueErrors.silentStream());
            } else {
                waiting.addFirst(take);
            }
        }
    }

    /**
     * Ends the takes whose time is over. An empty answer means that the queue was empty, so a take fails if a part could not be read.
     *
     * @param wasEmptyAfter whether every leader was found empty after a time
     */
    void expire(LongPredicate wasEmptyAfter, Optional<String> trouble, long nowMs) {
        Predicate<Take> ends = take -> {
            if (take.worker.isClosed() || (nowMs >= take.deadlineMs() && wasEmptyAfter.test(take.sinceMs()))) {
                take.endEmpty();
            } else if (take.isOutOfPatience(nowMs)) {
                trouble.ifPresentOrElse(
                        reason -> take.result.completeExceptionally(
                                HttpError.coded(QueueErrors.UNAVAILABLE, "The queue cannot be read now: " + reason)),
                        take::endEmpty);
            }
            return take.result.isDone();
        };
        waiting.removeIf(ends);
        joining.removeIf(ends);
    }

    void refuseAll(HttpError refusal) {
        Stream.concat(waiting.stream(), joining.stream()).forEach(take -> take.result.completeExceptionally(refusal));
        waiting.clear();
        joining.clear();
    }

    int size() {
        return waiting.size() + joining.size();
    }
}
