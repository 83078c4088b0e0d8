package io.ottla.streams.topology;

import java.time.Duration;

/** Validates durations and converts them to milliseconds. */
public final class Durations {
    private Durations() {}

    /** The milliseconds of a duration that may be zero. The name is for the error message. */
    public static long nonNegative(Duration duration, String name) {
        return atLeast(0, duration, name);
    }

    /** The milliseconds of a duration. Throws IllegalArgumentException if it is null, too short or too long. */
    public static long atLeast(long minimum, Duration duration, String name) {
        if (duration == null
                || duration.compareTo(Duration.ofMillis(minimum)) < 0
                || duration.compareTo(Duration.ofMillis(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(
                    name + " must be between " + minimum + " ms and 2^63-1 ms, but is " + duration);
        }
        return duration.toMillis();
    }
}
