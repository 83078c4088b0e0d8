package io.ottla.connect.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for the restarts of sources and sinks. They end after so many runs in a row that failed alike and wrote records again.
 * Runs fail alike if they fail on one record, or if they begin with one record and then fail with one cause. A passing cause does not
 * count, and a task that repeats nothing may fail any number of times.
 *
 * @param start the {@link Writing#start} of the last run
 */
public record FailedRuns(String cause, int start, int count, boolean wroteAgain) {
    public static final FailedRuns NONE = new FailedRuns("", 0, 0, false);

    /** A run that has written for so long, outside a snapshot, was healthy. */
    static final long HEALTHY_MS = 600_000;

    /**
     * What the run of a source is writing.
     *
     * @param start a hash that is equal for runs that begin with the same record
     * @param inSnapshot whether its latest record belongs to a snapshot, which a restart would begin anew
     */
    public record Writing(int start, boolean inSnapshot) {}

    /**
     * A run that has failed.
     *
     * @param sameRecord whether it has failed on the record on which the last one has
     * @param wrote whether it has written a record or a dead letter that an earlier run may have written too
     * @param writing null for a sink, and for a source that has written nothing
     */
    public record Run(
            String cause,
            boolean sameRecord,
            boolean wrote,
            @Nullable Writing writing,
            long writingMs) {}

    /** These and one more. */
    public FailedRuns and(Run run) {
        Writing writing = run.writing();
        boolean beganAlike = writing != null
                && run.cause().equals(cause)
                && writing.start() == start
                && (writing.inSnapshot() || run.writingMs() < HEALTHY_MS);
        int begin = writing == null ? 0 : writing.start();
        return run.sameRecord() || beganAlike
                ? new FailedRuns(run.cause(), begin, count + 1, run.wrote() || (wroteAgain && count > 1))
                : new FailedRuns(run.cause(), begin, 1, writing != null);
    }

    /** Why the task must not restart. A limit of 0 allows any number of runs. */
    public Optional<String> verdict(int limit) {
        return limit > 0 && count >= limit && wroteAgain
                ? Optional.of("The task failed alike " + count
                        + " times in a row and wrote records again, so it stays failed."
                        + " Remove the cause and restart it, or set ottla.connect.restart.record.attempts=0.")
                : Optional.empty();
    }
}
