package io.ottla.streams.simulation;

import org.apache.kafka.common.utils.Time;

/** The time of a simulation. It moves only when the simulation or a sleeping thread moves it. */
final class SimulatedClock implements Time {
    private long nowMs = 1_000_000;

    @Override
    public long milliseconds() {
        return nowMs;
    }

    @Override
    public long nanoseconds() {
        return nowMs * 1_000_000;
    }

    @Override
    public void sleep(long ms) {
        nowMs += ms;
    }
}
