package io.ottla.coordinators.transaction.state;

import io.ottla.coordinators.runtime.state.Moment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The partitions that still need the marker of a transaction that is ending. Each has one marker on its way at a time, so that a slow
 * partition does not have the others marked again and again.
 */
final class MissingMarkers {
    /** After so long a marker that could not be written is asked for again. */
    static final long RETRY_MS = 500L;

    /**
     * How long the answer about a marker is waited for, which is longer than any is on its way. Markers of version 1 have the epoch of the
     * records: one that was asked for twice could come late, and end the next transaction.
     */
    static final long ANSWER_WAIT_MS = 60_000L;

    private static final long AT_ONCE = 0L;

    /** When each is to be asked for, steady clock. */
    private final Map<TopicPartition, Long> askAtMs = new HashMap<>();

    private long nextMs = Long.MAX_VALUE;

    /** These partitions need one, and no others. */
    void reset(Set<TopicPartition> partitions) {
        askAtMs.clear();
        partitions.forEach(partition -> askAtMs.put(partition, AT_ONCE));
        nextMs = partitions.isEmpty() ? Long.MAX_VALUE : AT_ONCE;
    }

    boolean isEmpty() {
        return askAtMs.isEmpty();
    }

    /** These partitions have their marker. */
    void written(Set<TopicPartition> partitions) {
        partitions.forEach(askAtMs::remove);
    }

    /** The markers of these partitions could not be written. */
    void missed(Set<TopicPartition> partitions, Moment now) {
        long again = now.steadyMs() + RETRY_MS;
        for (TopicPartition partition : partitions) {
            if (askAtMs.replace(partition, again) != null) {
                nextMs = Math.min(nextMs, again);
            }
        }
    }

    /** When to call {@link #takeDue} next, steady clock; now and then too early. */
    long nextMs() {
        return nextMs;
    }

    /** The partitions to ask for now; their answers are waited for from now on. */
    Set<TopicPartition> takeDue(Moment now) {
        Set<TopicPartition> due = new HashSet<>();
        long next = Long.MAX_VALUE;
        for (Map.Entry<TopicPartition, Long> each : askAtMs.entrySet()) {
            if (each.getValue() <= now.steadyMs()) {
                due.add(each.getKey());
                each.setValue(now.steadyMs() + ANSWER_WAIT_MS);
            }
            next = Math.min(next, each.getValue());
        }
        nextMs = next;
        return due;
    }
}
