package io.ottla.actors.checking;

import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import java.util.List;

/** The replicas of this node whose logs have a hole (safety rule R11). */
public record DamagedReplicas(PartitionRegistry replicas) {
    /** As many as fit into a heartbeat. */
    public List<DamagedLog> named() {
        return replicas.all().stream()
                .filter(DamagedReplicas::isDamaged)
                .limit(DamagedLog.MAX_NAMED)
                .map(replica -> new DamagedLog(
                        replica.id().topicId(),
                        replica.id().partition(),
                        replica.needsCopy() && replica.work().wholeSource() != ReplicaWork.NO_SOURCE))
                .toList();
    }

    /** Whether its log is open and has a hole. */
    public static boolean isDamaged(PartitionHandle replica) {
        return !CheckTools.holes(replica).isEmpty();
    }
}
