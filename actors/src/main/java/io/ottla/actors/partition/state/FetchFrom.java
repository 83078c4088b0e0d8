package io.ottla.actors.partition.state;

/**
 * Where a follower reads on in its leader's log. Saying so acknowledges everything below.
 *
 * @param offset the first record wanted: the end of its own log
 * @param lastEpoch the leader epoch of its last record, -1 without records
 * @param logStartOffset the first offset of its own log
 * @param hasRoom false while its disk is full: it then wants no records, and must not be in sync
 */
public record FetchFrom(long offset, int lastEpoch, long logStartOffset, boolean hasRoom) {
    /** Of a follower that can append. */
    public FetchFrom(long offset, int lastEpoch, long logStartOffset) {
        this(offset, lastEpoch, logStartOffset, true);
    }
}
