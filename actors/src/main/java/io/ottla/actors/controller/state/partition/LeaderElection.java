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
 * @param isr who is in sync
 * @param elr who is not, but holds everything committed
 * @param currentLeader who leads, or {@link PartitionImage#NO_LEADER}
 * @param lastKnownLeader who led before there was no leader
 * @param incomplete whose copy was lost or has only been begun, as far as they are not in sync again
 * @param logs what is known of the replicas' logs; asked only where no replica is complete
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

    /** On what ground somebody leads. */
    enum Ground {
        IN_SYNC,
        ELIGIBLE,
        LAST_KNOWN,
        UNCLEAN
    }

    /** The outcome of an election. */
    record Elected(int leader, Ground ground) {}

    /**
     * Holds the election.
     *
     * @param active who may lead
     * @param preferred whether the first assigned replica is to lead if it is in sync; else a leader that can stay stays
     * @param unclean whether somebody who misses records may lead when nobody else can
     * @param fallback who counts for that. The unfinished copy of a move does not, unless an operator asks: without the move the
     *     partition would wait for its node
     */
    Optional<Elected> elect(IntPredicate active, boolean preferred, boolean unclean, IntPredicate fallback) {
        return (preferred ? first(replicas.subList(0, 1), isr, active) : first(List.of(currentLeader), isr, active))
                .or(() -> first(List.of(currentLeader), isr, active))
                .or(() -> first(replicas, isr, active))
                .map(leader -> new Elected(leader, Ground.IN_SYNC))
                .or(() -> first(replicas, elr, active).map(leader -> new Elected(leader, Ground.ELIGIBLE)))
                .or(() -> lastKnown(active))
                .or(() -> unclean ? anybody(active.and(fallback)) : Optional.empty());
    }

    /** Nobody is known to hold everything any more. The one that led last most likely does, unless it has lost its tail. */
    private Optional<Elected> lastKnown(IntPredicate active) {
        if (!isr.isEmpty() || !elr.isEmpty()) {
            return Optional.empty();
        }
        LogComparison known = logs.get();
        List<Integer> candidates = usable(active, known);
        return candidates.contains(lastKnownLeader) && known.awaited().isEmpty()
                ? Optional.of(
                        new Elected(settle(lastKnownLeader, withAllKeys(candidates, known), known), Ground.LAST_KNOWN))
                : Optional.empty();
    }

    /**
     * Who lacks a few records comes before whoever may lack all: the others are cut to what the new leader holds. A replica that was
     * offline or lost counts again if it has records of a later leader than those have.
     */
    private Optional<Elected> anybody(IntPredicate active) {
        LogComparison known = logs.get();
        List<Integer> usable = usable(active, known);
        if (usable.size() > 1 && usable.stream().anyMatch(known.awaited()::contains)) {
            return Optional.empty();
        }
        List<Integer> candidates =
                usable.isEmpty() ? replicas.stream().filter(active::test).toList() : withAllKeys(usable, known);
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

    /** A log that must be rebuilt has nothing that counts and the store lacks. So no record is lost if another one leads (safety rule T16). */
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

    /** The last known leader is never passed over. */
    private List<Integer> withAllKeys(List<Integer> candidates, LogComparison known) {
        List<Integer> whole = known.withAllKeys(candidates, id -> !incomplete.contains(id));
        return candidates.contains(lastKnownLeader) && !whole.contains(lastKnownLeader) ? candidates : whole;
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
