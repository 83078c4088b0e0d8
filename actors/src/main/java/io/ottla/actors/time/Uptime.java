package io.ottla.actors.time;

import java.util.concurrent.TimeUnit;

/** The clock for periods, which no change of the time of day makes longer or shorter. */
public final class Uptime {
    private static final long BEGAN = System.nanoTime();

    private Uptime() {}

    /** Milliseconds since this process began to count them; never falls. */
    public static long ms() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - BEGAN);
    }
}
