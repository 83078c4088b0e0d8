package io.ottla.actors.partition;

import io.ottla.actors.partition.state.IsrChange;

/** Sends the leaders' ISR proposals to the controller. Usable from any thread. */
public interface IsrProposals {
    /** Drops all proposals; for a node without peers. */
    IsrProposals NONE = (partition, change) -> {};

    /**
     * Sends the proposal until the controller answers, which arrives as {@link Partition.IsrAnswered}. A later proposal replaces an earlier
     * one.
     */
    void propose(PartitionHandle partition, IsrChange change);
}
