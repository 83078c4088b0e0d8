package io.ottla.actors.partition;

import io.ottla.actors.reply.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.apache.kafka.common.protocol.Errors;

/**
 * Appends that are in the log but not yet as safe as asked for, oldest first: those that wait for the high watermark, and those that
 * wait for this replica's own disk. They go on waiting while the ISR is below the minimum: a refusal would make the producer send
 * records again that are committed when the ISR recovers (safety rule R10).
 *
 * <p>Bounded by the requests that connections may have in flight.
 */
final class PendingReplies {
    private final Deque<Pending> forWatermark = new ArrayDeque<>();
    private final Deque<Pending> forDisk = new ArrayDeque<>();

    /**
     * One append.
     *
     * @param lastOffset its last record, or one behind it where it is not remembered which that is
     * @param deadlineMs when its request times out
     */
    record Pending(long lastOffset, long deadlineMs, Reply<AppendReply> reply, AppendReply answer) {}

    /** Waits for all replicas in sync. */
    void awaitWatermark(Pending append) {
        forWatermark.add(append);
    }

    /** Waits for this replica's own disk alone. */
    void awaitDisk(Pending append) {
        forDisk.add(append);
    }

    /** Answers all that are below the end that is safe on this replica, or below the high watermark. */
    void complete(long safeEnd, long highWatermark) {
        complete(forDisk, safeEnd);
        complete(forWatermark, highWatermark);
    }

    private static void complete(Deque<Pending> waiting, long safeBelow) {
        for (Pending first = waiting.peek(); first != null && first.lastOffset() < safeBelow; first = waiting.peek()) {
            waiting.remove();
            first.reply().complete(first.answer());
        }
    }

    /** Whether anybody waits. */
    boolean isEmpty() {
        return forDisk.isEmpty() && forWatermark.isEmpty();
    }

    /** Tells everybody that it will not be known here whether their append is safe. */
    void refuse(Errors error) {
        refuse(forDisk, error);
        refuse(forWatermark, error);
    }

    private static void refuse(Deque<Pending> waiting, Errors error) {
        waiting.forEach(append -> append.reply().complete(AppendReply.Refused.of(error)));
        waiting.clear();
    }

    /**
     * Answers REQUEST_TIMED_OUT where the deadline has passed before the watermark did. That releases the request's memory.
     *
     * @return whether an append with a deadline still waits for the watermark
     */
    boolean expire(long nowMs) {
        boolean anyLeft = false;
        for (Iterator<Pending> each = forWatermark.iterator(); each.hasNext(); ) {
            Pending append = each.next();
            if (append.deadlineMs() <= nowMs) {
                each.remove();
                append.reply().complete(AppendReply.Refused.of(Errors.REQUEST_TIMED_OUT));
            } else {
                anyLeft |= append.deadlineMs() != Partition.Append.NO_DEADLINE;
            }
        }
        return anyLeft;
    }
}
