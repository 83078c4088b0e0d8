package io.ottla.storage;

/**
 * The part of a log that is committed to tiered storage.
 *
 * @param start the log start that the cluster has agreed on; it may lie above {@code end}
 * @param end the first offset that is not in the store
 * @param lastEpoch the leader epoch of the record before {@code end}, -1 if it has none
 * @param records reads the store
 */
public record TieredRange(long start, long end, int lastEpoch, RemoteLog records) {
    /** Whether the store holds records that may be read. */
    public boolean hasRecords() {
        return start < end;
    }
}
