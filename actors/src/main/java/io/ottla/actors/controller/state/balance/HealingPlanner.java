package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.state.balance.HealingGoal.Roster;
import io.ottla.actors.controller.state.partition.Moves;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.config.ServiceTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the next step for a partition that does not have the replicas it should (safety rule R6).
 *
 * <pre>
 *   too few copies  -> add replicas, wait until they are in sync
 *   enough copies   -> take away what is on drained and unregistered brokers, then the newest surplus
 *   under way to a broker that is gone or full, or no longer needed -> go on without it
 * </pre>
 *
 * <p>Every step is a reassignment of a partition that has a leader. Nothing is taken away before all that stay are in sync.
 */
final class HealingPlanner {
    final PartitionModel partition;

    /** Why healing of the partition is stuck; null if it can go on, or waits for something that ends by itself. */
    @Nullable
    HealingObstacle obstacle;

    private final PartitionImage image;
    private final Roster roster;
    private final int wanted;

    HealingPlanner(PartitionModel partition, Roster roster) {
        this.partition = partition;
        this.roster = roster;
        image = partition.image;
        wanted = partition.topic.wantedReplicas(image);
    }

    /**
     * Whether new replicas may fill a disk beyond the upper mark (safety rule R13). They may for a topic of the cluster's own services, and
     * for a partition that has only one of three or more replicas left.
     */
    boolean isUrgent() {
        List<Integer> original = Moves.original(image);
        int present = 0;
        for (int id : original) {
            present += roster.isStaying(id) || image.isr().contains(id) ? 1 : 0;
        }
        return ServiceTopics.isServiceTopic(partition.topic.name()) || (present == 1 && original.size() > 2);
    }

    /** Whether healing or a decommission is reassigning the partition, or has planned a step for it in this round. */
    boolean isUnderWay() {
        return partition.repairing
                || (image.hasLeader()
                        && image.isReassigning()
                        && !image.isMovedBy(Mover.BALANCER)
                        && !image.isMovedBy(Mover.OPERATOR));
    }

    /** The target replicas of the next step; empty if the partition needs no step or must wait. Also sets {@link #obstacle}. */
    Optional<List<Integer>> plan(HealingSites sites) {
        Optional<List<Integer>> target = Optional.empty();
        if (!image.hasLeader()) {
            obstacle = hasLeaving() ? HealingObstacle.NO_LEADER : null;
        } else if (!image.isReassigning()) {
            target = withMore(sites).or(this::withoutSurplus);
        } else if (Moves.onlyAdds(image)) {
            target = withoutLostTargets().or(() -> withoutUselessTargets(sites)).or(this::unthrottled);
        } else {
            // A move of the balancer is cancelled when its target is gone (safety rule B7).
            target = withoutLostTargets()
                    .filter(original -> image.isMovedBy(Mover.BALANCER))
                    .or(() -> aroundTheLost(sites));
        }
        partition.repairing = target.isPresent();
        if (target.isPresent()) {
            obstacle = null;
        } else if (obstacle == null && hasLeaving() && waitsForAbsent()) {
            obstacle = HealingObstacle.BROKERS_DOWN;
        } else if (obstacle == null && hasLeaving() && !lagging().isEmpty()) {
            obstacle = HealingObstacle.OUT_OF_SYNC;
        }
        return target;
    }

    /** Orders the target to spread the preferred leaders, if the partition grows or its preferred leader leaves. */
    List<Integer> ordered(List<Integer> target, HealingSites sites) {
        boolean grows = target.size() > image.replicas().size() && target.size() <= wanted;
        boolean losesFirst = !target.contains(image.replicas().get(0));
        return !image.isReassigning() && !image.pinned() && (grows || losesFirst)
                ? sites.withLeader(image.replicas(), target)
                : target;
    }

    /**
     * The mover to record for the step, which selects the throttle. A partition that only has to leave a decommissioned broker lacks no
     * replica, so its copying may be throttled.
     */
    Mover mover() {
        if (image.isMovedBy(Mover.OPERATOR) && unthrottled().isEmpty()) {
            return Mover.OPERATOR;
        }
        boolean decommission =
                image.isr().size() >= wanted && image.isr().stream().anyMatch(roster.drained::contains);
        return decommission ? Mover.DECOMMISSION : Mover.HEALING;
    }

    private Optional<List<Integer>> withMore(HealingSites sites) {
        List<Integer> kept = staying(image.replicas());
        List<Integer> added = choose(sites, wanted - kept.size(), kept);
        return added.isEmpty() ? Optional.empty() : Optional.of(joined(image.replicas(), added));
    }

    private List<Integer> choose(HealingSites sites, int count, List<Integer> neighbours) {
        if (count <= 0) {
            return List.of();
        }
        List<Integer> chosen = sites.choose(partition, count, neighbours, isUrgent());
        obstacle = chosen.isEmpty() ? sites.obstacle(partition).orElse(null) : null;
        return chosen;
    }

    /**
     * Drops the unfinished replicas of a reassignment if it adds a replica on a lost or leaving broker. A decommission drops them as soon
     * as such a broker is away. Returns the replicas that remain; empty if the reassignment can go on.
     */
    private Optional<List<Integer>> withoutLostTargets() {
        boolean waitsForLost = image.addingReplicas().stream()
                .anyMatch(id -> !roster.isStaying(id)
                        || (image.isMovedBy(Mover.DECOMMISSION)
                                && roster.absences.away().contains(id)));
        return waitsForLost ? Optional.of(Moves.holders(image)) : Optional.empty();
    }

    /**
     * Takes over a throttled reassignment that only adds replicas, if one of the original replicas is lost. No throttle may delay the
     * replacement of a lost replica. Returns the unchanged replicas, because the step changes only the {@link #mover}.
     */
    private Optional<List<Integer>> unthrottled() {
        boolean throttled = image.isMovedBy(Mover.OPERATOR)
                || (image.isMovedBy(Mover.DECOMMISSION) && image.isr().size() < wanted);
        boolean repairs = throttled
                && Moves.onlyAdds(image)
                && Moves.original(image).stream().anyMatch(roster.absences.lost()::contains);
        return repairs ? Optional.of(image.replicas()) : Optional.empty();
    }

    /** Drops an unfinished replica whose disk is full (safety rule B7), or that replaces a broker which has returned. */
    private Optional<List<Integer>> withoutUselessTargets(HealingSites sites) {
        if (!image.isMovedBy(Mover.HEALING) && !image.isMovedBy(Mover.DECOMMISSION)) {
            return Optional.empty();
        }
        List<Integer> holders = Moves.holders(image);
        long live = staying(holders).stream()
                .filter(id -> roster.image.liveBroker(id).isPresent())
                .count();
        List<Integer> useful = image.addingReplicas().stream()
                .filter(id -> !holders.contains(id) && !sites.hasOverflown(partition, id, isUrgent()))
                .limit(Math.max(0, wanted - live))
                .toList();
        List<Integer> target = image.replicas().stream()
                .filter(id -> holders.contains(id) || useful.contains(id))
                .toList();
        return target.size() < image.replicas().size() ? Optional.of(target) : Optional.empty();
    }

    /**
     * Changes the target of an operator's reassignment that includes a lost or leaving broker, and keeps the progress so far. An in-sync
     * replica that was to be removed takes that broker's place. If there is none, another broker gets a new replica.
     */
    private Optional<List<Integer>> aroundTheLost(HealingSites sites) {
        List<Integer> target = Moves.target(image);
        List<Integer> kept = staying(target);
        int missing = target.size() - kept.size();
        if (missing == 0) {
            return Optional.empty();
        }
        List<Integer> reprieved = image.removingReplicas().stream()
                .filter(id -> image.isr().contains(id) && roster.isStaying(id))
                .limit(missing)
                .toList();
        List<Integer> present = joined(kept, reprieved);
        List<Integer> around = joined(present, choose(sites, missing - reprieved.size(), present));
        boolean enough = !around.isEmpty() && around.size() >= Math.min(target.size(), roster.possible);
        return enough ? Optional.of(around) : Optional.empty();
    }

    private Optional<List<Integer>> withoutSurplus() {
        List<Integer> kept = staying(image.replicas());
        List<Integer> target;
        if (hasLeaving()) {
            if (kept.size() < Math.min(wanted, roster.possible)) {
                // Wait: a broker that is down for now can take the replica when it returns.
                return Optional.empty();
            }
            target = kept;
        } else if (kept.size() > wanted) {
            // Remove a replica that does not catch up, or else the newest, which is last in the list.
            Integer surplus = kept.stream()
                    .filter(id -> !image.isr().contains(id)
                            && roster.absences.settled().contains(id))
                    .findFirst()
                    .orElse(kept.get(kept.size() - 1));
            target = kept.stream().filter(id -> !id.equals(surplus)).toList();
        } else {
            return Optional.empty();
        }
        boolean allInSync = !target.isEmpty() && image.isr().containsAll(target);
        return allInSync ? Optional.of(target) : Optional.empty();
    }

    /** The active brokers whose replicas stay, are out of the ISR, and are not expected to catch up. */
    List<Integer> lagging() {
        return partition.replicas.stream()
                .filter(replica -> replica.broker.active
                        && !replica.moved
                        && !image.isr().contains(replica.broker.id)
                        && (replica.isStranded() || roster.absences.settled().contains(replica.broker.id)))
                .map(replica -> replica.broker.id)
                .toList();
    }

    private boolean waitsForAbsent() {
        boolean lacksBroker = staying(image.replicas()).size() < wanted;
        return roster.absences.away().stream()
                .anyMatch(id -> !roster.isLeaving(id)
                        && (lacksBroker || image.replicas().contains(id)));
    }

    private boolean hasLeaving() {
        return image.replicas().stream().anyMatch(roster::isLeaving);
    }

    private List<Integer> staying(List<Integer> replicas) {
        return replicas.stream().filter(roster::isStaying).toList();
    }

    private static List<Integer> joined(List<Integer> first, List<Integer> second) {
        List<Integer> result = new ArrayList<>(first);
        result.addAll(second);
        return result;
    }
}
