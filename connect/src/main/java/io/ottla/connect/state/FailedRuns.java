package io.ottla.connect.state;

import java.util.Optional;

/**
 * The runs of a source task that began with the same record and then failed, in a row and with one cause. A source that goes on from where it
 * failed repeats nothing, and may fail any number of times.
 */
public record FailedRuns(String cause, int start, int count) {
    public static final FailedRuns NONE = new FailedRuns("", 0, 0);

    /** A run that has written for so long, outside a snapshot, was healthy. */
    static final long HEALTHY_MS = 600_000;

    /**
     * What a run is writing.
     *
     * @param start a hash that is equal for runs that begin with the same record
     * @param inSnapshot whether its latest record belongs to a snapshot, which a restart would begin anew
     */
    public record Writing(int start, boolean inSnapshot) {}

    /** These and a run that has failed after writing in this way for so long. */
    public FailedRuns and(String next, Writing writing, long writingMs) {
        boolean again =
                next.equals(cause) && writing.start() == start && (writing.inSnapshot() || writingMs < HEALTHY_MS);
        return new FailedRuns(next, writing.start(), again ? count + 1 : 1);
    }

    /** Why the task must not restart. A limit of 0 allows any number of runs. */
    public Optional<String> verdict(int limit) {
        return limit > 0 && count >= limit
                ? Optional.of("The task wrote the same records and then failed " + count
                        + " times in a row with one cause, so it stays failed. " + RepeatedFailures.WAY_ON)
                : Optional.empty();
    }
}
