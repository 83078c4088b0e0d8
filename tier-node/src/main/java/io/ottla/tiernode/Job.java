package io.ottla.tiernode;

import io.ottla.actors.time.Uptime;
import io.ottla.tier.format.Keys;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** A check, a restore or other work of an operator. It runs apart from the request that began it, and its caller collects its lines. Thread-safe. */
final class Job {
    private static final int MAX_LINES = 50_000;
    private static final int LINES_AT_ONCE = 2_000;
    private static final int MAX_TEXT_CHARS = 1_000;
    private static final long ABANDONED_MS = 20_000;

    final String id;
    final String caller;
    final boolean executes;
    private final List<JobReport.Line> lines = new ArrayList<>();
    private long omitted;
    private long partitions;
    private long askedMs = Uptime.ms();
    private boolean failed;
    private boolean finished;

    /** What a job does. It may block. */
    interface Work {
        void run(Job job, ObjectStore store, Keys keys) throws IOException;
    }

    /** The id begins with the node's, so that any node can pass a question on. */
    Job(int nodeId, String caller, boolean executes) {
        this.id = nodeId + "-" + UUID.randomUUID();
        this.caller = caller;
        this.executes = executes;
    }

    synchronized void add(JobReport.Outcome outcome, String kind, String name, String text) {
        failed |= outcome == JobReport.Outcome.FAILED;
        if (lines.size() < MAX_LINES) {
            lines.add(new JobReport.Line(
                    outcome, kind, name, text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS))));
        } else {
            omitted++;
        }
    }

    /** A change that is made, or only planned. */
    void changed(String kind, String name, String text) {
        add(executes ? JobReport.Outcome.RESTORED : JobReport.Outcome.PLANNED, kind, name, text);
    }

    /** The same for a job that is no restore. */
    void did(String kind, String name, String text) {
        add(executes ? JobReport.Outcome.DONE : JobReport.Outcome.PLANNED, kind, name, text);
    }

    synchronized boolean hasFailed() {
        return failed;
    }

    synchronized boolean hasChanges() {
        return lines.stream()
                .anyMatch(line ->
                        line.outcome() == JobReport.Outcome.RESTORED || line.outcome() == JobReport.Outcome.PLANNED);
    }

    void note(String kind, String name, String text) {
        add(JobReport.Outcome.NOTE, kind, name, text);
    }

    void skip(String kind, String name, String text) {
        add(JobReport.Outcome.SKIPPED, kind, name, text);
    }

    void fail(String kind, String name, String text) {
        add(JobReport.Outcome.FAILED, kind, name, text);
    }

    /** Counts a partition. A job that changes nothing ends here if its caller has gone. */
    synchronized void sawPartition() {
        partitions++;
        if (!executes) {
            requireCaller();
        }
    }

    /** Ends the job if its caller has gone. */
    synchronized void requireCaller() {
        if (Uptime.ms() - askedMs > ABANDONED_MS) {
            throw new CancellationException("nobody has asked for its lines for " + ABANDONED_MS / 1000 + " s");
        }
    }

    synchronized void finish(@Nullable Throwable failure) {
        if (omitted > 0) {
            lines.add(new JobReport.Line(
                    JobReport.Outcome.NOTE, "job", "", omitted + " more lines are left out; name a topic"));
        }
        if (failure != null) {
            failed = true;
            lines.add(new JobReport.Line(
                    JobReport.Outcome.FAILED, "job", "", "it has ended early: " + TierContext.reason(failure)));
        }
        finished = true;
    }

    synchronized boolean isFinished() {
        return finished;
    }

    synchronized JobReport report(long from) {
        askedMs = Uptime.ms();
        int first = (int) Math.max(0, Math.min(from, lines.size()));
        int end = Math.min(lines.size(), first + LINES_AT_ONCE);
        return new JobReport(
                id, partitions, List.copyOf(lines.subList(first, end)), finished && end == lines.size(), failed);
    }

    /** {@code 1 group}, {@code 2 groups}. */
    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
