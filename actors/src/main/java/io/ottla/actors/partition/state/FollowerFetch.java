package io.ottla.actors.partition.state;

/**
 * The follower state that a leader learns from a fetch. The fetch named the leader's own epoch, and the epoch of the
 * follower's last record agreed with the leader's log.
 *
 * @param replica the follower
 * @param brokerEpoch the follower's broker epoch, or -1 if the fetch has none
 * @param session the number of the follower's fetch session; a later session has a higher number
 * @param fetchOffset the follower has all records below this offset
 * @param logStartOffset the first offset of its log
 * @param leaderEnd where the leader's log ended when the fetch was read
 * @param hasRoom false while the follower's disk is full
 */
public record FollowerFetch(
        int replica,
        long brokerEpoch,
        long session,
        long fetchOffset,
        long logStartOffset,
        long leaderEnd,
        boolean hasRoom) {
    /** The fetch of a follower whose disk has room. */
    public FollowerFetch(
            int replica, long brokerEpoch, long session, long fetchOffset, long logStartOffset, long leaderEnd) {
        this(replica, brokerEpoch, session, fetchOffset, logStartOffset, leaderEnd, true);
    }
}
