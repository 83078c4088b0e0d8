package io.ottla.connect.state;

import io.ottla.parts.stall.Stall;
import io.ottla.parts.stall.StallRule;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the rule for stalls to one unit's records and commits. It outlives the unit's runs and processes. Not thread-safe. */
final class UnitWatch {
    private final StallRule records = new StallRule();
    private final StallRule commits = new StallRule();
    private long steps;
    private long commitSteps;
    private long commitIntervalMs;
    private String waitsFor = "it waits for its worker process";

    /** Takes the report of this node's worker. There is no activity while the process is down. */
    void observe(Status status, @Nullable Activity activity, long nowMs) {
        records.waiting(nowMs);
        if (activity != null) {
            observe(activity, nowMs);
        }
        if (status.state() == Status.State.STOPPED) {
            records.idle();
        } else if (status.state() == Status.State.FAILED) {
            records.failed("it has failed: " + status.error(), nowMs);
            if (activity != null && activity.commitIntervalMs() >= 0) {
                // The records that each restart writes again look like progress.
                commits.failed("it has failed: " + status.error(), nowMs);
            }
        }
    }

    /** The counters begin at 0 again when a unit is restarted by request, or in a new process. */
    private void observe(Activity activity, long nowMs) {
        if (activity.steps() != steps && activity.steps() > 0) {
            records.progressed(nowMs);
        }
        if (activity.commitSteps() != commitSteps && activity.commitSteps() > 0) {
            commits.progressed(nowMs);
        }
        steps = activity.steps();
        commitSteps = activity.commitSteps();
        waitsFor = activity.waitsFor();
        Optional.ofNullable(activity.obstacle()).ifPresent(obstacle -> records.failed(obstacle, nowMs));
        if (activity.commitIntervalMs() >= 0) {
            commitIntervalMs = activity.commitIntervalMs();
            commits.waiting(nowMs);
            Optional.ofNullable(activity.commitProblem())
                    .ifPresent(problem -> commits.failed("its offsets cannot be committed: " + problem, nowMs));
        }
    }

    /** The unit has stood still since this time at the latest. */
    void blocked(String reason, long sinceMs) {
        records.failed(reason, sinceMs);
    }

    /** No worker reports on the unit. An earlier problem remains the reason. */
    void absent(String why, long nowMs) {
        records.waiting(nowMs);
        waitsFor = why;
    }

    Optional<Stall> stall(long nowMs, long limitMs) {
        return records.stall(nowMs, limitMs, waitsFor)
                .or(() -> commits.stall(
                        nowMs, limitMs + commitIntervalMs, "it has records, but its committed offsets stand still"));
    }
}
