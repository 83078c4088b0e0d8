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

    public @Nullable Instant getStartTime() {
        return start;
    }

    public Duration getInterval() {
        return interval;
    }

    public PunctuationType getType() {
        return type;
    }

    public Punctuator getPunctuator() {
        return action;
    }

    public void cancel() {
        cancelled = true;
    }

    public boolean cancelled() {
        return cancelled;
    }
}
