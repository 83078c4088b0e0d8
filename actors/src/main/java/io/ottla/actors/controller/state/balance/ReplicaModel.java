package io.ottla.actors.controller.state.balance;

import org.jspecify.annotations.Nullable;

/** A replica while a plan is made, at the place that it has once the moves are complete. */
final class ReplicaModel {
    final PartitionModel partition;
    BrokerModel broker;

    /** Its log directory; null if no report names the replica. */
    @Nullable
    DirectoryModel directory;

    /** The bytes that it takes now, at the place that it had when the plan began. */
    long localBytes;

    /** Whether its log has failed. */
    boolean offline;

    /** Whether a move of it runs or is planned. A plan moves a replica once. */
    boolean moved;

    ReplicaModel(PartitionModel partition, BrokerModel broker) {
        this.partition = partition;
        this.broker = broker;
    }

    /** Whether it is out of sync, and cannot catch up because its disk is full or its log has failed. */
    boolean isStranded() {
        return !partition.image.isr().contains(broker.id)
                && (offline || (directory != null && directory.isBeyondRepairs(true)));
    }
}
