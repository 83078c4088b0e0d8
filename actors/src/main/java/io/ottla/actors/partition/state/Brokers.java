package io.ottla.actors.partition.state;

/** The state of the followers' brokers, as a leader needs it. Answers may change at any time. */
public interface Brokers {
    /**
     * Whether the replica on this broker may be in the ISR: the broker is not fenced, is not in controlled shutdown, and still has this
     * broker epoch (KIP-841, KIP-903).
     *
     * @param brokerEpoch the broker epoch in the follower's fetch, or -1 for any
     */
    boolean mayBeInSync(int brokerId, long brokerEpoch);

    /** Whether the broker is registered and not fenced. */
    boolean isAlive(int brokerId);
}
