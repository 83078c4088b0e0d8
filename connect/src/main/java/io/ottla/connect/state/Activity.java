package io.ottla.connect.state;

import org.jspecify.annotations.Nullable;

/**
 * The signs of life of a unit. Both counters also grow while it is known that there is nothing to do.
 *
 * @param atMs the wall time of this report
 * @param steps grows when records flow
 * @param obstacle what keeps records from flowing, if that is known
 * @param waitsFor what the unit waits for otherwise
 * @param commitSteps grows when committed offsets move
 * @param commitIntervalMs the time between commits; -1 if the unit makes none
 */
public record Activity(
        long atMs,
        long steps,
        @Nullable String obstacle,
        String waitsFor,
        long commitSteps,
        @Nullable String commitProblem,
        long commitIntervalMs) {
    /** A plugin call that has taken this long counts as an obstacle. */
    public static final long LONG_CALL_MS = 2_000;

    /** The obstacle of a plugin call that does not return. */
    public static String blockedIn(String method) {
        return "the plugin has not returned from " + method;
    }
}
