package io.ottla.connect.task;

import io.ottla.connect.state.Culprit;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.RepeatedFailures;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a task keeps from one run to the next: its measurements, and how it has failed. Thread-safe. */
public final class TaskMemory {
    private final TaskMeter meter = new TaskMeter();
    private final RepeatedFailures failures;
    private final int attempts;
    private final Listener listener;
    private FailedRuns runs;
    private @Nullable Culprit culprit;
    private volatile boolean sent;
    private long firstSentMs;
    private volatile boolean wrote;
    private long refusedLetterBytes = Long.MAX_VALUE;

    /**
     * How a run has failed.
     *
     * @param record names the record, if it failed on one
     * @param verdict why it must not restart
     */
    public record Failure(Optional<String> record, Optional<String> verdict) {}

    /** Keeps the failed runs of a source for the next worker process. */
    public interface Listener {
        /** Called when a run has written its first record, and when it has failed. */
        void changed(FailedRuns runs, boolean writing);
    }

    /** The memory of a task that may fail this often in one way; 0 means without end. */
    public TaskMemory(int attempts) {
        this(attempts, FailedRuns.NONE, (runs, writing) -> {});
    }

    /** The same for a task whose runs in earlier processes have failed. */
    public TaskMemory(int attempts, FailedRuns earlier, Listener listener) {
        this.attempts = attempts;
        this.listener = listener;
        failures = new RepeatedFailures(attempts);
        runs = earlier;
    }

    /** The measurements. */
    public TaskMeter meter() {
        return meter;
    }

    /** The run is about to fail on this record. The first one counts. */
    public synchronized void blame(Culprit record) {
        if (culprit == null) {
            culprit = record;
        }
    }

    /** The run has written something that an earlier run may have written too. */
    public void wrote() {
        if (!wrote) {
            wrote = true;
        }
    }

    /** The run of a source has written a record. */
    public void sent() {
        if (!sent) {
            sentFirst();
        }
    }

    private synchronized void sentFirst() {
        wrote = true;
        sent = true;
        firstSentMs = PluginTimer.nowMs();
        listener.changed(runs, true);
    }

    /** A dead letter of this size was too large. */
    public synchronized void letterRefused(long bytes) {
        refusedLetterBytes = Math.min(refusedLetterBytes, bytes);
    }

    /** The size of the smallest dead letter that was too large. */
    public synchronized long refusedLetterBytes() {
        return refusedLetterBytes;
    }

    /** What an earlier run has failed on. */
    public synchronized Optional<Culprit> suspect() {
        return failures.suspect();
    }

    /** Why the task must not run again, by its failed runs. */
    public synchronized Optional<String> verdict() {
        return runs.verdict(attempts);
    }

    /** Ends a run that has failed, with its {@link FailureCause}. A run that wrote nothing shows an outage, and ends the series. */
    public synchronized Failure failed(Optional<String> cause) {
        if (cause.isPresent()) {
            runs = sent ? runs.and(cause.get(), PluginTimer.nowMs() - firstSentMs) : FailedRuns.NONE;
        }
        Failure failure = new Failure(
                Optional.ofNullable(culprit).map(Culprit::text),
                failures.failed(culprit, wrote).or(this::verdict));
        culprit = null;
        wrote = false;
        sent = false;
        meter.endRun();
        listener.changed(runs, false);
        return failure;
    }
}
