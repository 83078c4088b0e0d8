package io.ottla.actors.partition.state;

/**
 * The position of a follower's next fetch. Fetching from it acknowledges all lower offsets.
 *
 * @param offset the first offset to fetch: the follower's log end offset
 * @param lastEpoch the leader epoch of its last record, -1 without records
 * @param logStartOffset the first offset of its own log
 * @param hasRoom false while the follower's disk is full: it then takes no records, and must not be in the ISR
 */
public record FetchFrom(long offset, int lastEpoch, long logStartOffset, boolean hasRoom) {
    /** The position of a follower whose disk has room. */
    public FetchFrom(long offset, int lastEpoch, long logStartOffset) {
        this(offset, lastEpoch, logStartOffset, true);
    }
}
