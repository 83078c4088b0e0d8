package io.ottla.tiernode.job;

import io.ottla.actors.time.Uptime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** A check, a restore or other work of an operator. It runs apart from the request that began it, and its caller collects its lines. Thread-safe. */
public final class Job implements Steps {
    private static final int MAX_LINES = 50_000;
    private static final int LINES_AT_ONCE = 2_000;
    private static final int MAX_TEXT_CHARS = 1_000;
    private static final long ABANDONED_MS = 20_000;

    public final String id;
    public final String caller;

    private final List<JobReport.Line> lines = new ArrayList<>();
    private long omitted;
    private long partitions;
    private long askedMs = Uptime.ms();
    private boolean failed;
    private boolean finished;

    /** What a job does. It may block. */
    public interface Work {
        void run(Execution on) throws IOException;
    }

    /** The id begins with the node's, so that any node can pass a question on. */
    public Job(int nodeId, String caller) {
        this.id = nodeId + "-" + UUID.randomUUID();
        this.caller = caller;
    }

    @Override
    public synchronized void add(JobReport.Outcome outcome, String kind, String name, String text) {
        failed |= outcome == JobReport.Outcome.FAILED;
        if (lines.size() < MAX_LINES) {
            lines.add(new JobReport.Line(
                    outcome, kind, name, text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS))));
        } else {
            omitted++;
        }
    }

    public synchronized boolean hasFailed() {
        return failed;
    }

    /** Counts a partition. The job ends here if its caller has gone. */
    public synchronized void sawPartition() {
        partitions++;
        requireCaller();
    }

    /** Ends the job if its caller has gone. */
    public synchronized void requireCaller() {
        if (Uptime.ms() - askedMs > ABANDONED_MS) {
            throw new CancellationException("nobody has asked for its lines for " + ABANDONED_MS / 1000 + " s");
        }
    }

    public synchronized void finish(@Nullable Throwable failure) {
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

    public synchronized boolean isFinished() {
        return finished;
    }

    public synchronized JobReport report(long from) {
        askedMs = Uptime.ms();
        int first = (int) Math.max(0, Math.min(from, lines.size()));
        int end = Math.min(lines.size(), first + LINES_AT_ONCE);
        return new JobReport(
                id, partitions, List.copyOf(lines.subList(first, end)), finished && end == lines.size(), failed);
    }

    /** {@code 1 group}, {@code 2 groups}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Whether a line about a subject of this kind is a failure. */
    public synchronized boolean hasFailed(String kind) {
        return lines.stream()
                .anyMatch(line -> line.outcome() == JobReport.Outcome.FAILED
                        && line.kind().equals(kind));
    }
}
