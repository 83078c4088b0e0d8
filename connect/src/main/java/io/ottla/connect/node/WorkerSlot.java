package io.ottla.connect.node;

import io.ottla.clients.RetryPauses;
import io.ottla.connect.ipc.Beans;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.RestartTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps one worker process running, and restarts it with back-off. Guarded by {@link Workers}. */
final class WorkerSlot {

    private final Supplier<WorkerJvm> launcher;
    private final RestartTimer restart;
    private List<Assignment> assignments = List.of();
    private @Nullable WorkerJvm jvm;
    private @Nullable String lastExit;

    /** The process that was last asked to exit. Its tasks may commit until it has. */
    private @Nullable WorkerJvm stopping;

    /** The units that an exit concerns: those assigned, or those that were before the node's suspension. */
    private Set<Unit> own = Set.of();

    /** For each own unit, how many exits of the process it has seen. */
    private final Map<Unit, Integer> exits = new HashMap<>();

    private final Map<Unit, Message.Runs> failedRuns = new HashMap<>();

    WorkerSlot(Supplier<WorkerJvm> launcher, RetryPauses backoff) {
        this.launcher = launcher;
        restart = new RestartTimer(backoff);
    }

    WorkerJvm started() {
        if (jvm == null) {
            jvm = launcher.get();
            jvm.pipe().send(new Message.Crashed(List.copyOf(exits.keySet()), List.copyOf(failedRuns.values())));
        }
        return jvm;
    }

    /** Notices an exit. Returns the connector that is suspected of causing it. */
    Optional<String> reap() {
        WorkerJvm exited = jvm;
        if (exited == null || !exited.hasExited()) {
            return Optional.empty();
        }
        jvm = null;
        Optional<String> suspect = exited.suspect();
        lastExit = exited.exitReason();
        own.forEach(unit -> exits.merge(unit, 1, Integer::sum));
        failedRuns.clear();
        exited.failedRuns().forEach(runs -> failedRuns.put(runs.unit(), runs));
        restart.exited(lastExit, exited.uptimeMs());
        return suspect;
    }

    /** Keeps the reason visible for a connector that moves here, and delays its start. */
    void inheritExits(WorkerSlot from, long delayMs) {
        restart.delay(delayMs);
        lastExit = from.lastExit;
        exits.putAll(from.exits);
        failedRuns.putAll(from.failedRuns);
    }

    void renewLease(long endMs, Predicate<Assignment> isLost) {
        if (jvm != null) {
            jvm.renewLease(endMs, isLost);
        }
    }

    void tell(Message message) {
        if (jvm != null) {
            jvm.pipe().send(message);
        }
    }

    /** A suspended node keeps the failures of its units, because they may run here again. */
    void assign(Message.Assign next, boolean suspended) {
        assignments = next.assignments();
        if (!suspended) {
            own = assignments.stream().map(Assignment::unit).collect(Collectors.toSet());
            exits.keySet().retainAll(own);
            failedRuns.keySet().retainAll(exits.keySet());
        }
        if (jvm != null || restart.remainingMs() == 0) {
            started().assign(next);
        }
    }

    List<Beans.Value> beans() {
        return jvm == null ? List.of() : jvm.beans();
    }

    /** A report for each unit that is assigned or still stopping. */
    Map<Unit, Message.Report> reports() {
        Map<Unit, Message.Report> reports = new HashMap<>();
        if (stopping != null && !stopping.hasExited()) {
            reports.putAll(stopping.reports());
        }
        for (Assignment assignment : assignments) {
            Status status = exits.containsKey(assignment.unit())
                    ? Status.of(jvm == null ? Status.State.FAILED : Status.State.RESTARTING, lastExit)
                    : Status.of(Status.State.UNASSIGNED, null);
            reports.put(assignment.unit(), new Message.Report(assignment.unit(), status, Map.of(), null));
        }
        if (jvm != null) {
            reports.putAll(jvm.reports());
        }
        exits.forEach((unit, count) -> reports.computeIfPresent(unit, (same, report) -> withExits(report, count)));
        return reports;
    }

    CompletableFuture<?> stop() {
        assignments = List.of();
        if (jvm == null) {
            return CompletableFuture.completedFuture(true);
        }
        stopping = jvm;
        jvm = null;
        return stopping.stop();
    }

    private Message.Report withExits(Message.Report report, int count) {
        Status status = report.status();
        Map<String, String> progress = new TreeMap<>(status.progress());
        progress.put("restarts", Integer.toString(count + Integer.parseInt(progress.getOrDefault("restarts", "0"))));
        progress.putIfAbsent("last_error", String.valueOf(lastExit));
        return new Message.Report(
                report.unit(),
                new Status(status.state(), status.trace(), status.version(), progress),
                report.metrics(),
                report.activity());
    }
}
