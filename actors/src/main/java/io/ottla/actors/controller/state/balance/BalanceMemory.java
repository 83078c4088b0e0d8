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

    /** The directories that are being relieved: they have passed the upper mark, and are not yet back at the lower mark. */
    final Set<DirectoryName> relieved = new HashSet<>();

    /** The moves that this controller began and that may still run, by target replica. The metadata lacks their goals and reasons. */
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

    /** Ends the cooldown of a cancelled move, because its replica has not moved. */
    void cancelled(Move move) {
        movedAtMs.remove(move.source());
        movedAtMs.remove(move.target());
    }
}
