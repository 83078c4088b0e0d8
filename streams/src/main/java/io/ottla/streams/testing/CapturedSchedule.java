package io.ottla.streams.testing;

import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.jspecify.annotations.Nullable;

/** A punctuation that a processor has scheduled on a mock context. */
public abstract class CapturedSchedule {
    private final @Nullable Instant start;
    private final Duration interval;
    private final PunctuationType type;
    private final Punctuator action;
    private boolean cancelled;

    protected CapturedSchedule(@Nullable Instant start, Duration interval, PunctuationType type, Punctuator action) {
        this.start = start;
        this.interval = interval;
        this.type = type;
        this.action = action;
    }

    /** The time to which the interval is anchored, or null. */
    public @Nullable Instant getStartTime() {
        return start;
    }

    /** The time between two punctuations. */
    public Duration getInterval() {
        return interval;
    }

    /** The clock that the schedule follows. */
    public PunctuationType getType() {
        return type;
    }

    /** The action, which only the test calls. */
    public Punctuator getPunctuator() {
        return action;
    }

    /** Marks the schedule as cancelled. */
    public void cancel() {
        cancelled = true;
    }

    /** Whether the schedule has been cancelled. */
    public boolean cancelled() {
        return cancelled;
    }
}
