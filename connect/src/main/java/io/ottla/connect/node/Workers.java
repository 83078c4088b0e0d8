package io.ottla.connect.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.RetryPauses;
import io.ottla.connect.ipc.Beans;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node's worker processes: a shared one, and one for each connector that has crashed it. Thread-safe. */
public final class Workers {
    private static final int MAX_ISOLATED = 8;
    private static final long IDLE_MS = 60_000;
    private static final long HEAD_START_MS = 5_000;

    private final Launcher launcher;
    private final LogLevels levels;
    private final ConnectorOwners owners;
    private final Admission admission;
    private final long isolationDelayMs;
    private final WorkerSlot shared;
    private final WorkerCounters counters = new WorkerCounters();
    private final Map<String, WorkerSlot> isolated = new HashMap<>();
    private List<Assignment> assignments = List.of();
    private Map<String, List<String>> pluginFolders = Map.of();
    private boolean standby;
    private boolean suspended;
    private long neededUntilMs = Long.MIN_VALUE;
    private boolean closed;

    /** Starts the shared process or an isolated one. */
    interface Launcher {
        WorkerJvm launch(boolean shared);
    }

    Workers(Launcher launcher, LogLevels levels, ConnectorOwners owners, Admission admission, boolean exactlyOnce) {
        // The other connectors restart first, unless they must wait for the suspect to abort its transaction.
        isolationDelayMs = exactlyOnce ? 0 : HEAD_START_MS;
        this.launcher = launcher;
        this.levels = levels;
        this.owners = owners;
        this.admission = admission;
        shared = new WorkerSlot(() -> launcher.launch(true), new RetryPauses(100, 4_000));
    }

    /** Runs plugin code in the shared process, which starts if necessary. Blocks, and throws HttpError on failure. */
    public JsonNode invoke(Message.Operation operation, String name, Map<String, String> config, Object argument) {
        // Validation shows the settings to the plugin and to the caller, and needs no login.
        Map<String, String> sent = switch (operation) {
            case VALIDATE, DESCRIBE, RESOLVE -> config;
            case FENCE, READ_OFFSETS, ALTER_OFFSETS, RESET_OFFSETS -> ofStored(name, config);
        };
        WorkerJvm jvm = sharedJvm();
        PipeMessage.Reply reply =
                jvm.pipe().ask(id -> new Message.Invoke(id, operation, name, sent, ConnectJson.tree(argument)));
        if (reply.status() != 200) {
            throw HttpError.of(
                    reply.status(),
                    jvm.failedToStart() ? jvm.exitReason() : reply.body().asText());
        }
        return reply.body();
    }

    private Map<String, String> ofStored(String name, Map<String, String> config) {
        admission.require(name, config);
        return owners.withLogin(name, config);
    }

    /** Sets what runs here. On standby, the shared process runs even without units, to take some over quickly. */
    synchronized void assign(List<Assignment> next, Map<String, List<String>> keptFolders, boolean onStandby) {
        suspended = false;
        run(next, keptFolders, onStandby);
    }

    /** Stops all units until the next {@link #assign}. Their failures and their isolation are kept. */
    synchronized void suspend() {
        suspended = true;
        run(List.of(), Map.of(), false);
    }

    private void run(List<Assignment> next, Map<String, List<String>> keptFolders, boolean onStandby) {
        pluginFolders = keptFolders;
        assignments = owners.withLogins(next);
        counters.assigned(next.stream().map(Assignment::unit).collect(Collectors.toSet()));
        standby = onStandby;
        supervise();
    }

    synchronized void renewLeases(long endMs, Predicate<Assignment> isLost) {
        shared.renewLease(endMs, isLost);
        isolated.values().forEach(slot -> slot.renewLease(endMs, isLost));
    }

    synchronized void checkSecrets(String connector) {
        isolated.getOrDefault(connector, shared).tell(new Message.CheckSecrets(connector));
    }

    /** Restarts the processes that have exited, and stops idle ones. */
    synchronized void supervise() {
        if (closed) {
            return;
        }
        reap();
        if (standby) {
            neededUntilMs = Threads.nowMs() + IDLE_MS;
        }
        if (Threads.nowMs() < neededUntilMs) {
            assignTo(shared, assignmentsOf(name -> !isolated.containsKey(name)));
        } else {
            shared.stop();
        }
        Map.copyOf(isolated).forEach((name, slot) -> {
            List<Assignment> own = assignmentsOf(name::equals);
            if (!suspended && own.isEmpty() && slot.reports().isEmpty()) {
                slot.stop();
                isolated.remove(name);
            } else {
                assignTo(slot, own);
            }
        });
    }

    private void assignTo(WorkerSlot slot, List<Assignment> own) {
        slot.assign(new Message.Assign(own, levels.names(), pluginFolders), suspended);
    }

    WorkerCounters counters() {
        return counters;
    }

    synchronized Map<Unit, Message.Report> reports() {
        Map<Unit, Message.Report> reports = shared.reports();
        isolated.values().forEach(slot -> reports.putAll(slot.reports()));
        return reports;
    }

    synchronized List<Beans.Value> beans() {
        return Stream.concat(Stream.of(shared), isolated.values().stream())
                .flatMap(slot -> slot.beans().stream())
                .toList();
    }

    synchronized CompletableFuture<Void> stop() {
        closed = true;
        return CompletableFuture.allOf(Stream.concat(Stream.of(shared), isolated.values().stream())
                .map(WorkerSlot::stop)
                .toArray(CompletableFuture<?>[]::new));
    }

    private synchronized WorkerJvm sharedJvm() {
        if (closed) {
            throw HttpError.of(503, "This node is stopping; use another node");
        }
        neededUntilMs = Threads.nowMs() + IDLE_MS;
        supervise();
        return shared.started();
    }

    private void reap() {
        isolated.values().forEach(WorkerSlot::reap);
        shared.reap()
                .filter(name -> isolated.size() < MAX_ISOLATED)
                .ifPresent(name -> isolated.computeIfAbsent(
                                name, _ -> new WorkerSlot(() -> launcher.launch(false), new RetryPauses(1_000, 60_000)))
                        .inheritExits(shared, isolationDelayMs));
    }

    private List<Assignment> assignmentsOf(Predicate<String> connector) {
        return assignments.stream()
                .filter(assignment -> connector.test(assignment.unit().connector()))
                .toList();
    }
}
