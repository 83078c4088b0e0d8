package io.ottla.streams.metrics;

import org.apache.kafka.common.metrics.Sensor;

/** The age of records at a node. Minimum and maximum are exact; under load the average comes from a sample. */
public final class EndToEnd {
    private static final int SAMPLES_PER_MS = 8;
    private final Sensor sensor;
    private long currentMs = -1;
    private int samples;
    private long minMs;
    private long maxMs;

    EndToEnd(MetricGroup node) {
        sensor = node.range("record-e2e-latency");
    }

    /** Notes a record of this timestamp that passes now. */
    public void record(long nowMs, long timestamp) {
        long ageMs = nowMs - timestamp;
        if (nowMs != currentMs) {
            currentMs = nowMs;
            samples = 0;
            minMs = ageMs;
            maxMs = ageMs;
        }
        if (samples < SAMPLES_PER_MS || ageMs < minMs || ageMs > maxMs) {
            samples++;
            minMs = Math.min(minMs, ageMs);
            maxMs = Math.max(maxMs, ageMs);
            sensor.record((double) ageMs);
        }
    }
}
