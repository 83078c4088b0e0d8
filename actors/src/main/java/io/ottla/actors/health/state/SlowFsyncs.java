package io.ottla.actors.health.state;

import java.time.Duration;

/** Decides whether a log directory's fsyncs deserve a warning. It looks about once a second. Pure; one thread at a time. */
public final class SlowFsyncs {
    /** A sound network volume takes 2 to 20 ms. */
    public static final Duration SLOW = Duration.ofMillis(50);

    /** A shorter burst raises no warning. */
    static final int LOOKS = 10;

    private static final long NEVER = -1;

    private long lastCount = NEVER;
    private int slowLooks;

    /** Whether it has never looked. */
    public boolean isUnmeasured() {
        return lastCount == NEVER;
    }

    /** Whether the disk must be probed, after so many fsyncs in all: at the start, and while it seems slow and is idle. */
    public boolean needsProbe(long count) {
        return isUnmeasured() || (slowLooks > 0 && count == lastCount);
    }

    /** Takes the typical time of the last fsyncs, and how many there were in all. Returns whether to warn. */
    public boolean look(Duration typical, long count) {
        lastCount = count;
        slowLooks = typical.compareTo(SLOW) < 0 ? 0 : Math.min(LOOKS, slowLooks + 1);
        return slowLooks == LOOKS;
    }
}
