package io.ottla.actors.membership;

import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** The brokers that this node knows from the cluster's metadata. Thread-safe. */
@FunctionalInterface
public interface BrokerDirectory {
    /** Before the metadata is known. */
    BrokerDirectory EMPTY = List::of;

    /** Every registered node, also those without a broker. */
    Collection<Entry> brokers();

    /** The cluster's level, once this node serves. */
    default int level() {
        return OlderNodes.LEVEL_UNKNOWN;
    }

    /** Whether this node has served, and has heard no controller for the time of a stall (safety rule M11). */
    default boolean missesController() {
        return false;
    }

    /** Whether a partition has no leader and waits for this broker, whose log is known to be complete or which led last. */
    default boolean isAwaited(int brokerId) {
        return false;
    }

    /**
     * A registered broker.
     *
     * @param id its node id
     * @param incarnation of its process
     * @param directoryId of its quorum folder
     * @param kafka where clients reach it
     * @param control where other nodes reach it
     * @param live whether it is not fenced
     */
    record Entry(int id, UUID incarnation, UUID directoryId, NodeAddress kafka, NodeAddress control, boolean live) {}
}
