package io.ottla.streams.runtime.group;

import java.util.Set;
import org.apache.kafka.streams.processor.TaskId;

/** Decides when a thread asks for a rebalance to promote its warm-up copies. Repeated requests back off. */
final class Warmups {
    private static final long FIRST_DELAY_MS = 1000;
    private final long acceptableLag;
    private final long probingMs;
    private Set<TaskId> current = Set.of();
    private long delayMs = FIRST_DELAY_MS;

    Warmups(long acceptableLag, long probingMs) {
        this.acceptableLag = acceptableLag;
        this.probingMs = probingMs;
    }

    boolean acceptable(long lag) {
        return lag <= acceptableLag;
    }

    boolean rebalanceDue(Set<TaskId> assigned, boolean anyCaughtUp, long waitedMs) {
        if (!assigned.equals(current)) {
            current = assigned;
            delayMs = FIRST_DELAY_MS;
        }
        if (assigned.isEmpty() || waitedMs <= (anyCaughtUp ? delayMs : probingMs)) {
            return false;
        }
        delayMs = Math.min(probingMs, 2 * delayMs);
        return true;
    }
}
