package io.ottla.actors.partition;

import io.ottla.actors.reply.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.apache.kafka.common.protocol.Errors;

/**
 * Appends that are in the log but not yet as durable as their {@code acks} require, oldest first. They wait for the high watermark or for
 * this replica's own fsync. They go on waiting while the ISR is below the minimum: after a refusal, the producer would resend records that
 * are committed when the ISR recovers (safety rule R10).
 *
 * <p>Bounded by the requests that connections may have in flight.
 */
final class PendingReplies {
    private final Deque<Pending> forWatermark = new ArrayDeque<>();
    private final Deque<Pending> forDisk = new ArrayDeque<>();

    /**
     * One append.
     *
     * @param lastOffset the offset of its last record, or an upper bound if that offset is no longer known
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

    /** Answers the appends below this replica's safe end or below the high watermark, whichever they wait for. */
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

    boolean isEmpty() {
        return forDisk.isEmpty() && forWatermark.isEmpty();
    }

    /** Fails all waiting appends, because this replica will not learn whether they are committed. */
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
