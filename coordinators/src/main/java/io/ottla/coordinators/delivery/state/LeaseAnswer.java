package io.ottla.coordinators.delivery.state;

/**
 * The answer to a {@link LeaseCall}.
 *
 * @param leftMs for how long the lease runs on; 0 if it has ended
 */
public record LeaseAnswer(LeaseAnswer.Status status, int leftMs) {
    /** What has come of the call. */
    public enum Status {
        TAKEN(0),
        EXPIRED(1),
        /** The lease has ended by another verdict. */
        USED(2),
        /** The lease does not hold the record, and nobody remembers why. */
        GONE(3),
        RENEWAL_FORBIDDEN(4),

        /** Dead letters wait, and their reasons take all the room. */
        TOO_MANY_REASONS(6);

        private final byte code;

        Status(int code) {
            this.code = (byte) code;
        }

        /** Its number in the protocol. */
        public byte code() {
            return code;
        }
    }

    static LeaseAnswer of(Status status) {
        return new LeaseAnswer(status, 0);
    }
}
