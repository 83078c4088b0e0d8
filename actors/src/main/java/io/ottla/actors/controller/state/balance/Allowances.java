package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.BrokerLink.Allowance;
import io.ottla.actors.metadata.Mover;
import java.util.HashMap;
import java.util.Map;

/** Adds up the write rates of the partitions in throttled moves. A broker adds that sum to its throttle, so that a move always ends. */
final class Allowances {
    private Allowances() {}

    /** The allowance of each broker that receives or sends a throttled copy. */
    static Map<Integer, Allowance> of(ClusterModel cluster) {
        Map<Integer, Allowance> allowances = new HashMap<>();
        for (RunningMove move : cluster.running) {
            PartitionModel partition = move.partition();
            // A quarter more, because a throttle loses time to late timers.
            long rate = partition.bytesPerSecond + partition.bytesPerSecond / 4;
            if (move.isWithinBroker()) {
                allowances.merge(move.to(), new Allowance(rate, 0), Allowance::plus);
            } else if (partition.image.mover().filter(Mover::isThrottled).isPresent()) {
                allowances.merge(move.to(), new Allowance(rate, 0), Allowance::plus);
                allowances.merge(partition.image.leader(), new Allowance(0, rate), Allowance::plus);
            }
        }
        return allowances;
    }
}
