package io.ottla.actors.checking;

import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** What the rest of a node asks of its {@link LogChecker}, and what that has done. Thread-safe; no method waits. */
public final class LogChecks {
    final LongAdder checkedBytes = new LongAdder();
    final LongAdder found = new LongAdder();
    final LongAdder repaired = new LongAdder();

    private @Nullable RequestedCheck requested;

    /** Counts since the node's start: the bytes that checks have read, the holes that they found, and those that were filled. */
    public record Figures(long checkedBytes, long holesFound, long holesRepaired) {}

    public Figures figures() {
        return new Figures(checkedBytes.sum(), found.sum(), repaired.sum());
    }

    /** Has this check run within a second. One that is under way ends. */
    public synchronized void begin(RequestedCheck check) {
        if (requested != null) {
            requested.fail("a newer check has replaced it");
        }
        requested = check;
    }

    /** The newest check that was begun. */
    public synchronized Optional<RequestedCheck> requested() {
        return Optional.ofNullable(requested);
    }
}
