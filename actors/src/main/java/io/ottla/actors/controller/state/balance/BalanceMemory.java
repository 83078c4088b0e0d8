package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.MetadataImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** What the balancer knows beyond the metadata. A new controller begins with none of it. */
final class BalanceMemory {
    final Settling settling = new Settling();

    /** The directories that passed the upper mark and have not reached the lower one. */
    final Set<DirectoryName> relieved = new HashSet<>();

    /** The moves that this controller began and that may still run, by their targets. They keep the reasons. */
    final Map<ReplicaKey, Move> begun = new HashMap<>();

    /** When a partition last moved from or to a broker. Entries end with the cooldown. */
    final Map<ReplicaKey, Long> movedAtMs = new HashMap<>();

    Absences absences = Absences.NONE;
    KnownVotes votes = KnownVotes.NONE;

    /** Since when each broker has sent no report. */
    final Map<Integer, Long> silentSinceMs = new HashMap<>();

    private OptionalLong orderedAt = OptionalLong.empty();

    /** A new broker, or an operator's order, is a new cause for moves, so the cooldowns end. */
    void follow(MetadataImage image, long nowMs) {
        boolean newCause = settling.follow(image, nowMs);
        long order = BalanceRun.of(image).orderedAt();
        if (orderedAt.orElse(order) != order) {
            settling.excuseAll();
            newCause = true;
        }
        orderedAt = OptionalLong.of(order);
        if (newCause) {
            movedAtMs.clear();
        }
    }

    void began(Move move, long nowMs) {
        if (move.kind() != Move.Kind.LEADER) {
            begun.put(move.target(), move);
            cool(move, nowMs);
        }
    }

    void cool(Move move, long nowMs) {
        movedAtMs.put(move.source(), nowMs);
        movedAtMs.put(move.target(), nowMs);
    }

    /** The replica has not moved, so nothing keeps it from the next move. */
    void cancelled(Move move) {
        movedAtMs.remove(move.source());
        movedAtMs.remove(move.target());
    }
}
