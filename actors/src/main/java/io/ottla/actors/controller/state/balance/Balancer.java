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
 * Decides which replicas move, and when: for healing, decommissions and balance (safety rules R6, R13, B1 to B7). Each round plans anew from the metadata and from reports that are no
 * older than it, so a round never depends on the plan of an earlier one. One thread at a time.
 */
public final class Balancer {
    /** A broker that is only busy reports again sooner. */
    private static final long REPORT_OVERDUE_MS = 20_000;

    private final BalanceMemory memory = new BalanceMemory();
    private final AbsenceBook absences = new AbsenceBook();
    private MetadataImage observed = MetadataImage.EMPTY;

    /** Whether the last status may tell of a repair, and so must not stay when that has ended. */
    private boolean hadPatients;

    /** Takes note of every change of the metadata. It costs no more than a look at the brokers. */
    public void follow(MetadataImage image, long nowMs) {
        memory.follow(image, nowMs);
    }

    /**
     * Looks at the brokers, about once a second. Returns whether a round is due for a repair.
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
        return changed || (placed && (hadPatients || HealingGoal.hasWork(image, now)));
    }

    /** The writer has begun these moves of a round's orders. */
    public void began(List<Move> moves, long nowMs) {
        moves.forEach(move -> memory.began(move, nowMs));
    }

    /**
     * Plans, and picks what begins now.
     *
     * @param image the metadata when the reports were asked for
     * @param reports those of an earlier process, or measured before the broker had this image, are ignored (safety rule B2)
     * @param older the brokers whose version sends no reports
     */
    public Round round(
            MetadataImage image,
            Collection<LoadReport> reports,
            Set<Integer> older,
            BalanceSettings settings,
            long nowMs) {
        Map<Integer, LoadReport> current = new HashMap<>();
        for (LoadReport report : reports) {
            BrokerImage broker = image.brokers().get(report.brokerId());
            if (broker != null
                    && broker.incarnation().equals(report.incarnation())
                    && report.sequenceNr() >= image.sequenceNr()) {
                current.put(report.brokerId(), report);
            }
        }
        ClusterModel.Silences silences = new ClusterModel.Silences(older, overdue(image, current.keySet(), nowMs));
        RoundDraft draft = new RoundDraft(new ClusterModel(image, current, silences, settings), memory, nowMs);
        hadPatients = draft.hasPatients();
        return draft.decide();
    }

    private Set<Integer> overdue(MetadataImage image, Set<Integer> reported, long nowMs) {
        Set<Integer> silent = image.brokers().keySet().stream()
                .filter(id -> image.liveBroker(id).isPresent() && !reported.contains(id))
                .collect(Collectors.toCollection(HashSet::new));
        memory.silentSinceMs.keySet().retainAll(silent);
        silent.removeIf(id -> nowMs - memory.silentSinceMs.computeIfAbsent(id, unused -> nowMs) < REPORT_OVERDUE_MS);
        return silent;
    }
}
