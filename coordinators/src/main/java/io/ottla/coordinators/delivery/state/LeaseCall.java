package io.ottla.coordinators.delivery.state;

import java.util.Arrays;
import java.util.Optional;

/**
 * What the REST proxy says of one leased record. A lease belongs to no member, and is stored.
 *
 * @param lease the positive random number that names the lease
 * @param durationMs of a lease or of a delay; {@link #BY_SETTING} leaves it to the group's settings
 * @param reason of a rejection; may be empty
 */
public record LeaseCall(LeaseCall.Kind kind, long offset, long lease, int durationMs, String reason) {
    /** Stands for the group's lock duration or its back-off. */
    public static final int BY_SETTING = -1;

    /** The longest lease and the longest delay. */
    public static final int MAX_DURATION_MS = 12 * 3_600_000;

    private static final int MAX_REASON_CHARS = 1_000;

    /** What is asked. The numbers continue Kafka's acknowledge types. */
    public enum Kind {
        ACCEPT(1),
        RELEASE(2),
        REJECT(3),
        RENEW(4),
        /** No worker has begun the job, so its delivery does not count. */
        UNUSED(100),
        /** Turns the lock of the calling member into a lease. */
        GRANT(101),
        /** Changes nothing, and asks whether the lease still runs. */
        LOOK(102);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** The kind with this number in the protocol. */
        public static Optional<Kind> of(int number) {
            return Arrays.stream(values()).filter(one -> one.number == number).findAny();
        }

        /** This kind as a member's verdict; empty if members have no such verdict. */
        public Optional<AcknowledgementType> verdict() {
            return AcknowledgementType.of(number);
        }
    }

    /** Whether its values are within their bounds. */
    public boolean isValid() {
        return offset >= 0
                && offset < Long.MAX_VALUE
                && lease > 0
                && durationMs >= BY_SETTING
                && durationMs <= MAX_DURATION_MS
                && reason.length() <= MAX_REASON_CHARS;
    }
}
