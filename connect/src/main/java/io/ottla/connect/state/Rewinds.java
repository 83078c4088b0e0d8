package io.ottla.connect.state;

import java.util.HashMap;
import java.util.Map;

/**
 * Notices a sink that asks for the same records again and again, as an S3 sink does during an outage. Its {@code put} returns each time.
 * Not thread-safe.
 *
 * @param <P> a partition
 */
public final class Rewinds<P> {
    private final Map<P, Long> targets = new HashMap<>();
    private final Map<P, Long> repeatedMs = new HashMap<>();

    /** The plugin has asked to go on at this offset. It had the records below {@code delivered}. */
    public void seek(P partition, long offset, long delivered, long nowMs) {
        Long before = targets.put(partition, offset);
        if (before != null && offset <= before && offset < delivered) {
            repeatedMs.put(partition, nowMs);
        }
    }

    /** The partition's committed offset has moved, or the task has given it up. */
    public void forget(P partition) {
        targets.remove(partition);
        repeatedMs.remove(partition);
    }

    /** Whether a rewind since then has gone as far back as the one before it. */
    public boolean repeatedSince(long timeMs) {
        return repeatedMs.values().stream().anyMatch(atMs -> atMs >= timeMs);
    }
}
