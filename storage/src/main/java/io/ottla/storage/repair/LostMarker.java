package io.ottla.storage.repair;

/**
 * A transaction whose marker was in a hole, or may have been.
 *
 * @param producerId its producer
 * @param firstOffset the offset of its first remaining record
 * @param outcome how it has ended
 * @param stated whether the outcome comes from the operator, because the files do not show it
 */
public record LostMarker(long producerId, long firstOffset, Outcome outcome, boolean stated) {
    /** What the hole held for a transaction. */
    public enum Outcome {
        COMMIT,
        ABORT,
        /** No marker: the transaction continued after the hole. */
        OPEN,
        UNKNOWN
    }
}
