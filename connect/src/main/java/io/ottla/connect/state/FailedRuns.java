package io.ottla.connect.state;

import java.util.Optional;

/**
 * The runs of a source task that wrote records and then failed, in a row and with one cause. Each may have written the same records, as a
 * snapshot does that begins anew. Its offsets cannot tell, because such a snapshot gets new ones.
 */
public record FailedRuns(String cause, int count) {
    public static final FailedRuns NONE = new FailedRuns("", 0);

    /** A run that has written for so long was healthy. */
    static final long HEALTHY_MS = 600_000;

    /** These and a run that has failed so long after its first record. */
    public FailedRuns and(String next, long writingMs) {
        return new FailedRuns(next, next.equals(cause) && writingMs < HEALTHY_MS ? count + 1 : 1);
    }

    /** Why the task must not restart. A limit of 0 allows any number of runs. */
    public Optional<String> verdict(int limit) {
        return limit > 0 && count >= limit
                ? Optional.of("The task wrote records and then failed " + count
                        + " times in a row with one cause, so it stays failed. " + RepeatedFailures.WAY_ON)
                : Optional.empty();
    }
}
