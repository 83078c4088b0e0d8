package io.ottla.http.rest.kafka;

import io.ottla.limits.fairness.Lanes;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Chooses among a user's producers, each of which has one thread. A further one is used only while the earlier ones have a backlog.
 * Thread-safe.
 */
final class ProducerLanes {

    /** Unacknowledged records. */
    static final int BACKLOG = 256;

    private final AtomicIntegerArray unacknowledged;

    ProducerLanes(int count) {
        this.unacknowledged = new AtomicIntegerArray(count);
    }

    /** The records of one request or stream. They change their lane only when all are acknowledged, so they keep their order. */
    static final class Sequence {

        private int lane;
        private int unacknowledged;
    }

    /** Counts a record until {@link #leave}, and returns its lane. */
    int enter(Sequence sequence) {
        synchronized (sequence) {
            if (sequence.unacknowledged++ == 0) {
                sequence.lane = Lanes.choose(unacknowledged.length(), BACKLOG, unacknowledged::get);
            }
            unacknowledged.incrementAndGet(sequence.lane);
            return sequence.lane;
        }
    }

    void leave(Sequence sequence) {
        synchronized (sequence) {
            sequence.unacknowledged--;
            unacknowledged.decrementAndGet(sequence.lane);
        }
    }
}
