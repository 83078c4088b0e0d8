package io.ottla.connect.task;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The measurements of a task under Kafka Connect's metric names. Tasks update it once a batch. Thread-safe. */
public final class TaskMeter {
    /** What is sampled. ACTIVE and PARTITIONS are gauges; COMMIT_FAILED takes 0 or 1. */
    public enum Measure {
        READ,
        DELIVERED,
        ACTIVE,
        PARTITIONS,
        BATCH_MS,
        COMMIT_MS,
        COMMIT_FAILED,
        COMMITS,
        TRANSACTION_SIZE,
        FAILURES,
        ERRORS,
        SKIPPED,
        RETRIES,
        LOGGED,
        DEAD_LETTERS,
        DEAD_LETTER_FAILURES,
        PAUSED_MS
    }

    /** A task that is blocked measures nothing, so an older lag is unknown. */
    private static final long LAG_VALID_MS = 6_000;

    private final Pulse pulse = new Pulse();
    private final long startMs = PluginTimer.nowMs();
    private final Map<Measure, Samples> samples = new EnumMap<>(Measure.class);
    private long lastRecordAt = -1;
    private long lag = -1;
    private long uncommitted = -1;
    private long lagAt;
    private long lastErrorTimestamp;
    private @Nullable String lastError;
    private Runnable check = () -> {};
    /** Records a sample. */
    public synchronized void add(Measure measure, long value) {
        long age = ageMs();
        of(measure).add(value, age);
        if (measure == Measure.DELIVERED && value > 0) {
            lastRecordAt = age;
        }
    }
    /** Sets the total of a measure that is a gauge. */
    public synchronized void set(Measure measure, long value) {
        add(measure, value - of(measure).total());
    }
    /** Records the end of an offset commit, which began at a time of {@link PluginTimer#nowMs}. */
    public synchronized void committed(long beganMs, @Nullable Throwable failure) {
        add(Measure.COMMITS, 1);
        add(Measure.COMMIT_MS, PluginTimer.nowMs() - beganMs);
        add(Measure.COMMIT_FAILED, failure == null ? 0 : 1);
        if (failure != null) {
            error(failure);
            pulse.commitProblem(failure.toString());
        }
    }
    /** Records an error that the task survives. */
    public synchronized void error(Throwable error) {
        error(error.toString());
    }

    /** Records the text of an error that the task survives. */
    public synchronized void error(String text) {
        lastError = text;
        pulse.problem(text);
        lastErrorTimestamp = System.currentTimeMillis();
    }
    /** Sets the lag in records; -1 if it is unknown. */
    public synchronized void lag(long records) {
        lag = records;
        lagAt = ageMs();
    }

    /** Sets the records that a sink has accepted and not committed. */
    public synchronized void uncommitted(long records) {
        uncommitted = records;
    }

    /** The task's progress. */
    public Pulse pulse() {
        return pulse;
    }

    /** Forgets what was true only of the run that has failed. Totals stay. */
    synchronized void endRun() {
        lag = -1;
        uncommitted = -1;
        lastError = null;
        check = () -> {};
        set(Measure.ACTIVE, 0);
        set(Measure.PARTITIONS, 0);
    }
    /** Sets a check that runs on the reporting thread. It must not block. */
    public synchronized void beforeEachReport(Runnable action) {
        check = action;
    }

    /** A snapshot. */
    public synchronized TaskReport report(PluginTimer timer, boolean sink) {
        check.run();
        long leaseMs = pulse.leaseWaitMs();
        String call = leaseMs < 0 ? timer.current() : Pulse.LEASE;
        long callMs = leaseMs < 0 ? timer.currentMs() : leaseMs;
        return new TaskReport(
                call,
                callMs,
                timer.totalMs(),
                lastRecordAt < 0 ? -1 : ageMs() - lastRecordAt,
                ageMs() - lagAt < LAG_VALID_MS ? lag : -1,
                uncommitted,
                of(Measure.DELIVERED).total(),
                lastError,
                pulse.activity(call, callMs),
                Map.of(
                        "connector-task-metrics",
                        common(),
                        "task-error-metrics",
                        errors(),
                        sink ? "sink-task-metrics" : "source-task-metrics",
                        sink ? sink() : source()));
    }

    private Map<String, Double> common() {
        double paused = Math.min(1, total(Measure.PAUSED_MS) / (ageMs() + 1.0));
        double failed = of(Measure.COMMIT_FAILED).recent(ageMs()).getAverage();
        Map<String, Double> values = new TreeMap<>(Map.of(
                "pause-ratio",
                paused,
                "running-ratio",
                1 - paused,
                "offset-commit-failure-percentage",
                failed,
                "offset-commit-success-percentage",
                1 - failed));
        spread(values, "batch-size", "", Measure.READ);
        spread(values, "offset-commit", "-time-ms", Measure.COMMIT_MS);
        return values;
    }

    private Map<String, Double> source() {
        Map<String, Double> values = new TreeMap<>();
        flow(values, "source-record-poll", Measure.READ);
        flow(values, "source-record-write", Measure.DELIVERED);
        spread(values, "poll-batch", "-time-ms", Measure.BATCH_MS);
        spread(values, "transaction-size", "", Measure.TRANSACTION_SIZE);
        values.put("transaction-size-min", (double)
                of(Measure.TRANSACTION_SIZE).recent(ageMs()).getMin());
        values.put("source-record-active-count", total(Measure.ACTIVE));
        return values;
    }

    private Map<String, Double> sink() {
        Map<String, Double> values = new TreeMap<>(
                Map.of("partition-count", total(Measure.PARTITIONS), "offset-commit-seq-no", total(Measure.COMMITS)));
        flow(values, "sink-record-read", Measure.READ);
        flow(values, "sink-record-send", Measure.DELIVERED);
        spread(values, "put-batch", "-time-ms", Measure.BATCH_MS);
        return values;
    }

    private Map<String, Double> errors() {
        return Map.of(
                "total-record-failures",
                total(Measure.FAILURES),
                "total-record-errors",
                total(Measure.ERRORS),
                "total-records-skipped",
                total(Measure.SKIPPED),
                "total-retries",
                total(Measure.RETRIES),
                "total-errors-logged",
                total(Measure.LOGGED),
                "deadletterqueue-produce-requests",
                total(Measure.DEAD_LETTERS),
                "deadletterqueue-produce-failures",
                total(Measure.DEAD_LETTER_FAILURES),
                "last-error-timestamp",
                (double) lastErrorTimestamp);
    }

    private void flow(Map<String, Double> values, String name, Measure measure) {
        values.put(name + "-total", total(measure));
        values.put(name + "-rate", of(measure).perSecond(ageMs()));
    }

    private void spread(Map<String, Double> values, String name, String unit, Measure measure) {
        var recent = of(measure).recent(ageMs());
        values.put(name + "-avg" + unit, recent.getAverage());
        values.put(name + "-max" + unit, (double) recent.getMax());
    }

    private double total(Measure measure) {
        return (double) of(measure).total();
    }

    private Samples of(Measure measure) {
        return samples.computeIfAbsent(measure, _ -> new Samples());
    }

    private long ageMs() {
        return PluginTimer.nowMs() - startMs;
    }
}
