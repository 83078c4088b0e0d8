package io.ottla.streams.runtime;

import org.apache.kafka.common.utils.Time;

/** Tells when a recurring job is due. A clock that jumps back makes it due, so it is never postponed. */
public final class Interval {
    private final Time time;
    private final long periodMs;
    private long lastMs;

    /** The first period begins now. */
    public Interval(Time time, long periodMs) {
        this.time = time;
        this.periodMs = periodMs;
        lastMs = time.milliseconds();
    }

    /** Returns true once for each period, which then begins anew. */
    public boolean due() {
        long now = time.milliseconds();
        if (now >= lastMs && now - lastMs < periodMs) {
            return false;
        }
        lastMs = now;
        return true;
    }
}
