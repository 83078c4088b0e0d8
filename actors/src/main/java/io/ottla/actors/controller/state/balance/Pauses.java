package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus.Pause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what holds back the moves that wait for the whole cluster (safety rule B2). */
final class Pauses {
    private Pauses() {}

    /** The pause that holds back every move of balancing: the mode is off. */
    static Optional<Pause> ofAll(BalanceSettings settings) {
        return settings.mode() == BalanceMode.OFF
                ? Optional.of(PauseReason.OFF.because(BalanceMode.SETTING + " is off"))
                : Optional.empty();
    }

    /** The pause that leaves the plan incomplete: a broker is down, healing is at work, or a report is missing. */
    static Optional<Pause> ofCluster(ClusterModel cluster, HealingGoal repairs) {
        MetadataImage image = cluster.image;
        Set<Integer> drained = DrainedBrokers.of(image);
        List<Integer> down = new ArrayList<>();
        List<Integer> silent = new ArrayList<>();
        for (BrokerModel broker : cluster.brokers) {
            if (!broker.usable && !drained.contains(broker.id)) {
                boolean active = image.liveBroker(broker.id)
                        .filter(live -> !live.inControlledShutdown())
                        .isPresent();
                (active ? silent : down).add(broker.id);
            }
        }
        if (!down.isEmpty()) {
            return Optional.of(PauseReason.BROKER_DOWN.because("the brokers " + down
                    + " are down: start them, or remove them with 'ottla cluster decommission ID'"));
        }
        Optional<PartitionModel> healed = healed(repairs, drained);
        if (healed.isPresent()) {
            return healed.map(partition ->
                    PauseReason.HEALING.because("healing or a decommission has not finished with " + partition.name()));
        }
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(PauseReason.NO_REPORT.because(
                        "the brokers " + silent + " have not reported their disks; they may be busy"));
    }

    /** A partition that healing moves, or that has yet to leave a decommissioned broker. */
    private static Optional<PartitionModel> healed(HealingGoal repairs, Set<Integer> drained) {
        return repairs.planners.stream()
                .filter(planner -> planner.isUnderWay()
                        || (planner.partition.image.hasLeader()
                                && !Collections.disjoint(drained, planner.partition.image.replicas())))
                .map(planner -> planner.partition)
                .findFirst();
    }
}
