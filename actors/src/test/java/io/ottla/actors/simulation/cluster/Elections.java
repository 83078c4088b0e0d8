package io.ottla.actors.simulation.cluster;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;

/** Checks {@link Invariant#MOST_COMPLETE_LOG_LEADS} when a partition without a complete replica gets a leader. */
record Elections(SimulatedWorld world) {
    /** Returns whether the new leader has all committed records. */
    boolean check(PartitionImage before, PartitionImage after, MetadataImage image) {
        int partition = after.partition();
        SeenLog elected = log(after.leader(), partition);
        boolean complete = world.invariants.isComplete(partition, elected);
        int last = before.lastKnownLeader();
        if (last == PartitionImage.NO_LEADER || !isThere(last, image) || !isThere(after.leader(), image)) {
            return complete;
        }
        if (after.replicas().stream().anyMatch(id -> log(id, partition).isUnread())) {
            return complete;
        }
        if (!elected.contains(log(last, partition))) {
            throw violation(after, "records of the last known leader " + last);
        }
        for (int other : after.replicas()) {
            SeenLog log = log(other, partition);
            if (!complete
                    && world.rules.waitsForAllReplicas()
                    && isThere(other, image)
                    && log.contains(log(last, partition))
                    && world.invariants.isComplete(partition, log)) {
                throw violation(after, "committed records that node " + other + " has");
            }
        }
        return complete;
    }

    /** Whether the process that the controller knows is the one that runs. */
    private boolean isThere(int id, MetadataImage image) {
        SimulatedNode node = world.node(id);
        return node.isUp()
                && image.liveBroker(id)
                        .filter(broker -> broker.incarnation().equals(node.incarnation()))
                        .filter(broker -> !broker.inControlledShutdown())
                        .isPresent();
    }

    private SeenLog log(int id, int partition) {
        return world.node(id).logs().getOrDefault(partition, new SeenLog(false));
    }

    private static Invariants.Violation violation(PartitionImage after, String lacks) {
        return new Invariants.Violation(
                Invariant.MOST_COMPLETE_LOG_LEADS,
                "node " + after.leader() + " leads partition " + after.partition() + " and lacks " + lacks);
    }
}
