package io.ottla.actors.checking;

import io.ottla.actors.partition.PartitionHandle;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** What the rest of a node asks of its {@link LogChecker}, and what that has done. Thread-safe; no method waits. */
public final class LogChecks {
    final LongAdder checkedBytes = new LongAdder();
    final LongAdder found = new LongAdder();
    final LongAdder repaired = new LongAdder();

    /** One offset for each replica at most. */
    private final Map<PartitionHandle, Long> suspects = new HashMap<>();

    private @Nullable RequestedCheck requested;

    /** Counts since the node's start: the bytes that checks have read, the holes that they found, and those that were filled. */
    public record Figures(long checkedBytes, long holesFound, long holesRepaired) {}

    public Figures figures() {
        return new Figures(checkedBytes.sum(), found.sum(), repaired.sum());
    }

    /** A read at this offset failed, or a follower could not use it. The segment is checked within a second. */
    public synchronized void suspect(PartitionHandle replica, long offset) {
        suspects.put(replica, offset);
    }

    synchronized Map<PartitionHandle, Long> takeSuspects() {
        Map<PartitionHandle, Long> taken = Map.copyOf(suspects);
        suspects.clear();
        return taken;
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
