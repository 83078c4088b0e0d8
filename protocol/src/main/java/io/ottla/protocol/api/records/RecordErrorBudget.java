package io.ottla.protocol.api.records;

import io.ottla.actors.partition.AppendReply;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds how many wrong records one Produce response lists. A listed record costs about 400 bytes, and 2 bytes of a compressed
 * batch can cause it. Thread-safe.
 */
final class RecordErrorBudget {
    static final int MAX_RECORDS = 10_000;

    private final AtomicInteger left = new AtomicInteger(MAX_RECORDS);

    /** The reply with as many of its wrong records as there is room for. The first is always listed, because it names the cause. */
    AppendReply within(AppendReply reply) {
        if (!(reply instanceof AppendReply.Refused refused)
                || refused.recordErrors().isEmpty()) {
            return reply;
        }
        int wrong = refused.recordErrors().size();
        int room = Math.max(1, left.getAndUpdate(before -> Math.max(0, before - wrong)));
        return new AppendReply.Refused(
                refused.error(),
                refused.message(),
                List.copyOf(refused.recordErrors().subList(0, Math.min(wrong, room))),
                refused.logStartOffset());
    }
}
