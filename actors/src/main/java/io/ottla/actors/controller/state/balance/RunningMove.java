package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a replica that is under way. The balancer, healing or an operator may have begun it.
 *
 * @param target the directory that receives it; null if no report names it yet
 * @param fromPath the directory that it leaves within its broker; empty for a copy from another broker
 */
record RunningMove(
        PartitionModel partition,
        int from,
        int to,
        String fromPath,
        @Nullable DirectoryModel target,
        boolean ofBalancer) {
    boolean isWithinBroker() {
        return !fromPath.isEmpty();
    }

    ReplicaKey key() {
        return partition.keyOn(to);
    }

    long bytesLeft() {
        return isWithinBroker() ? partition.bytes : Math.max(0, partition.bytes - partition.copiedBytes);
    }

    /** Whether this is a move between brokers, and the new log on the target broker has failed. */
    boolean hasFailedAtTarget() {
        return !isWithinBroker() && partition.replicas.stream().anyMatch(one -> one.broker.id == to && one.offline);
    }

    /** What keeps a move to another broker from ending, apart from its copying. */
    Optional<String> whyItWaits() {
        PartitionImage image = partition.image;
        List<Integer> lagging = image.replicas().stream()
                .filter(id -> id != from && id != to && !image.isr().contains(id))
                .toList();
        if (isWithinBroker() || (image.hasLeader() && lagging.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(
                image.hasLeader()
                        ? "it waits until the replicas " + lagging + " are in sync"
                        : "it waits for a leader");
    }

    /** Rebuilds the {@link Move} for a copy that an earlier controller planned. Its goal and reason are no longer known. */
    Move asMove() {
        return new Move(
                Goal.REPLICAS,
                partition.topic.id(),
                partition.topic.name(),
                partition.image.partition(),
                from,
                to,
                fromPath,
                target == null ? "" : target.load.path(),
                partition.bytes,
                "begun by an earlier controller");
    }
}
