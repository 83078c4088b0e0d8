package io.ottla.http.rest.queue;

import java.util.OptionalInt;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * What a worker says of a leased record.
 *
 * @param durationMs of a renewed lease, or of the delay after a release
 * @param reason of a rejection; may be empty
 */
public record Verdict(AcknowledgeType type, OptionalInt durationMs, String reason) {
    /** The longest lease and the longest delay. */
    public static final int MAX_DURATION_MS = 12 * 3_600_000;

    /** The shortest lease. */
    public static final int MIN_LEASE_MS = 1_000;

    /** The longest reason. */
    public static final int MAX_REASON_CHARS = 1_000;

    /** Whether it needs a lease that the partition holds. A member's renewal tells its own duration. */
    boolean needsStoredLease() {
        return !reason.isEmpty() || (type == AcknowledgeType.RELEASE && durationMs.orElse(0) > 0);
    }
}
