package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.balance.BalanceStatus.Decommission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes the progress of healing and of decommissions for operators, with the remedy where one is stuck. */
record HealingStatus(ClusterModel cluster, HealingGoal repairs, Absences absences, KnownVotes votes) {
    private static final int NAMED = 3;

    /** Why partitions still lack replicas. Partitions on a decommissioned broker are left to {@link #decommissions}. */
    List<String> unmet() {
        Set<Integer> drained = DrainedBrokers.of(cluster.image);
        List<String> unmet = new ArrayList<>();
        if (!absences.awaited().isEmpty()) {
            unmet.add(
                    "replacing replicas is paused, because half of the brokers are gone and the network may be to blame:"
                            + " start brokers " + absences.awaited()
                            + ", or take those that will not come again out of the"
                            + " cluster with 'ottla cluster decommission ID'");
        }
        unmet.addAll(obstacles(repairs.planners.stream()
                .filter(planner -> planner.partition.image.replicas().stream().noneMatch(drained::contains))
                .toList()));
        return unmet;
    }

    /** The state of each decommissioned broker that is still registered, in the order of ids. */
    List<Decommission> decommissions() {
        return new TreeSet<>(DrainedBrokers.of(cluster.image))
                .stream()
                        .filter(cluster.image.brokers()::containsKey)
                        .map(this::decommission)
                        .toList();
    }

    private Decommission decommission(int broker) {
        List<HealingPlanner> held = repairs.planners.stream()
                .filter(planner -> planner.partition.image.replicas().contains(broker))
                .toList();
        long bytes = held.stream()
                .mapToLong(planner -> Math.max(0, planner.partition.bytes - planner.partition.copiedBytes))
                .sum();
        DecommissionCheck check = new DecommissionCheck(cluster.image, votes, broker);
        List<String> obstacles = new ArrayList<>(obstacles(held));
        check.lastBroker().or(check::lostMajority).ifPresent(obstacles::add);
        boolean hasVote = votes.voters().contains(broker);
        if (held.isEmpty() && !hasVote) {
            return new Decommission(broker, Decommission.EMPTY, 0, 0, false, afterEmptying(broker));
        }
        boolean moves = obstacles.isEmpty()
                || held.stream().anyMatch(planner -> planner.obstacle == null && planner.isUnderWay());
        return new Decommission(
                broker,
                moves ? Decommission.MOVING : Decommission.STUCK,
                held.size(),
                bytes,
                hasVote,
                String.join("; ", obstacles));
    }

    private String afterEmptying(int broker) {
        long reduced = cluster.partitions.stream()
                .filter(one -> one.image.replicas().size() < one.topic.wantedReplicas(one.image))
                .count();
        return (reduced == 0 ? "" : "partitions with fewer replicas than their topics ask for: " + reduced + "; ")
                + "stop the node and run 'ottla cluster decommission " + broker + "' again, or keep it with --undo";
    }

    private List<String> obstacles(List<HealingPlanner> planners) {
        List<String> words = new ArrayList<>();
        for (HealingObstacle obstacle : HealingObstacle.values()) {
            List<String> names = planners.stream()
                    .filter(planner -> planner.obstacle == obstacle)
                    .map(planner -> planner.partition.name())
                    .toList();
            named(names).ifPresent(some -> words.add(why(obstacle, some)));
        }
        return words;
    }

    private String why(HealingObstacle obstacle, String partitions) {
        return switch (obstacle) {
            case NO_LEADER ->
                "there is no leader to copy " + partitions + " from: start the nodes that have the records, run"
                        + " 'ottla partition elect --unclean', or delete the topic";
            case BROKERS_DOWN ->
                "too few brokers are running to move " + partitions + ": start brokers " + awayAndStaying()
                        + ", add a broker, or remove them too with 'ottla cluster decommission ID'";
            case OUT_OF_SYNC ->
                "brokers " + lagging() + " do not catch up with " + partitions + ": 'ottla cluster health' names"
                        + " full and failed disks; mend them, or add a broker and decommission these too";
            case NO_DIRECTORY ->
                "no broker takes " + partitions + ", because their log directories are cordoned, have failed or do"
                        + " not answer: mend or uncordon one, or add a broker";
            case NO_ROOM ->
                "no disk has room for " + partitions + " below " + cluster.settings.highPercent()
                        + " %: free some space, add a broker, or raise " + BalanceSettings.HIGH_PERCENT;
        };
    }

    private Set<Integer> lagging() {
        return repairs.planners.stream()
                .filter(planner -> planner.obstacle == HealingObstacle.OUT_OF_SYNC)
                .flatMap(planner -> planner.lagging().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<Integer> awayAndStaying() {
        Set<Integer> away = new TreeSet<>(absences.away());
        away.removeAll(DrainedBrokers.of(cluster.image));
        return away;
    }

    /** Names the first few partitions, such as "a-0, a-1, b-0 and 4 more"; empty if there are none. */
    static Optional<String> named(Collection<String> partitions) {
        String first = partitions.stream().limit(NAMED).collect(Collectors.joining(", "));
        return Optional.of(partitions.size() > NAMED ? first + " and " + (partitions.size() - NAMED) + " more" : first)
                .filter(words -> !words.isEmpty());
    }
}
