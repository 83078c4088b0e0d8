package io.ottla.streams.store;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts time arguments of stores to milliseconds. */
public final class StoreTimes {
    private StoreTimes() {}

    /** Throws IllegalArgumentException for null and for a time that does not fit. */
    public static long millis(@Nullable Instant time) {
        if (time == null) {
            throw new IllegalArgumentException("A time bound cannot be null");
        }
        try {
            return time.toEpochMilli();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(time + " does not fit into milliseconds", e);
        }
    }

    /** Throws IllegalArgumentException with the name for null, and for a duration that is negative or does not fit. */
    public static long millis(@Nullable Duration duration, String name) {
        if (duration == null || duration.isNegative()) {
            throw new IllegalArgumentException(name + " cannot be " + (duration == null ? "null" : "negative"));
        }
        try {
            return duration.toMillis();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(name + " does not fit into milliseconds", e);
        }
    }
}
