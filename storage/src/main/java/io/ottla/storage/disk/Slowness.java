package io.ottla.storage.disk;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds a disk whose calls return, but keep taking too long to serve clients (safety rule M11). The time with a slow call counts
 * against the disk, and the time without one for it. Pure; one thread.
 */
public final class Slowness {
    /** A call is slow after this part of a stall's time: about a second by default. */
    private static final int SLOW_CALLS_IN_A_STALL = 8;

    private long debtMs;
    private DiskWatch.@Nullable Waiting example;

    /** Takes what a {@link DiskWatch} has seen. While the disk counts as slow, returns one of its slow calls. */
    public Optional<DiskWatch.Waiting> look(Optional<DiskWatch.Waiting> longest, long elapsedMs, long stallMs) {
        long waitedMs = longest.map(DiskWatch.Waiting::waitedMs).orElse(0L);
        long limitMs = 2 * stallMs;
        if (waitedMs >= stallMs && example == null) {
            // A hang is a stall by itself, and ends when its call returns.
            debtMs = 0;
        } else if (waitedMs >= stallMs / SLOW_CALLS_IN_A_STALL) {
            debtMs = Math.min(limitMs, debtMs + elapsedMs);
            example = debtMs == limitMs ? longest.orElse(example) : example;
        } else if (waitedMs == 0) {
            // A call that has outlasted a look may yet turn out slow.
            debtMs = Math.max(0, debtMs - elapsedMs);
            example = debtMs == 0 ? null : example;
        }
        return Optional.ofNullable(example);
    }
}
