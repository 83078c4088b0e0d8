package io.ottla.actors.partition;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** The DeleteRecords requests that wait until the followers have moved their log start too. */
final class Deletions {
    /** Further requests get REQUEST_TIMED_OUT at once. */
    private static final int MAX_WAITING = 1_000;

    private final Map<Long, Partition.DeleteRecords> waiting = new HashMap<>();
    private long lastNumber;

    /** The request with this number has timed out. */
    record Overdue(long number) implements Partition.Internal {}

    /** Holds the request until the low watermark reaches its offset, or it times out. */
    void await(ReplicaHost host, Partition.DeleteRecords deletion) {
        if (waiting.size() >= MAX_WAITING) {
            answer(deletion, Errors.REQUEST_TIMED_OUT, -1);
            return;
        }
        lastNumber++;
        waiting.put(lastNumber, deletion);
        host.tellAfter(deletion.patience().toMillis(), new Overdue(lastNumber));
    }

    /** Completes the requests whose offset the low watermark has reached. */
    void complete(long lowWatermark) {
        waiting.values().removeIf(deletion -> {
            boolean done = deletion.beforeOffset() <= lowWatermark;
            if (done) {
                answer(deletion, Errors.NONE, lowWatermark);
            }
            return done;
        });
    }

    /** Answers REQUEST_TIMED_OUT if the request still waits. */
    void expire(Overdue overdue, long lowWatermark) {
        Partition.DeleteRecords deletion = waiting.remove(overdue.number());
        if (deletion != null) {
            answer(deletion, Errors.REQUEST_TIMED_OUT, lowWatermark);
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Fails all waiting requests with this error. */
    void refuse(Errors error) {
        waiting.values().forEach(deletion -> answer(deletion, error, -1));
        waiting.clear();
    }

    private static void answer(Partition.DeleteRecords deletion, Errors error, long lowWatermark) {
        deletion.reply().complete(new Partition.RecordsDeleted(error, lowWatermark));
    }
}
