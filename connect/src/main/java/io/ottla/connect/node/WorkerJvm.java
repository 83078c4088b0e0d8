package io.ottla.connect.node;

import io.ottla.connect.ipc.Beans;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.FailedRuns;
import io.ottla.connect.state.LeaseHolders;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.ChildJvm;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** One run of a worker process, and what it has reported. */
final class WorkerJvm {
    /** The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM, after the node's silence and for a blocked sink. They isolate no connector. */
    private static final Set<Integer> KILLED =
            Set.of(129, 130, 137, 143, Message.Lease.SILENCE_EXIT_CODE, Message.Released.BLOCKED_EXIT_CODE);

    /** A JVM with a full heap can take minutes to halt, because that waits for each thread that wants a collection. */
    private static final Duration HALT_LIMIT = Duration.ofSeconds(1);

    private static final long EXIT_MARGIN_MS = 2_000;
    private static final long LEASE_EVERY_MS = 1_000;
    private static final long BEANS_VALID_MS = 30_000;

    private final ChildJvm child;
    private final Map<Unit, Message.Report> reports = new ConcurrentHashMap<>();
    private final Map<Unit, Heard> runs = new ConcurrentHashMap<>();
    private final LeaseHolders holders = new LeaseHolders();
    private Message.Assign assigned = new Message.Assign(List.of(), Map.of(), Map.of());

    private long leaseEndMs = Long.MIN_VALUE;
    private long leaseSentMs;

    private volatile Message.@Nullable OutOfMemory outOfMemory;
    private volatile List<Beans.Value> beans = List.of();
    private volatile long beansAtMs;

    private record Heard(Message.Runs runs, long atMs) {}

    /** Receives a worker's events on the thread that reads its pipe. Must not block. */
    interface Events {
        void receive(Message message, Pipe worker);
    }

    WorkerJvm(List<String> options, Message.Start start, Events events) {
        child = launch(options, Duration.ofMillis(start.stopTimeoutMs() + EXIT_MARGIN_MS), events);
        child.setIdle(true);
        pipe().send(start);
    }

    Pipe pipe() {
        return child.pipe();
    }

    Map<Unit, Message.Report> reports() {
        return reports;
    }

    /** None while a plugin's getter blocks, because old values would look current. */
    List<Beans.Value> beans() {
        return Threads.nowMs() - beansAtMs < BEANS_VALID_MS ? beans : List.of();
    }

    long uptimeMs() {
        return child.uptimeMs();
    }

    /** Sends the assignments if they have changed. A process with units must keep reporting on them. */
    void assign(Message.Assign next) {
        child.setIdle(assigned.assignments().isEmpty() && reports.isEmpty());

        holders.assign(next.assignments(), reports.keySet());
        if (!next.equals(assigned)) {
            assigned = next;
            pipe().send(next);
        }
    }

    void renewLease(long endMs, Predicate<Assignment> isLost) {
        List<Unit> lost = holders.lost(isLost);
        if (endMs != leaseEndMs || !lost.isEmpty() || Threads.nowMs() - leaseSentMs >= LEASE_EVERY_MS) {
            leaseEndMs = endMs;
            leaseSentMs = Threads.nowMs();
            pipe().send(new Message.Lease(endMs - Threads.nowMs(), lost));
        }
    }

    boolean hasExited() {
        return child.hasExited();
    }

    String exitReason() {
        if (child.exitCode() == Message.Lease.SILENCE_EXIT_CODE) {
            return "The worker process has ended its tasks, because its node was silent for "
                    + Message.Lease.SILENCE_SECONDS + " s";
        }
        if (child.exitCode() == Message.Released.BLOCKED_EXIT_CODE) {
            return "The worker process has restarted to end a sink task that did not stop; the node's log names it";
        }

        String blame =
                suspect().map(name -> ", attributed to connector " + name).orElse("");
        if (child.exitCode() == Message.OutOfMemory.THREADS_EXIT_CODE) {
            return "The worker process cannot create a thread" + blame
                    + "; check for leaked threads or raise the system's limit";
        }
        return outOfMemory != null || child.exitCode() == Message.OutOfMemory.EXIT_CODE
                ? "OutOfMemoryError in the worker process" + blame + "; check it or raise ottla.connect.heap"
                : "The worker process " + child.exitReason() + blame;
    }

    boolean failedToStart() {
        return child.failedToStart();
    }

    /** The connector that ran out of memory, else the one changed last. Empty if the process was killed from outside. */
    Optional<String> suspect() {
        boolean fatal = !child.failedToStart()
                && (!KILLED.contains(child.exitCode()) || child.wasHung() || outOfMemory != null);
        return Optional.ofNullable(outOfMemory)
                .map(Message.OutOfMemory::connector)
                .or(() -> assigned.assignments().stream()
                        .filter(assignment -> fatal)
                        .max(Comparator.comparingLong(Assignment::version))
                        .map(assignment -> assignment.unit().connector()));
    }

    /** The failed runs of the tasks of a process that has exited. The exit counts as one for the suspect's tasks that were writing. */
    List<Message.Runs> failedRuns() {
        return runs.values().stream()
                .map(heard -> {
                    Message.Runs last = heard.runs();
                    FailedRuns failed = Optional.ofNullable(last.writing())
                            .filter(writing ->
                                    suspect().equals(Optional.of(last.unit().connector())))
                            .map(writing -> last.failed()
                                    .and(new FailedRuns.Run(
                                            exitReason(), false, true, writing, Threads.nowMs() - heard.atMs())))
                            .orElse(last.failed());
                    return new Message.Runs(last.unit(), last.version(), last.epoch(), failed, null);
                })
                .toList();
    }

    /** Asks the process to exit, and kills it after the graceful timeout. */
    CompletableFuture<?> stop() {
        return child.stop();
    }

    private void receive(PipeMessage received, Pipe pipe, Events events) {
        if (received instanceof Message.Report report) {
            reports.put(report.unit(), report);
        } else if (received instanceof Message.Released released) {
            reports.remove(released.unit());
            runs.remove(released.unit());
        } else if (received instanceof Message.Runs changed) {
            runs.put(changed.unit(), new Heard(changed, Threads.nowMs()));
        } else if (received instanceof Beans published) {
            beans = published.values();
            beansAtMs = Threads.nowMs();
        } else if (received instanceof Message.OutOfMemory notice) {
            outOfMemory = notice;
            var _ = child.killAfter(HALT_LIMIT);
        } else if (received instanceof Message message) {
            events.receive(message, pipe);
        }
    }

    private ChildJvm launch(List<String> options, Duration stopTimeout, Events events) {
        List<String> all = new ArrayList<>(List.of("-XX:+DisplayVMOutputToStderr"));
        if (options.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            all.add("-XX:+UseSerialGC");
        }
        all.addAll(options);
        try {
            return ChildJvm.start(
                    new ChildJvm.Command(
                            "Connect worker",
                            "io.ottla.connect.worker.WorkerMain",
                            all,
                            stopTimeout,
                            ChildJvm.SILENCE_LIMIT),
                    (message, pipe) -> receive(message, pipe, events));
        } catch (IOException e) {
            throw new ConnectException("cannot start the Connect worker process: " + e.getMessage(), e);
        }
    }
}
