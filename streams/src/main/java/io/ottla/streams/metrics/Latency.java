package io.ottla.streams.metrics;

import org.apache.kafka.common.metrics.Sensor;

/** Times calls in nanoseconds. It reads no clock below the recording level of its sensor. */
public final class Latency {
    private final Sensor sensor;
    private final boolean enabled;

    Latency(Sensor sensor) {
        this.sensor = sensor;
        enabled = sensor.shouldRecord();
    }

    /** Returns what {@link #stop} needs. */
    public long start() {
        return enabled ? System.nanoTime() : 0;
    }

    /** Records the time since {@link #start}. */
    public void stop(long start) {
        if (enabled) {
            sensor.record((double) (System.nanoTime() - start));
        }
    }
}
