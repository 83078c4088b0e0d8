package io.ottla.storage.disk;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a disk whose calls return, but keep taking too long to serve clients (safety rule M11). Time with a slow call adds to a debt, and
 * time without one reduces it. The disk is slow from when the debt reaches its limit until it is 0. Pure; one thread.
 */
public final class Slowness {
    /** A call is slow after the stall timeout divided by this: about a second by default. */
    private static final int SLOW_CALLS_IN_A_STALL = 8;

    private long debtMs;
    private DiskWatch.@Nullable Waiting example;

    /** Processes the result of {@link DiskWatch#look}. While the disk counts as slow, returns one of its slow calls. */
    public Optional<DiskWatch.Waiting> look(Optional<DiskWatch.Waiting> longest, long elapsedMs, long stallMs) {
        long waitedMs = longest.map(DiskWatch.Waiting::waitedMs).orElse(0L);
        long limitMs = 2 * stallMs;
        if (waitedMs >= stallMs && example == null) {
            // A hung call is reported as a stall, which ends when the call returns, so it leaves no debt.
            debtMs = 0;
        } else if (waitedMs >= stallMs / SLOW_CALLS_IN_A_STALL) {
            debtMs = Math.min(limitMs, debtMs + elapsedMs);
            example = debtMs == limitMs ? longest.orElse(example) : example;
        } else if (waitedMs == 0) {
            // The debt falls only while no call waits, because a call that has outlasted a look may yet be slow.
            debtMs = Math.max(0, debtMs - elapsedMs);
            example = debtMs == 0 ? null : example;
        }
        return Optional.ofNullable(example);
    }
}
