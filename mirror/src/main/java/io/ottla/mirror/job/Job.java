package io.ottla.mirror.job;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Blocking work that a {@link JobActor} repeats. After a failure it is closed and replaced. */
public abstract class Job implements AutoCloseable {
    private final Map<String, Long> lastRuns = new HashMap<>();

    protected abstract void step();

    /** Whether the failure of an earlier job is over, now that a step has succeeded. */
    protected boolean hasRecovered() {
        return true;
    }

    /** Whether the interval has passed since this method last returned true for the name. */
    protected final boolean hasElapsed(String name, Duration interval) {
        long now = System.nanoTime();
        Long last = lastRuns.get(name);
        if (last != null && now - last < interval.toNanos()) {
            return false;
        }
        lastRuns.put(name, now);
        return true;
    }

    @Override
    public abstract void close();
}
