package io.ottla.actors.node;

import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.PartitionView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The replicas of this node whose logs have a hole (safety rule R11). Holes are found when a log is opened. Confined to {@link NodeActor}. */
final class DamagedReplicas {
    private final PartitionRegistry replicas;
    private final Set<PartitionHandle> damaged = new LinkedHashSet<>();

    DamagedReplicas(PartitionRegistry replicas) {
        this.replicas = replicas;
    }

    /** The log of this replica is open. Returns whether it is damaged. */
    boolean opened(PartitionHandle replica) {
        return isDamaged(replica) && damaged.add(replica);
    }

    /** Those that are still damaged, as far as they fit into a heartbeat. */
    List<DamagedLog> named() {
        damaged.removeIf(replica -> !isDamaged(replica));
        return damaged.stream()
                .limit(DamagedLog.MAX_NAMED)
                .map(replica ->
                        new DamagedLog(replica.id().topicId(), replica.id().partition()))
                .toList();
    }

    private boolean isDamaged(PartitionHandle replica) {
        PartitionView view = replica.view();
        return view != null
                && !view.log().holes().isEmpty()
                && replicas.find(replica.id().topicPartition()) == replica;
    }
}
