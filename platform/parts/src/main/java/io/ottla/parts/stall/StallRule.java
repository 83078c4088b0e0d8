package io.ottla.parts.stall;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one piece of work is stalled: it has had work and made no progress for the limit.
 *
 * <p>Only progress, or the knowledge that there is no work, ends a stall and its problem. A restart or a successful retry of an
 * earlier step is neither, so the rule must outlive whatever it watches. Times are wall times in ms. Thread-safe.
 */
public final class StallRule {
    /** The default of every setting for the limit. */
    public static final long DEFAULT_LIMIT_MS = 60_000;

    private static final long NO_WORK = Long.MAX_VALUE;

    private long sinceMs = NO_WORK;
    private @Nullable String problem;

    /** There is work, or it is unknown whether there is any. */
    public synchronized void waiting(long nowMs) {
        sinceMs = Math.min(sinceMs, nowMs);
    }

    /** The work has met a problem. It stays until the work makes progress or is known to be done. */
    public synchronized void failed(String reason, long nowMs) {
        waiting(nowMs);
        problem = reason;
    }

    /** Some of the work is done. Whatever remains has waited from now on. */
    public synchronized void progressed(long nowMs) {
        sinceMs = sinceMs == NO_WORK ? NO_WORK : nowMs;
        problem = null;
    }

    /** There is known to be no work, or an operator has paused it. */
    public synchronized void idle() {
        sinceMs = NO_WORK;
        problem = null;
    }

    /** The problem that the work has met since its last progress. */
    public synchronized Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /**
     * The stall, if there is one.
     *
     * @param waitsFor the reason if no problem is known
     */
    public synchronized Optional<Stall> stall(long nowMs, long limitMs, String waitsFor) {
        return sinceMs != NO_WORK && nowMs - sinceMs >= limitMs
                ? Optional.of(new Stall(sinceMs, problem == null ? waitsFor : problem))
                : Optional.empty();
    }
}
