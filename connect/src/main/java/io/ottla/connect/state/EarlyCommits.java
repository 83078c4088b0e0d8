package io.ottla.connect.state;

/** Tells a sink that was restarted after a failure when to commit, until its first interval ends. The pauses grow, because a commit may cost a file. */
public final class EarlyCommits {
    private long firstPutMs = Long.MAX_VALUE;
    private long nextMs = Long.MIN_VALUE;

    /** Whether a put at this time is followed by a commit. */
    public boolean afterPut(long nowMs, long commitIntervalMs) {
        firstPutMs = Math.min(firstPutMs, nowMs);
        boolean due = nowMs >= nextMs && nowMs - firstPutMs < commitIntervalMs;
        if (due) {
            nextMs = nowMs + (nowMs - firstPutMs) / 4;
        }
        return due;
    }
}
