package org.apache.kafka.streams.kstream;

import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.streams.kstream.internals.UnlimitedWindow;

/** One window without an end. */
public final class UnlimitedWindows extends Windows<UnlimitedWindow> {
    public final long startMs;

    private UnlimitedWindows(long startMs) {
        this.startMs = startMs;
    }

    public static UnlimitedWindows of() {
        return new UnlimitedWindows(0);
    }

    public UnlimitedWindows startOn(Instant start) {
        return new UnlimitedWindows(Durations.nonNegative(Duration.between(Instant.EPOCH, start), "start"));
    }

    @Override
    public Map<Long, UnlimitedWindow> windowsFor(long timestamp) {
        return timestamp < startMs ? Map.of() : Map.of(startMs, new UnlimitedWindow(startMs));
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long gracePeriodMs() {
        return 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UnlimitedWindows that && startMs == that.startMs;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(startMs);
    }
}
