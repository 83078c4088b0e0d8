package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.PartitionImage;
import java.util.Optional;

/** Finds the moves whose target is lost or full (safety rule B7). */
public final class Cancels {
    /** The longest that a move waits for a fenced target. A target that returns sooner keeps what it has copied. */
    private static final long MAX_ABSENCE_MS = 30_000;

    private Cancels() {}

    /** Whether a reassignment can be cancelled without losing a complete replica that the partition may need. */
    public static boolean isSafe(PartitionImage partition) {
        boolean arrived = partition.addingReplicas().stream()
                .anyMatch(id -> partition.isr().contains(id) || partition.elr().contains(id));
        return partition.hasLeader() && (!arrived || partition.isr().containsAll(partition.replicas()));
    }

    /** The reason to cancel this move; empty if it can complete. */
    static Optional<String> why(RunningMove move, ClusterModel cluster, Settling settling, long nowMs) {
        BrokerImage target = cluster.image.brokers().get(move.to());
        if (target == null || DrainedBrokers.of(cluster.image).contains(move.to())) {
            return Optional.of("its target leaves the cluster");
        }
        if (!move.isWithinBroker()
                && cluster.broker(move.to()).filter(broker -> broker.vacated).isPresent()) {
            return Optional.of("an operator moves replicas away from its target");
        }
        if (target.fenced()) {
            long patienceMs = Math.min(MAX_ABSENCE_MS, cluster.settings.settleMs());
            return settling.unchangedForMs(move.to(), nowMs) >= patienceMs
                    ? Optional.of("its target is down")
                    : Optional.empty();
        }
        DirectoryModel directory = move.target();
        if (directory != null && directory.load.failed()) {
            return Optional.of("the directory " + directory.name() + " has failed");
        }
        if (directory != null && !directory.isOpen()) {
            return Optional.of("the directory " + directory.name() + " is cordoned");
        }
        if (directory != null && directory.load.isAbove(cluster.settings.highPercent())) {
            return Optional.of("the directory " + directory.name() + " is " + directory.percent() + " % full");
        }
        return move.hasFailedAtTarget() ? Optional.of("its log has failed at the target") : Optional.empty();
    }
}
