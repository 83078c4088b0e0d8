package io.ottla.actors.controller.state.balance;

import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which replicas move, and when: for healing, decommissions and balance (safety rules R6, R13, B1 to B7). Each round plans anew
 * from the metadata and from reports that are no older than that metadata. So a round never depends on the plan of an earlier one. Used by
 * one thread at a time.
 */
public final class Balancer {
    /** After this time without a report, healing stops waiting for a broker's replica sizes. A broker that is only busy reports sooner. */
    private static final long REPORT_OVERDUE_MS = 20_000;

    private final BalanceMemory memory = new BalanceMemory();
    private final AbsenceBook absences = new AbsenceBook();
    private MetadataImage observed = MetadataImage.EMPTY;

    /** Whether the last round found partitions to heal. If so, a change of placement needs a new round, or the status would be stale. */
    private boolean wasHealing;

    /** Notes changes of brokers and new orders. Call it for every change of the metadata; it visits only the brokers. */
    public void follow(MetadataImage image, long nowMs) {
        memory.follow(image, nowMs);
    }

    /**
     * Updates the brokers' absences; call it about once a second. Returns whether healing needs a round now.
     *
     * @param answering the brokers whose processes answer, fenced or not
     * @param healAfterMs how long a broker must be gone before its replicas are replaced; 0 for never
     */
    public boolean observe(
            MetadataImage image, Set<Integer> answering, KnownVotes votes, long healAfterMs, long nowMs) {
        absences.observe(image, answering, nowMs);
        Absences now = absences.conclusions(healAfterMs);
        boolean changed = !now.equals(memory.absences) || !votes.equals(memory.votes);
        boolean placed = !image.hasPlacementOf(observed);
        memory.absences = now;
        memory.votes = votes;
        observed = image;
        return changed || (placed && (wasHealing || HealingGoal.hasWork(image, now)));
    }

    /** Records the moves of a round that the metadata writer has begun, and starts their cooldowns. */
    public void began(List<Move> moves, long nowMs) {
        moves.forEach(move -> memory.began(move, nowMs));
    }

    /**
     * Runs one round: plans, and picks the moves that begin now.
     *
     * @param image the metadata when the reports were asked for
     * @param reports the brokers' reports. One from an earlier process, or measured before the broker had this image, is ignored
     *     (safety rule B2)
     */
    public Round round(MetadataImage image, Collection<LoadReport> reports, BalanceSettings settings, long nowMs) {
        Map<Integer, LoadReport> current = new HashMap<>();
        for (LoadReport report : reports) {
            BrokerImage broker = image.brokers().get(report.brokerId());
            if (broker != null
                    && broker.incarnation().equals(report.incarnation())
                    && report.sequenceNr() >= image.sequenceNr()) {
                current.put(report.brokerId(), report);
            }
        }
        Set<Integer> overdue = overdue(image, current.keySet(), nowMs);
        RoundDraft draft = new RoundDraft(new ClusterModel(image, current, overdue, settings), memory, nowMs);
        wasHealing = draft.isHealing();
        return draft.decide();
    }

    private Set<Integer> overdue(MetadataImage image, Set<Integer> reported, long nowMs) {
        Set<Integer> silent = image.brokers().keySet().stream()
                .filter(id -> image.liveBroker(id).isPresent() && !reported.contains(id))
                .collect(Collectors.toCollection(HashSet::new));
        memory.silentSinceMs.keySet().retainAll(silent);
        silent.removeIf(id -> nowMs - memory.silentSinceMs.computeIfAbsent(id, _ -> nowMs) < REPORT_OVERDUE_MS);
        return silent;
    }
}
