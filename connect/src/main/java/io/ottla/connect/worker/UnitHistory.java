package io.ottla.connect.worker;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Activity;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.connect.task.TaskMemory;
import io.ottla.connect.task.TaskReport;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state and the failures of one unit, from which its reports are made. */
final class UnitHistory {
    private static final int MAX_TRACE_CHARS = 16_000;
    private static final int MAX_ERROR_CHARS = 1_000;

    private Status.State state = Status.State.UNASSIGNED;
    private @Nullable String trace;
    private String lastError = "";
    private int restarts;
    private long steps;
    private boolean wasHealthy;
    private @Nullable TaskRun lastTask;

    void enter(Status.State next) {
        state = next;
        if (next == Status.State.RESTARTING) {
            restarts++;
        }
    }

    /** The record and the verdict precede the trace, so that they are in its first line. */
    void failed(String stackTrace, TaskMemory.Failure failure) {
        failed(failure.verdict().map(verdict -> verdict + " ").orElse("")
                + failure.record()
                        .map(record -> "At " + truncate(record, MAX_ERROR_CHARS / 4) + ": ")
                        .orElse("")
                + stackTrace);
    }

    void failed(String stackTrace) {
        state = Status.State.FAILED;
        trace = truncate(stackTrace, MAX_TRACE_CHARS);
        String rootCause = stackTrace
                .lines()
                .filter(line -> line.startsWith("Caused by: "))
                .reduce("", (outer, inner) -> "; " + inner);
        lastError = truncate(stackTrace.lines().findFirst().orElse(""), MAX_ERROR_CHARS * 2 / 3)
                + truncate(rootCause, MAX_ERROR_CHARS / 3);
    }

    Message.Report report(Unit unit, @Nullable Run run) {
        Map<String, String> progress = new TreeMap<>();
        Map<String, Map<String, Double>> metrics = Map.of();
        progress.put("restarts", Integer.toString(restarts));
        if (trace != null) {
            progress.put("last_error", lastError);
        }
        if (run instanceof TaskRun task) {
            lastTask = task;
        }
        Activity activity;
        if (lastTask != null) {
            TaskReport report = lastTask.report();
            activity = report.activity();
            metrics = report.metrics();
            Optional.ofNullable(report.lastError())
                    .ifPresent(error -> progress.put("last_error", truncate(error, MAX_ERROR_CHARS)));
            Optional.ofNullable(report.pluginCall()).ifPresent(call -> progress.put("plugin_call", call));
            putIfKnown(progress, "plugin_call_ms", report.pluginCallMs());
            putIfKnown(progress, "plugin_total_ms", report.pluginTotalMs());
            putIfKnown(progress, "last_record_age_ms", report.lastRecordAgeMs());
            putIfKnown(progress, "lag", report.lag());
            putIfKnown(progress, "uncommitted", report.uncommitted());
            putIfKnown(progress, "records", report.records());
        } else {
            activity = ofConnector(run, progress);
        }
        boolean failing = state == Status.State.FAILED || state == Status.State.RESTARTING;
        return new Message.Report(
                unit,
                new Status(state, failing ? trace : null, run == null ? "undefined" : run.version(), progress),
                metrics,
                activity);
    }

    /** A connector object has no records. It is healthy if it was so at two reports in a row, so that a restart loop is not. */
    private Activity ofConnector(@Nullable Run run, Map<String, String> progress) {
        String obstacle = null;
        if (run instanceof ConnectorRun connector) {
            String call = connector.timer().current();
            putIfKnown(progress, "plugin_call_ms", connector.pluginCallMs());
            if (call != null) {
                progress.put("plugin_call", call);
                obstacle = connector.pluginCallMs() >= Activity.LONG_CALL_MS ? Activity.blockedIn(call) : null;
            }
        }
        boolean healthy =
                (state == Status.State.RUNNING || state == Status.State.PAUSED) && !progress.containsKey("plugin_call");
        steps += healthy && wasHealthy ? 1 : 0;
        wasHealthy = healthy;
        return new Activity(System.currentTimeMillis(), steps, obstacle, "it is starting", 0, null, -1);
    }

    private static void putIfKnown(Map<String, String> progress, String name, long value) {
        if (value >= 0) {
            progress.put(name, Long.toString(value));
        }
    }

    private static String truncate(String text, int maxChars) {
        return text.substring(0, Math.min(text.length(), maxChars));
    }
}
