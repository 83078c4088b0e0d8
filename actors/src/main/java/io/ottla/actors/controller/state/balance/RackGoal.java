package io.ottla.actors.controller.state.balance;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Moves a replica that shares its rack to a rack that its partition lacks. */
final class RackGoal {
    private final Plan plan;
    private final List<BrokerModel> brokers;

    RackGoal(Plan plan) {
        this.plan = plan;
        brokers = plan.cluster.usableBrokers();
    }

    void plan() {
        List<Integer> rackless = brokers.stream()
                .filter(broker -> broker.lacksRack)
                .map(broker -> broker.id)
                .toList();
        if (!rackless.isEmpty()) {
            plan.cannotMeet(
                    Goal.RACKS, "the brokers " + rackless + " have no rack, but others do: start them with --rack");
            return;
        }
        long racks = brokers.stream().map(broker -> broker.rack).distinct().count();
        if (racks < 2 || racks == plan.cluster.brokers.size()) {
            return;
        }
        List<PartitionModel> narrow = new ArrayList<>();
        for (PartitionModel partition : plan.cluster.partitions) {
            long possible = Math.min(racks, partition.replicas.size());
            boolean widened = true;
            while (widened && spanned(partition) < possible) {
                widened = widen(partition);
            }
            if (!widened) {
                narrow.add(partition);
            }
        }
        if (!narrow.isEmpty()) {
            PartitionModel first = narrow.get(0);
            plan.cannotMeet(
                    Goal.RACKS,
                    "partitions that span fewer racks than they could: " + narrow.size() + ", such as "
                            + first.name() + "; "
                            + (first.free ? "no broker of another rack may take a replica now" : Obstacles.HELD));
        }
    }

    private static int spanned(PartitionModel partition) {
        BitSet racks = new BitSet();
        partition.replicas.forEach(replica -> racks.set(replica.broker.rack));
        return racks.cardinality();
    }

    private boolean widen(PartitionModel partition) {
        Optional<ReplicaModel> source = partition.replicas.stream()
                .filter(replica -> partition.replicasIn(replica.broker.rack) > 1 && plan.mayLeave(replica))
                .max(Comparator.comparingInt(replica -> replica.broker.replicas));
        if (source.isEmpty()) {
            return false;
        }
        BrokerModel target = null;
        for (BrokerModel broker : brokers) {
            boolean emptier = target == null || broker.replicas < target.replicas;
            if (emptier && partition.replicasIn(broker.rack) == 0 && plan.fits(source.get(), broker)) {
                target = broker;
            }
        }
        if (target != null) {
            plan.move(Goal.RACKS, source.get(), target, "the partition has several replicas in one rack");
        }
        return target != null;
    }
}
