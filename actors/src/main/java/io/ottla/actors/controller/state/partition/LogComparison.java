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
 * @param logs the log of each replica that has reported one
 * @param offline the replicas that have reported that they cannot use their log
 * @param awaited the replicas that an election waits for, because they have not reported or cannot lead yet
 * @param complete the crashed members of the ELR that have reported a log which no other disproves
 * @param departed the replicas that have left the ISR, the last to leave first
 * @param uncleanEpoch the leader epoch of the last unclean election; 0 without one
 */
record LogComparison(
        Map<Integer, LogHistory> logs,
        Set<Integer> offline,
        Set<Integer> awaited,
        List<Integer> complete,
        List<Integer> departed,
        int uncleanEpoch) {
    /** A comparison without reports, which waits for no replica. */
    static final LogComparison NONE = new LogComparison(Map.of(), Set.of(), Set.of(), List.of(), List.of(), 0);

    /** A copy of this comparison that waits for no replica. */
    LogComparison atOnce() {
        return new LogComparison(logs, offline, Set.of(), complete, departed, uncleanEpoch);
    }

    /**
     * The candidate with the most complete log that contains the first choice's log, so that no record of the first choice is lost. If
     * several such logs diverge, the highest leader epoch does not decide. A replica may end in a later epoch with records that were never
     * committed.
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
     * Returns the first choice, unless a candidate has committed different records in a later leader epoch. Then that candidate is
     * returned. The first choice has only an old copy of the last leader's log, as on a disk that was replaced and is mounted again.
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

    /**
     * Among logs that end like the chosen one, picks the one with the highest log start offset. Another would bring deleted records back.
     */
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
     * Whether {@code log} has missed a deletion of records in {@code other}, and is longer only by records that were never committed. The
     * evidence is a replica that ends where {@code other} ends, and that clean elections have taken to a later leader epoch than the last
     * one of {@code log}.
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
     * Whether {@code log} is empty after a deletion, and so counts as containing the records of {@code other} below its own end. That is
     * safe because only committed records are deleted. It does not hold if {@code log} is from before an unclean election and {@code other}
     * has records from after it.
     */
    private boolean hasDeletedAllOf(LogHistory log, LogHistory other) {
        return log.isEmpty()
                && (uncleanEpoch == 0 || log.newestEpoch() >= uncleanEpoch || other.lastEpoch() < uncleanEpoch);
    }

    /**
     * Leaves out each unfinished copy of a compacted log whose first gap lies below the end of a whole, {@code trusted} log. Such a copy
     * may be longer than the whole log, and yet lack most of its keys.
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

    /** Whether replica {@code id} has a record of a later leader epoch than each of the others. False unless all of them have reported. */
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
     * Orders replicas by how likely they have all committed records. A log that contradicts the records below any replica's high watermark
     * comes last. Otherwise the last replica to leave the ISR comes first, because it had all committed records when it left. Leader epochs
     * and log ends decide only where that order is unknown.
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
