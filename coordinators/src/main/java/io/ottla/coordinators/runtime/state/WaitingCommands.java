package io.ottla.coordinators.runtime.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that cannot be decided before a write is committed, in the order they came. */
final class WaitingCommands {
    private static final int MAX_WAITING = 10_000;

    private final Deque<Waiting> commands = new ArrayDeque<>();
    private long nextLateMs = Long.MAX_VALUE;

    private record Waiting(CoordinatorCommand command, long patientUntilMs) {}

    boolean isEmpty() {
        return commands.isEmpty();
    }

    /**
     * Adds a command unless there are too many.
     *
     * @param patientUntilMs until when it may wait if somebody waits for its answer, steady clock
     */
    boolean add(CoordinatorCommand command, long patientUntilMs) {
        if (commands.size() >= MAX_WAITING) {
            return false;
        }
        long until = command.isAwaited() ? patientUntilMs : Long.MAX_VALUE;
        commands.add(new Waiting(command, until));
        nextLateMs = Math.min(nextLateMs, until);
        return true;
    }

    /** The one that came first; null when none waits. */
    @Nullable
    CoordinatorCommand first() {
        Waiting first = commands.peek();
        return first == null ? null : first.command();
    }

    void removeFirst() {
        commands.remove();
    }

    /** When a command has waited too long, steady clock; now and then too early. */
    long nextLateMs() {
        return nextLateMs;
    }

    /** Takes out those that have waited too long. */
    List<CoordinatorCommand> takeLate(long nowMs) {
        List<CoordinatorCommand> late = new ArrayList<>();
        nextLateMs = Long.MAX_VALUE;
        for (Iterator<Waiting> each = commands.iterator(); each.hasNext(); ) {
            Waiting waiting = each.next();
            if (waiting.patientUntilMs() <= nowMs) {
                each.remove();
                late.add(waiting.command());
            } else {
                nextLateMs = Math.min(nextLateMs, waiting.patientUntilMs());
            }
        }
        return late;
    }

    List<CoordinatorCommand> takeAll() {
        List<CoordinatorCommand> all = commands.stream().map(Waiting::command).toList();
        commands.clear();
        return all;
    }
}
