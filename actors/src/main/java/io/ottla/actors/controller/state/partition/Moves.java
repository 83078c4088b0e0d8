package io.ottla.actors.controller.state.partition;

import io.ottla.actors.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.List;

/** Reads and begins reassignments, which take a partition from its original replicas to its target replicas. */
public final class Moves {
    private Moves() {}

    /** The brokers that had the partition before the reassignment under way, or have it when there is none. */
    public static List<Integer> original(PartitionImage partition) {
        List<Integer> result = new ArrayList<>(partition.replicas());
        result.removeAll(partition.addingReplicas());
        return result;
    }

    /** The brokers that shall have the partition when the reassignment under way is complete, or have it when there is none. */
    public static List<Integer> target(PartitionImage partition) {
        List<Integer> result = new ArrayList<>(partition.replicas());
        result.removeAll(partition.removingReplicas());
        return result;
    }

    /**
     * Whether a reassignment is under way that only adds replicas. Healing works like that, and removes the surplus later in a step of its
     * own. A reassignment that removes replicas at its end is an operator's or the balancer's.
     */
    public static boolean onlyAdds(PartitionImage partition) {
        return partition.isReassigning() && partition.removingReplicas().isEmpty();
    }

    /** The {@link #original} replicas, plus those being added that have all committed records or may have the most complete log. */
    public static List<Integer> holders(PartitionImage partition) {
        List<Integer> result = new ArrayList<>(original(partition));
        partition.addingReplicas().stream()
                .filter(id ->
                        partition.isr().contains(id) || partition.elr().contains(id) || mayBeLastCopy(partition, id))
                .forEach(result::add);
        return result;
    }

    /** Without a leader, an election may find the most complete log at any replica that has been in sync. */
    private static boolean mayBeLastCopy(PartitionImage partition, int id) {
        return !partition.hasLeader()
                && (partition.lastKnownLeader() == id || partition.departed().contains(id));
    }

    /**
     * Begins a reassignment to this target, which replaces any reassignment under way. No replica with all committed records is dropped
     * early. Even one that the replaced reassignment was adding stays until the new reassignment is complete.
     */
    public static PartitionDraft begin(PartitionDraft draft, PartitionImage partition, List<Integer> target) {
        if (partition.isReassigning() && target.equals(target(partition))) {
            // Kafka's tool sends a plan again to change its throttle. A cancel must still know where the move began.
            return draft;
        }
        List<Integer> present = holders(partition);
        List<Integer> adding = new ArrayList<>(target);
        adding.removeAll(present);
        List<Integer> removing = new ArrayList<>(present);
        removing.removeAll(target);
        List<Integer> all = new ArrayList<>(target);
        all.addAll(removing);
        return draft.assigned(all, adding, removing);
    }
}
