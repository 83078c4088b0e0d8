package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Elects a partition's leader. The leader has all committed records, with two exceptions: an unclean election, and the
 * return of the last known leader when no complete replica is known (KIP-966). Both compare the replicas' logs (safety rule M13).
 *
 * @param replicas the assigned brokers in the order of preference
 * @param isr the in-sync replicas
 * @param elr the eligible leader replicas that have not crashed: outside the ISR, but with all committed records
 * @param currentLeader the leader, or {@link PartitionImage#NO_LEADER}
 * @param lastKnownLeader the broker that led last, if the partition has no leader
 * @param incomplete the replicas whose log was lost or that a reassignment is adding, unless they have been in sync since
 * @param logs the replicas' reports of their logs; used only if the ISR and the ELR have no candidate
 * @param needsMissingStore whether a replica with this log could serve only after a rebuild from a store that it cannot use
 */
record LeaderElection(
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> elr,
        int currentLeader,
        int lastKnownLeader,
        Set<Integer> incomplete,
        Supplier<LogComparison> logs,
        BiPredicate<Integer, LogHistory> needsMissingStore) {

    /** Why the winner may lead: it is in the ISR or the ELR, it has won the comparison of logs, or the election is unclean. */
    enum Ground {
        IN_SYNC,
        ELIGIBLE,
        COMPARED,
        UNCLEAN
    }

    record Elected(int leader, Ground ground) {}

    /**
     * Elects from the ISR, else from the ELR, else by the last known leader's log, else uncleanly. Empty if no replica may lead yet.
     *
     * @param active the brokers that may lead
     * @param preferred whether the preferred replica takes over if it is in the ISR; otherwise a leader that can stay stays
     * @param unclean whether a replica that may lack committed records is elected when there is no other candidate
     * @param fallback the replicas that an unclean election considers. A replica that a reassignment is still adding counts only if an
     *     operator asks, because without the reassignment the partition would wait for its own brokers
     */
    Optional<Elected> elect(IntPredicate active, boolean preferred, boolean unclean, IntPredicate fallback) {
        return (preferred ? first(replicas.subList(0, 1), isr, active) : first(List.of(currentLeader), isr, active))
                .or(() -> first(List.of(currentLeader), isr, active))
                .or(() -> first(replicas, isr, active))
                .map(leader -> new Elected(leader, Ground.IN_SYNC))
                .or(() -> first(replicas, elr, active).map(leader -> new Elected(leader, Ground.ELIGIBLE)))
                .or(() -> byComparison(active))
                .or(() -> unclean ? electUncleanly(active.and(fallback)) : Optional.empty());
    }

    /**
     * Elects among crashed replicas. The last known leader most likely has all committed records, but a crash may have cost it the tail of
     * its log. So the election waits for the awaited replicas, and a more complete copy of that log wins. If that leader stays away, a
     * forced log stands in for its log.
     */
    private Optional<Elected> byComparison(IntPredicate active) {
        if (!isr.isEmpty()) {
            return Optional.empty();
        }
        LogComparison known = logs.get();
        List<Integer> candidates = usable(active, known);
        Optional<Integer> firstChoice = elr.isEmpty() && candidates.contains(lastKnownLeader)
                ? Optional.of(lastKnownLeader)
                : known.likeliest(
                        known.complete().stream().filter(candidates::contains).toList());
        return firstChoice
                .filter(_ -> known.awaited().isEmpty())
                .map(choice ->
                        new Elected(settle(choice, withAllKeys(candidates, choice, known), known), Ground.COMPARED));
    }

    /**
     * The unclean election. The other replicas truncate their logs to the new leader's. So a replica that lacks a few records comes before
     * an {@link #incomplete} one, which may lack all. An incomplete replica counts again if it has records of a later leader epoch than all
     * the others.
     */
    private Optional<Elected> electUncleanly(IntPredicate active) {
        LogComparison known = logs.get();
        List<Integer> usable = usable(active, known);
        if (usable.size() > 1 && usable.stream().anyMatch(known.awaited()::contains)) {
            return Optional.empty();
        }
        List<Integer> candidates = usable.isEmpty()
                ? replicas.stream().filter(active::test).toList()
                : withAllKeys(usable, lastKnownLeader, known);
        List<Integer> whole =
                candidates.stream().filter(id -> !incomplete.contains(id)).toList();
        List<Integer> best = candidates.stream()
                .filter(id -> whole.isEmpty() || whole.contains(id) || known.endsInLaterEpoch(id, whole))
                .toList();
        return first(List.of(lastKnownLeader), candidates, active)
                .or(() -> known.likeliest(best))
                .or(() -> best.stream().findFirst())
                .map(choice -> new Elected(settle(choice, candidates, known), Ground.UNCLEAN));
    }

    /**
     * Returns the first choice, or a candidate with a more complete log. The winner is passed over if it must rebuild its log from tiered
     * storage and cannot use the store, while another candidate can serve. That loses no record: all valid records of a log that must be
     * rebuilt are also in the store (safety rule T16).
     */
    private int settle(int firstChoice, List<Integer> candidates, LogComparison known) {
        int chosen = known.mostComplete(known.unlessDisproved(firstChoice, candidates), candidates);
        List<Integer> able = candidates.stream()
                .filter(id -> Optional.ofNullable(known.logs().get(id))
                        .filter(log -> needsMissingStore.test(id, log))
                        .isEmpty())
                .toList();
        return able.contains(chosen) || able.isEmpty()
                ? chosen
                : known.mostComplete(known.likeliest(able).orElse(able.get(0)), able);
    }

    /** Leaves out the unfinished copies of a compacted log that may lack keys. If the first choice is one, all candidates stay. */
    private List<Integer> withAllKeys(List<Integer> candidates, int firstChoice, LogComparison known) {
        List<Integer> whole = known.withAllKeys(candidates, id -> !incomplete.contains(id));
        return candidates.contains(firstChoice) && !whole.contains(firstChoice) ? candidates : whole;
    }

    private List<Integer> usable(IntPredicate active, LogComparison known) {
        return replicas.stream()
                .filter(id -> active.test(id) && !known.offline().contains(id))
                .toList();
    }

    private static Optional<Integer> first(List<Integer> order, List<Integer> among, IntPredicate active) {
        return order.stream()
                .filter(id -> among.contains(id) && active.test(id))
                .findFirst();
    }
}
