package io.ottla.connect.task;

import io.ottla.connect.state.Culprit;
import io.ottla.connect.state.RepeatedFailures;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a task keeps from one run to the next: its measurements, and the record on which it fails. Thread-safe. */
public final class TaskMemory {
    private final TaskMeter meter = new TaskMeter();
    private final RepeatedFailures failures;
    private @Nullable Culprit culprit;
    private volatile boolean wrote;
    private long refusedLetterBytes = Long.MAX_VALUE;

    /**
     * How a run has failed.
     *
     * @param record names the record, if it failed on one
     * @param verdict why it must not restart
     */
    public record Failure(Optional<String> record, Optional<String> verdict) {}

    /** The memory of a task that may fail this often on one record; 0 means without end. */
    public TaskMemory(int recordAttempts) {
        failures = new RepeatedFailures(recordAttempts);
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

    /** Ends a run that has failed. */
    public synchronized Failure failed() {
        Failure failure = new Failure(Optional.ofNullable(culprit).map(Culprit::text), failures.failed(culprit, wrote));
        culprit = null;
        wrote = false;
        meter.endRun();
        return failure;
    }
}
