package org.apache.kafka.streams.kstream;

import java.time.Instant;

/** An interval of event time. */
public abstract class Window {
    protected final long startMs;
    protected final long endMs;

    public Window(long startMs, long endMs) {
        if (startMs < 0 || endMs < startMs) {
            throw new IllegalArgumentException(
                    "A window needs 0 <= start <= end, but has " + startMs + " and " + endMs);
        }
        this.startMs = startMs;
        this.endMs = endMs;
    }

    public long start() {
        return startMs;
    }

    public long end() {
        return endMs;
    }

    public Instant startTime() {
        return Instant.ofEpochMilli(startMs);
    }

    public Instant endTime() {
        return Instant.ofEpochMilli(endMs);
    }

    public abstract boolean overlap(Window other);

    @Override
    public boolean equals(Object other) {
        return other instanceof Window that
                && getClass() == that.getClass()
                && startMs == that.startMs
                && endMs == that.endMs;
    }

    @Override
    public int hashCode() {
        return fold(startMs, endMs);
    }

    /** The hash of two numbers that Kafka's windows have. Partitioners use it, so it must be the same in every process. */
    static int fold(long high, long low) {
        long both = (high << Integer.SIZE) | low;
        return (int) (both % 0xFFFF_FFFFL);
    }

    @Override
    public String toString() {
        return "Window{startMs=" + startMs + ", endMs=" + endMs + "}";
    }
}
