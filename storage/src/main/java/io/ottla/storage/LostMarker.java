package io.ottla.storage;

/**
 * A transaction whose marker was in a hole, or may have been.
 *
 * @param producerId its producer
 * @param firstOffset its first record that is left
 * @param outcome how it has ended
 * @param stated whether only the operator's word tells that
 */
public record LostMarker(long producerId, long firstOffset, Outcome outcome, boolean stated) {
    /** What the hole held for a transaction. */
    public enum Outcome {
        COMMIT,
        ABORT,
        /** No marker: the transaction went on behind the hole. */
        OPEN,
        UNKNOWN
    }
}
