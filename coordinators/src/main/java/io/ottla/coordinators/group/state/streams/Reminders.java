package io.ottla.coordinators.group.state.streams;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a member is told its tasks again. An answer can be lost without a change of the epoch, so tasks that the member does not
 * confirm are repeated. Not stored: members report their tasks again to a new coordinator.
 */
final class Reminders {
    private static final int EVERY_MS = 2_000;

    /** For the members that have not confirmed their tasks, when they are told again; steady clock. */
    private final Map<String, Long> dueMs = new HashMap<>();

    /** Whether the answer to this heartbeat must have the member's tasks. */
    boolean mustTell(StreamsHeartbeat ask, TaskAssignment before, TaskAssignment next, long nowMs) {
        boolean changed = !next.assigned().equals(before.assigned());
        boolean tells = changed
                || ask.joins()
                || ask.memberEpoch() != before.memberEpoch()
                || dueMs.getOrDefault(ask.memberId(), Long.MAX_VALUE) <= nowMs;
        if (ask.owned().equals(Optional.of(next.assigned()))) {
            dueMs.remove(ask.memberId());
        } else if (tells) {
            dueMs.put(ask.memberId(), nowMs + EVERY_MS);
        } else if (ask.owned().isPresent()) {
            dueMs.putIfAbsent(ask.memberId(), nowMs + EVERY_MS);
        }
        return tells;
    }

    void forget(String memberId) {
        dueMs.remove(memberId);
    }
}
