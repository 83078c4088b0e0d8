package io.ottla.connect.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides when restarts of a task end, because they fail on one record and write others again. Not thread-safe. */
public final class RepeatedFailures {
    static final String WAY_ON = "Remove the cause and restart it, or set ottla.connect.restart.record.attempts=0.";

    private final int limit;
    private @Nullable Culprit last;
    private int count;
    private boolean wroteAgain;

    /** Restarts end after this many failures on one record; 0 means never. */
    public RepeatedFailures(int limit) {
        this.limit = limit;
    }

    /**
     * Takes a failed run. One without a record neither counts nor ends a series.
     *
     * @param wrote whether the run has written other records or a dead letter
     * @return why the task must not restart
     */
    public Optional<String> failed(@Nullable Culprit culprit, boolean wrote) {
        if (culprit == null) {
            return Optional.empty();
        }
        boolean same = last != null && last.overlaps(culprit);
        count = same ? count + 1 : 1;
        wroteAgain = same && (wroteAgain || wrote);
        last = culprit;
        return limit > 0 && count >= limit && wroteAgain
                ? Optional.of("The task failed " + count
                        + " times on one record and wrote others again, so it stays failed. " + WAY_ON)
                : Optional.empty();
    }

    /** What the task has failed on last. */
    public Optional<Culprit> suspect() {
        return Optional.ofNullable(last);
    }
}
