package io.ottla.actors.controller.state.balance;

import java.util.List;

/** The status messages that say why a goal cannot be met. */
final class Obstacles {
    static final String HELD = "the partitions are pinned, excluded or out of sync";

    private Obstacles() {}

    /** Why these replicas stay where they are. */
    static String of(Plan plan, List<ReplicaModel> replicas) {
        if (!replicas.isEmpty() && replicas.stream().allMatch(replica -> replica.offline)) {
            return "their logs have failed";
        }
        if (replicas.stream().noneMatch(plan::mayLeaveDisk)) {
            return replicas.stream().noneMatch(replica -> replica.partition.free)
                    ? HELD
                    : "the replicas that may move were moved within ottla.balance.cooldown.ms";
        }
        return "no other place may take a replica: it has the partition already, shares a rack with it, is cordoned,"
                + " or would pass " + plan.cluster.settings.lowPercent() + " % of its disk";
    }
}
