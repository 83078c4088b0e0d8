package io.ottla.storage.producer;

import io.ottla.storage.append.Rejection;

/** Whether a producer's batch may be appended. */
public sealed interface SequenceCheck {
    /** The batch may be appended. */
    record Accepted() implements SequenceCheck {}

    /**
     * The batch was appended before, and its offsets are remembered.
     *
     * @param baseOffset first offset it got then
     * @param lastOffset last offset it got then
     * @param timestampMs largest timestamp it was stored with
     */
    record Duplicate(long baseOffset, long lastOffset, long timestampMs) implements SequenceCheck {}

    /**
     * The batch was appended so long ago that its offsets are no longer remembered.
     *
     * @param below the original batch lies below this offset
     */
    record Repeated(long below) implements SequenceCheck {}

    /** The batch contradicts the producer's sequence number, epoch or open transaction. */
    record Refused(Rejection reason, String message) implements SequenceCheck {}
}
