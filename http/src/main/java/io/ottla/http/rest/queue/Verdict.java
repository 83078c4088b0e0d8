package io.ottla.http.rest.queue;

import java.util.OptionalInt;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/**
 * A worker's verdict on a leased record.
 *
 * @param durationMs of a renewed lease, or of the delay after a release
 * @param reason of a rejection; may be empty
 * @param begun false for the release of a job that the worker has not begun. That delivery does not count
 */
public record Verdict(AcknowledgeType type, OptionalInt durationMs, String reason, boolean begun) {
    /** The longest lease and the longest delay. */
    public static final int MAX_DURATION_MS = 12 * 3_600_000;

    /** The shortest lease. */
    public static final int MIN_LEASE_MS = 1_000;

    /** The longest reason. */
    public static final int MAX_REASON_CHARS = 1_000;

    /** Whether it needs a lease that the partition stores. A renewal does not: its answer has the duration that a session's lock allows. */
    boolean needsStoredLease() {
        return !begun || !reason.isEmpty() || (type == AcknowledgeType.RELEASE && durationMs.orElse(0) > 0);
    }
}
