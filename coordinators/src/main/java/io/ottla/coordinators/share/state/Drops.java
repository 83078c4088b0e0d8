package io.ottla.coordinators.share.state;

/**
 * Counts the records that have ended without being accepted (safety rule G5).
 *
 * @param rejected by a worker
 * @param exhausted at the delivery limit
 * @param removed by retention or DeleteRecords, while they waited
 */
public record Drops(long rejected, long exhausted, long removed) {
    /** No record. */
    public static final Drops NONE = new Drops(0, 0, 0);

    /** These and those together. */
    public Drops plus(Drops more) {
        return new Drops(rejected + more.rejected, exhausted + more.exhausted, removed + more.removed);
    }
}
