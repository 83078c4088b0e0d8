package io.ottla.coordinators.runtime;

import io.ottla.actors.time.ClusterClock;
import io.ottla.coordinators.runtime.state.Moment;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Reads the wall clock and a monotonic clock. */
final class Moments {
    private final ClusterClock wall;
    private final LongSupplier nanos;

    /** The wall clock given, and a steady clock in nanoseconds such as {@link System#nanoTime}. */
    Moments(ClusterClock wall, LongSupplier nanos) {
        this.wall = wall;
        this.nanos = nanos;
    }

    Moment now() {
        return new Moment(wall.forStamps().millis(), TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong()), wall.millis());
    }
}
