package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.controller.state.placement.ReplicaSites;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives every partition the copies it was asked to have (safety rule R6): when a broker has been gone for too long, when it was
 * unregistered, when it is drained, and when brokers have joined that a clamped topic was waiting for (C7).
 *
 * <pre>
 *   too few copies  -> add replicas, wait until they are in sync
 *   enough copies   -> take away what is on drained and unregistered brokers, then the newest surplus
 *   under way to a broker that is gone -> go on without it
 * </pre>
 *
 * <p>Every step is a reassignment of a partition that has a leader. Nothing is taken away before all that stay are in sync.
 */
public final class SelfHealing {
    /** The most partitions that get new replicas at once for each {@link Purpose}, so that the cluster keeps serving. */
    public static final int MAX_AT_ONCE = 100;

    private final PartitionRules defaults;

    public SelfHealing(PartitionRules defaults) {
        this.defaults = defaults;
    }

    /**
     * What is known of the brokers.
     *
     * @param lost registered, but gone for too long
     * @param settled there for so long that what they still lack is not on its way
     */
    public record Brokers(Set<Integer> lost, Set<Integer> settled) {}

    /** Why replicas are added. Each purpose has its own limit, so that slow growth never delays a repair. */
    private enum Purpose {
        /** Replaces a lost or drained replica. That one stays assigned meanwhile, so there are more than wanted. */
        REPAIR,
        /** Reaches the replication factor, after brokers have joined or an operator has raised it. */
        GROWTH;

        static Purpose of(TopicImage topic, PartitionImage partition, List<Integer> target) {
            boolean adds = !Moves.original(partition).containsAll(target);
            return adds && target.size() <= topic.wantedReplicas(partition) ? GROWTH : REPAIR;
        }
    }

    /** The reassignments to begin now. */
    public List<MetadataEvent> plan(MetadataImage image, Brokers known, KnownDisks disks) {
        BrokerStates states = new BrokerStates(image);
        Set<Integer> drained = DrainedBrokers.of(image);
        ReplicaSites sites = new ReplicaSites(image, drained, disks);
        Map<Purpose, Integer> running = underWay(image);
        List<PartitionChange> changes = new ArrayList<>();
        for (TopicImage topic : image.topics().all()) {
            PartitionRules rules = defaults.of(image, topic.name());
            for (PartitionImage partition : topic.partitions()) {
                // A running move is changed despite the limit: giving up its target may be what makes room.
                Patient patient = new Patient(image, partition, topic.wantedReplicas(partition), known, drained);
                patient.target(sites)
                        .filter(target ->
                                partition.isReassigning() || takeSlot(running, Purpose.of(topic, partition, target)))
                        .map(target -> patient.ordered(target, sites))
                        .flatMap(target -> Moves.begin(
                                        new PartitionDraft(topic.id(), partition, rules, states), partition, target)
                                .movedBy(patient.mover())
                                .change())
                        .ifPresent(changes::add);
            }
        }
        return PartitionSweep.event(changes);
    }

    private static boolean takeSlot(Map<Purpose, Integer> running, Purpose purpose) {
        return running.merge(purpose, 1, Integer::sum) <= MAX_AT_ONCE;
    }

    private static Map<Purpose, Integer> underWay(MetadataImage image) {
        Map<Purpose, Integer> running = new EnumMap<>(Purpose.class);
        for (TopicImage topic : image.topics().all()) {
            for (PartitionImage partition : topic.partitions()) {
                if (Moves.onlyAdds(partition)) {
                    running.merge(Purpose.of(topic, partition, partition.replicas()), 1, Integer::sum);
                }
            }
        }
        return running;
    }

    /** One partition under examination. */
    private record Patient(
            MetadataImage image, PartitionImage partition, int wanted, Brokers known, Set<Integer> drained) {

        /** The brokers it shall have next, empty if it is well or must wait. */
        Optional<List<Integer>> target(ReplicaSites sites) {
            if (!partition.hasLeader()) {
                return Optional.empty();
            }
            if (partition.isReassigning()) {
                if (Moves.onlyAdds(partition)) {
                    return withoutLostTargets();
                }
                // The balancer's move is taken back when its target is gone (safety rule B7).
                return withoutLostTargets()
                        .filter(original -> partition.isMovedBy(Mover.BALANCER))
                        .or(() -> aroundTheLost(sites));
            }
            List<Integer> kept = staying(partition.replicas());
            if (kept.size() < wanted) {
                List<Integer> added = sites.choose(wanted - kept.size(), partition.replicas(), kept);
                if (!added.isEmpty()) {
                    return Optional.of(joined(partition.replicas(), added));
                }
            }
            return withoutSurplus(kept, sites);
        }

        /** Healing spreads the preferred leaders when a partition grows, and when its first replica leaves. */
        List<Integer> ordered(List<Integer> target, ReplicaSites sites) {
            boolean grows = target.size() > partition.replicas().size() && target.size() <= wanted;
            boolean losesFirst = !target.contains(partition.replicas().get(0));
            return !partition.isReassigning() && !partition.pinned() && (grows || losesFirst)
                    ? sites.withLeader(partition.replicas(), target)
                    : target;
        }

        /** A partition that only has to leave a decommissioned broker lacks nothing, so its copying may be throttled. */
        Mover mover() {
            if (partition.isMovedBy(Mover.OPERATOR)) {
                return Mover.OPERATOR;
            }
            boolean decommission =
                    partition.isr().size() >= wanted && partition.isr().stream().anyMatch(drained::contains);
            return decommission ? Mover.DECOMMISSION : Mover.HEALING;
        }

        /** A replica is not waited for on a broker that went away for good before it had it. */
        private Optional<List<Integer>> withoutLostTargets() {
            boolean waitsForLost = partition.addingReplicas().stream().anyMatch(id -> !isStaying(id));
            return waitsForLost ? Optional.of(Moves.holders(partition)) : Optional.empty();
        }

        /**
         * An operator's move does not wait for a broker that is gone for good, and what it has reached stays: in the place of the lost
         * one a copy is kept that was to go, or another broker gets it.
         */
        private Optional<List<Integer>> aroundTheLost(ReplicaSites sites) {
            List<Integer> target = Moves.target(partition);
            List<Integer> kept = staying(target);
            int missing = target.size() - kept.size();
            if (missing == 0) {
                return Optional.empty();
            }
            List<Integer> reprieved = partition.removingReplicas().stream()
                    .filter(id -> partition.isr().contains(id) && isStaying(id))
                    .limit(missing)
                    .toList();
            List<Integer> present = joined(kept, reprieved);
            List<Integer> others = sites.choose(missing - reprieved.size(), partition.replicas(), present);
            List<Integer> around = joined(present, others);
            boolean enough = !around.isEmpty() && around.size() >= Math.min(target.size(), sites.possible());
            return enough ? Optional.of(around) : Optional.empty();
        }

        private Optional<List<Integer>> withoutSurplus(List<Integer> kept, ReplicaSites sites) {
            List<Integer> target;
            if (partition.replicas().stream().anyMatch(this::isLeaving)) {
                if (kept.size() < Math.min(wanted, sites.possible())) {
                    // A broker that is away for the moment can take the copy when it is back.
                    return Optional.empty();
                }
                target = kept;
            } else if (kept.size() > wanted) {
                List<Integer> lagging = kept.stream()
                        .filter(id ->
                                !partition.isr().contains(id) && known.settled().contains(id))
                        .toList();
                // The newest stands last; one that does not catch up goes in its place.
                Integer surplus = lagging.isEmpty() ? kept.get(kept.size() - 1) : lagging.get(0);
                target = kept.stream().filter(id -> !id.equals(surplus)).toList();
            } else {
                return Optional.empty();
            }
            boolean allInSync = !target.isEmpty() && partition.isr().containsAll(target);
            return allInSync ? Optional.of(target) : Optional.empty();
        }

        private List<Integer> staying(List<Integer> replicas) {
            return replicas.stream().filter(this::isStaying).toList();
        }

        private boolean isStaying(int id) {
            return !isLeaving(id) && !known.lost().contains(id);
        }

        private boolean isLeaving(int id) {
            return drained.contains(id) || !image.brokers().containsKey(id);
        }

        private static List<Integer> joined(List<Integer> first, List<Integer> second) {
            List<Integer> result = new ArrayList<>(first);
            result.addAll(second);
            return result;
        }
    }
}
