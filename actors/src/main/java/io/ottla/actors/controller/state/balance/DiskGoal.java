package io.ottla.actors.controller.state.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Empties the directories that an operator drains, and relieves those that are too full. A move within the broker comes first. */
final class DiskGoal {
    /** The most stuck directories that the status names, so that it fits into one message. */
    private static final int MAX_NAMED = 10;

    private final Plan plan;
    private final List<BrokerModel> brokers;
    private int named;

    DiskGoal(Plan plan) {
        this.plan = plan;
        brokers = plan.cluster.usableBrokers();
    }

    /** Plans to empty a directory. An operator has asked for that, so even a pinned replica may move to another directory of its broker. */
    void drain(DirectoryModel directory) {
        String reason = "the directory " + directory.name() + " is drained";
        if (directory.load.failed()) {
            plan.cannotMeet(
                    Goal.DRAIN,
                    "the directory " + directory.name()
                            + " has failed or is absent: bring it back, or take it out of log.dirs"
                            + " and restart the node, which copies what other nodes have");
            return;
        }
        List<ReplicaModel> stuck = new ArrayList<>();
        for (ReplicaModel replica : bySize(directory)) {
            DirectoryModel target = within(replica).or(() -> elsewhere(replica)).orElse(null);
            if (target == null) {
                stuck.add(replica);
            } else {
                plan.move(Goal.DRAIN, replica, target, reason);
            }
        }
        if (!stuck.isEmpty()) {
            cannotMeet(Goal.DRAIN, "replicas that stay in " + directory.name() + ": " + stuck.size(), stuck);
        }
    }

    /** Brings a directory down to the lower mark. */
    void relieve(DirectoryModel directory) {
        String reason = "the directory " + directory.name() + " is " + directory.percent() + " % full";
        List<ReplicaModel> held = bySize(directory);
        held.removeIf(replica -> replica.localBytes == 0);
        relieve(directory, held, reason, replica -> plan.mayLeaveDisk(replica) ? within(replica) : Optional.empty());
        relieve(directory, held, reason, this::elsewhere);
        double highBytes = directory.load.totalBytes() / 100.0 * plan.cluster.settings.highPercent();
        if (directory.usedBytes > highBytes) {
            held.removeIf(replica -> replica.moved);
            cannotMeet(Goal.DISK, reason, held);
        }
    }

    /** Moves replicas until the excess is gone. Each time it tries the smallest replica that covers the excess, or else the largest. */
    private void relieve(
            DirectoryModel directory,
            List<ReplicaModel> held,
            String reason,
            Function<ReplicaModel, Optional<DirectoryModel>> targets) {
        NavigableMap<Long, Deque<ReplicaModel>> candidates = new TreeMap<>();
        held.stream()
                .filter(replica -> !replica.moved)
                .forEach(replica -> candidates
                        .computeIfAbsent(replica.localBytes, _ -> new ArrayDeque<>())
                        .add(replica));
        while (directory.excess() > 0 && !candidates.isEmpty()) {
            Map.Entry<Long, Deque<ReplicaModel>> size =
                    Objects.requireNonNullElse(candidates.ceilingEntry(directory.excess()), candidates.lastEntry());
            ReplicaModel replica = size.getValue().remove();
            if (size.getValue().isEmpty()) {
                candidates.remove(size.getKey());
            }
            targets.apply(replica).ifPresent(target -> plan.move(Goal.DISK, replica, target, reason));
        }
    }

    /** The directory's replicas that have no move yet, the largest first. */
    private static List<ReplicaModel> bySize(DirectoryModel directory) {
        return directory.replicas.stream()
                .filter(replica -> !replica.moved)
                .sorted(Comparator.comparingLong(replica -> -replica.localBytes))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Optional<DirectoryModel> within(ReplicaModel replica) {
        return Optional.ofNullable(replica.broker.emptiest())
                .filter(target ->
                        !replica.offline && target != replica.directory && replica.partition.bytes <= target.room());
    }

    private Optional<DirectoryModel> elsewhere(ReplicaModel replica) {
        if (!plan.mayLeaveDisk(replica)) {
            return Optional.empty();
        }
        BrokerModel best = null;
        for (BrokerModel broker : brokers) {
            if ((best == null || broker.room() > best.room()) && plan.fits(replica, broker)) {
                best = broker;
            }
        }
        return Optional.ofNullable(best).map(BrokerModel::emptiest);
    }

    private void cannotMeet(Goal goal, String what, List<ReplicaModel> stuck) {
        if (named++ < MAX_NAMED) {
            plan.cannotMeet(
                    goal, what + "; " + (stuck.isEmpty() ? "other files fill its disk" : Obstacles.of(plan, stuck)));
        }
    }
}
