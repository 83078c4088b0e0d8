package io.ottla.actors.controller.state.partition;

import io.ottla.actors.controller.LogHistory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Compares the logs of a partition for which no replica is known to be complete (safety rule M13).
 *
 * @param logs of the replicas that have reported a log
 * @param offline the replicas that have reported that they cannot use their log
 * @param awaited the replicas that an election waits for, because they have not reported or cannot lead yet
 * @param departed the replicas that have left the ISR, the last to leave first
 * @param uncleanEpoch the leader epoch of the last unclean election; 0 without one
 */
record LogComparison(
        Map<Integer, LogHistory> logs,
        Set<Integer> offline,
        Set<Integer> awaited,
        List<Integer> departed,
        int uncleanEpoch) {
    /** Nothing is known, and nobody is awaited. */
    static final LogComparison NONE = new LogComparison(Map.of(), Set.of(), Set.of(), List.of(), 0);

    /** The same knowledge, for an election that does not wait. */
    LogComparison atOnce() {
        return new LogComparison(logs, offline, Set.of(), departed, uncleanEpoch);
    }

    /**
     * The most complete log of the candidates that contains the first choice's. So no record of the first choice is lost. Among several
     * that differ, the highest epoch does not decide: a replica may end in a later epoch with records that were never committed.
     */
    int mostComplete(int firstChoice, List<Integer> candidates) {
        if (!logs.containsKey(firstChoice)) {
            return firstChoice;
        }
        List<Integer> reported = candidates.stream().filter(logs::containsKey).toList();
        return reported.stream()
                .filter(id -> continues(log(id), log(firstChoice)))
                .min(likeliestFirst())
                .map(longer -> mostComplete(longer, candidates))
                .orElseGet(() -> withLatestDeletion(firstChoice, reported));
    }

    /**
     * The first choice, unless a log has committed other records in a later epoch. Then the first choice is an old copy of the last
     * leader's log, such as that of a disk which was replaced and is mounted again.
     */
    int unlessDisproved(int firstChoice, List<Integer> candidates) {
        return candidates.stream()
                .filter(id ->
                        logs.containsKey(firstChoice) && logs.containsKey(id) && disproves(log(id), log(firstChoice)))
                .min(likeliestFirst())
                .orElse(firstChoice);
    }

    private boolean disproves(LogHistory witness, LogHistory log) {
        return log.contradicts(witness)
                && log.newestEpoch() < witness.committedEpoch()
                && uncleanEpoch <= witness.committedEpoch();
    }

    /** Among equal logs, the one with the highest start leads. Another would bring deleted records back. */
    private int withLatestDeletion(int choice, List<Integer> reported) {
        LogHistory chosen = log(choice);
        return reported.stream()
                .filter(id -> log(id).startOffset() > chosen.startOffset() && endsLike(log(id), chosen))
                .max(Comparator.comparingLong(id -> log(id).startOffset()))
                .orElse(choice);
    }

    private boolean endsLike(LogHistory log, LogHistory other) {
        return log.endOffset() == other.endOffset()
                && (log.lastEpoch() == other.lastEpoch() || hasDeletedAllOf(log, other));
    }

    private boolean continues(LogHistory log, LogHistory other) {
        return !isDeposed(log, other)
                && (log.continues(other) || (log.endOffset() > other.endOffset() && hasDeletedAllOf(log, other)));
    }

    /**
     * Whether the log has missed a deletion of the other, and is longer only by records that were never committed. That shows in a
     * replica that clean elections have led to a later epoch before the other's end.
     */
    private boolean isDeposed(LogHistory log, LogHistory other) {
        boolean missedDeletion = other.isEmpty() ? other.endOffset() > 0 : log.startOffset() < other.startOffset();
        return missedDeletion
                && log.highWatermark() <= other.endOffset()
                && uncleanEpoch <= log.lastEpoch()
                && logs.values().stream()
                        .anyMatch(witness ->
                                witness.endOffset() == other.endOffset() && log.lastEpoch() < witness.newestEpoch());
    }

    /**
     * Only committed records are deleted, so an emptied log stands for all below its end. That fails if it is from before an unclean
     * election, and the other log has records from after it.
     */
    private boolean hasDeletedAllOf(LogHistory log, LogHistory other) {
        return log.isEmpty()
                && (uncleanEpoch == 0 || log.newestEpoch() >= uncleanEpoch || other.lastEpoch() < uncleanEpoch);
    }

    /**
     * The candidates without the unfinished copies of a compacted log whose gaps begin within a whole, {@code trusted} one. Such a copy may
     * be longer than that log, and yet lack most of its keys.
     */
    List<Integer> withAllKeys(List<Integer> candidates, IntPredicate trusted) {
        long wholeTo = candidates.stream()
                .filter(id -> trusted.test(id) && logs.containsKey(id))
                .map(this::log)
                .filter(log -> log.lacksKeysFrom().isEmpty() && !log.isEmpty())
                .mapToLong(LogHistory::endOffset)
                .max()
                .orElse(0);
        return candidates.stream()
                .filter(id -> !logs.containsKey(id) || log(id).lacksKeysFrom().orElse(wholeTo) >= wholeTo)
                .toList();
    }

    /** Whether this replica and the others have reported, and it has a record of a later epoch than each of them. */
    boolean endsInLaterEpoch(int id, List<Integer> others) {
        return logs.containsKey(id)
                && others.stream()
                        .allMatch(other -> logs.containsKey(other) && log(other).lastEpoch() < log(id).lastEpoch());
    }

    /** The candidate most likely to hold all committed records; empty unless all have reported. */
    Optional<Integer> likeliest(List<Integer> candidates) {
        return logs.keySet().containsAll(candidates) ? candidates.stream().min(likeliestFirst()) : Optional.empty();
    }

    /**
     * A replica had all committed records when it left the ISR, so the last to leave comes first, unless a watermark disproves its log.
     * Epochs and lengths decide only where that order is not known.
     */
    private Comparator<Integer> likeliestFirst() {
        return Comparator.<Integer, Boolean>comparing(
                        id -> logs.values().stream().anyMatch(log(id)::contradicts))
                .thenComparingInt(id -> departed.contains(id) ? departed.indexOf(id) : departed.size())
                .thenComparingInt(id -> -log(id).lastEpoch())
                .thenComparingLong(id -> -log(id).endOffset());
    }

    private LogHistory log(int id) {
        return Objects.requireNonNull(logs.get(id));
    }
}
