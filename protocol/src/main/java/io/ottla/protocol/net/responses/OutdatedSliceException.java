package io.ottla.protocol.net.responses;

/** The log was truncated while its records were being sent, as after a change of leader. The connection must end (safety rule R4). */
public final class OutdatedSliceException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    OutdatedSliceException(long segmentBaseOffset) {
        super("the log was truncated while segment " + segmentBaseOffset + " was being sent");
    }
}
