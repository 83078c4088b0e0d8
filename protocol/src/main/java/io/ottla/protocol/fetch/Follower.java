package io.ottla.protocol.fetch;

/**
 * The identity of a fetching follower.
 *
 * @param replica its node
 * @param brokerEpoch the incarnation of its broker, -1 if it does not say
 */
public record Follower(int replica, long brokerEpoch) {
    /** The byte limit by which a follower says that a partition's disk is full. No setting allows it. */
    public static final int NO_ROOM = -1;
}
