package io.ottla.tier.simulation;

import java.util.List;

/** Draws the faults of nodes and of the store, and the operator's rare deeds. */
final class Faults {
    private final Cluster cluster;
    private final World world;
    private final Operator operator;

    Faults(Cluster cluster, Operator operator) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.operator = operator;
    }

    void step() {
        Node node = world.oneOf(cluster.nodes);
        if (world.fault(0.012)) {
            node.crash(cluster, world.oneOf(List.of(Node.Loss.values())));
        }
        node.process().ifPresent(this::disturb);
        if (world.fault(0.02)) {
            cluster.elect(world.chance(0.5));
        }
        if (world.fault(0.003)) {
            cluster.store.stalledUntilMs = soon();
        }
        if (cluster.journal.tiered().enabled() && !cluster.journal.storeIsNewer) {
            operate();
        }
    }

    private void disturb(NodeProcess process) {
        if (world.fault(0.012)) {
            process.isolatedUntilMs = soon();
        }
        if (world.fault(0.01)) {
            process.fullUntilMs = soon();
        }
        if (world.fault(0.025)) {
            process.replica().ifPresent(replica -> replica.links.cutUntilMs = soon());
        }
        if (world.fault(0.004) && cluster.journal.image().tiers().storeId().isPresent()) {
            world.note(World.Event.LOST_MOUNT, process.nodeId());
            process.store.losesMount = true;
            process.store.mountIsLost |= world.chance(0.3);
            process.after(3_000, () -> process.node.crash(cluster, Node.Loss.PROCESS));
        }
    }

    private void operate() {
        if (world.fault(0.0012)) {
            operator.switchTo(false);
        } else if (world.fault(0.0008)) {
            operator.deleteTopic();
        } else if (world.fault(0.0012)) {
            operator.cut();
        } else if (world.fault(0.002)) {
            operator.putJournalBack();
        } else if (world.fault(0.001)) {
            operator.pauseCopying();
        } else if (world.fault(0.001)) {
            operator.replaceCluster();
        }
    }

    private long soon() {
        return world.nowMs() + world.random.nextInt(6_000);
    }
}
