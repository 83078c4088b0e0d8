package io.ottla.connect.node;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.GenerationGate;
import io.ottla.connect.state.Leases;
import io.ottla.connect.state.LocalFailures;
import io.ottla.connect.state.NodeName;
import io.ottla.connect.state.Placement;
import io.ottla.connect.state.Standby;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.StatusBoard;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's membership in the Connect cluster. It sends heartbeats, runs its share of units and reports on them. */
public final class Coordinator {
    static final int ROUND_MS = 250;
    private static final long BACKUP_ROUND_MS = 10_000;

    private static final Logger log = LoggerFactory.getLogger(Coordinator.class);

    /** A node that completes no round for this long stops its units. They probably run elsewhere. */
    private static final long ISOLATION_LIMIT_MS = 30_000;

    private final ConnectSettings settings;
    private final String self;
    private final InternalTopics internalTopics;
    private final Workers workers;
    private final Predicate<StoredConnector> transactional;
    private final TaskGenerations generations;
    private final GenerationGate gate;
    private final Abilities abilities;
    private final KeptPlugins keptPlugins;
    private final LocalFailures localFailures;
    private final Supplier<Standby> standby;
    private final Signing signing;
    private final Periodic jobs = new Periodic();
    private final ExecutorService events = Threads.pool("connect-events", 4, 10_000);
    private volatile long lastRoundMs = Threads.nowMs();
    private volatile long leaseEndMs = Threads.nowMs();
    private volatile GenerationGate.Outlook outlook = new GenerationGate.Outlook(-1, Set.of());
    private volatile Set<String> lacking = Set.of();
    private volatile Map<Unit, String> refused = Map.of();
    private Map<String, Long> seenRestarts = Map.of();
    private long caughtUpNanos = System.nanoTime();

    Coordinator(
            ConnectSettings settings,
            String self,
            InternalTopics internalTopics,
            Workers workers,
            Abilities abilities,
            Supplier<Standby> standby,
            Signing signing) {
        this.signing = signing;
        this.abilities = abilities;
        this.standby = standby;
        this.settings = settings;
        this.self = self;
        this.localFailures = new LocalFailures(self);
        this.internalTopics = internalTopics;
        this.workers = workers;
        keptPlugins =
                new KeptPlugins(abilities, unit -> internalTopics.placement().lastRestart(unit));
        Predicate<StoredConnector> isSink =
                connector -> abilities.plugins().type(connector.config()).equals("sink");
        transactional = connector -> settings.isExactlyOnce() && !isSink.test(connector);
        // A node may need a session to learn of new tasks, and another to say that its former ones have ended.
        gate = new GenerationGate(settings.stopTimeoutMs() + 2L * settings.sessionTimeoutMs(), isSink);
        generations = new TaskGenerations(internalTopics, workers, signing.signatures(), transactional);
    }

    /** The internal topics. */
    public InternalTopics internalTopics() {
        return internalTopics;
    }

    /** Commits and fences tasks. */
    public TaskGenerations generations() {
        return generations;
    }

    void start() {
        findLacking();
        jobs.every(ROUND_MS, "abilities", this::findLacking);
        jobs.every(ROUND_MS, "signing", () -> signing.tend(internalTopics));
        jobs.every(BACKUP_ROUND_MS, "owners", () -> signing.signForBackup(internalTopics));
        jobs.every(ROUND_MS, "placement", this::round);
        jobs.every(ROUND_MS / 2, "assignment", this::assign);
        jobs.every(ROUND_MS / 2, "stalls", this::judge);
        jobs.every(ROUND_MS / 2, "status", this::publishStatus);
        jobs.every(settings.groupCheckMs(), "take-over", () -> {
            internalTopics.checkKafkaWorkers();
            internalTopics.requireNoKafkaWorkers();
        });
    }

    /** Waits up to one session for a valid lease. A stopping worker needs it to commit, and gets no renewals. */
    void awaitLease() {
        long deadlineMs = Threads.nowMs() + settings.sessionTimeoutMs();
        while (!workers.reports().isEmpty()
                && leaseEndMs - Threads.nowMs() < ROUND_MS
                && Threads.nowMs() < deadlineMs) {
            try {
                Threads.pause(ROUND_MS / 5);
            } catch (InterruptException e) {
                break;
            }
        }
        renewLeases(isSuspended());
    }

    void stop() {
        jobs.close();
        generations.stop();
        events.shutdownNow();
        try {
            if (!standby.get().deleted()) {
                internalTopics.leave();
            }
        } catch (KafkaException e) {
            log.info("cannot leave the Connect cluster; this node's session will expire: {}", e.getMessage());
        }
    }

    void receive(Message message, Pipe worker) {
        if (message instanceof Message.TaskConfigs tasks) {
            generations.offer(tasks);
        } else if (message instanceof Message.Startup startup) {
            workers.counters().count(startup);
        } else if (message instanceof Message.Confirm confirm) {
            long askedNanos = System.nanoTime();
            inBackground(() -> confirm(confirm, askedNanos, worker));
        } else if (message instanceof Message.SecretsExpired expired) {
            inBackground(() -> internalTopics
                    .configs()
                    .connector(expired.connector())
                    .ifPresent(connector -> internalTopics.restart(connector.units())));
        } else if (message instanceof Message.SecretsChanged changed) {
            inBackground(() -> internalTopics.restart(List.of(changed.unit())));
        } else if (message instanceof Message.TopicUsed used && settings.isEnabled("topic.tracking.enable")) {
            inBackground(() -> {
                if (internalTopics.placement().epoch(used.unit()).isPresent()
                        && !internalTopics
                                .statuses()
                                .topics(used.unit().connector())
                                .contains(used.topic())) {
                    internalTopics.writeStatus(
                            List.of(StatusState.topicUsed(used.unit(), used.topic(), System.currentTimeMillis())));
                }
            });
        }
    }

    private void round() {
        Placement placement = internalTopics.placement();
        // The tasks of a deleted connector need a lease until they have stopped.
        boolean hasWork =
                !placement.isEmpty() || !units().isEmpty() || !workers.reports().isEmpty();
        if (hasWork && standbyObstacle().isEmpty()) {
            long sentMs = Threads.nowMs();
            internalTopics.writePlacement(List.of(placement.heartbeat(outlook, lacking, abilities.fingerprint())));
            leaseEndMs = Leases.endMs(sentMs, settings.sessionTimeoutMs());
            internalTopics.writePlacement(
                    placement.round(units(), workers.reports().keySet()));
        }
        lastRoundMs = Threads.nowMs();
    }

    /** It has its own thread, because it may read the plugin folders. */
    private void findLacking() {
        List<StoredConnector> connectors = internalTopics.configs().connectors();
        if (!connectors.isEmpty()) {
            abilities.plugins().noticeRemovals();
        }
        keptPlugins.choose(connectors);
        long nowMs = System.currentTimeMillis();
        Set<String> failing = localFailures.find(
                connectors,
                unit -> internalTopics.board().status(unit, nowMs),
                internalTopics.placement()::lastRestart,
                Threads.nowMs());
        failing.stream()
                .filter(name -> !lacking.contains(name))
                .forEach(name -> log.warn(
                        "connector {} leaves this node for an hour: its tasks keep failing here, and work on another node",
                        name));
        lacking = connectors.stream()
                .filter(connector -> failing.contains(connector.name()) || !abilities.canRun(connector.config()))
                .map(StoredConnector::name)
                .collect(Collectors.toSet());
    }

    /** Why the connectors that a link has copied do not run here. */
    public Optional<String> standbyObstacle() {
        return standby.get().obstacle(internalTopics.placement());
    }

    /** Lets them run, and returns whether they had waited for that. Blocks. */
    public boolean endStandby() {
        internalTopics.catchUp();
        boolean waited = standbyObstacle().isPresent();
        if (waited) {
            // The copied tasks of an edited connector would reach the systems that the edit is to keep them from.
            internalTopics.write(() -> internalTopics.configs().connectors().stream()
                    .flatMap(connector -> ConfigRecords.withoutOutdatedTasks(connector).stream())
                    .toList());
            signing.signAll(internalTopics, true);
            internalTopics.writePlacement(List.of(Placement.start()));
        }
        return waited;
    }

    private List<Unit> units() {
        return internalTopics.configs().connectors().stream()
                .flatMap(connector -> connector.units().stream())
                .toList();
    }

    private void assign() {
        boolean suspended = isSuspended();
        List<StoredConnector> stored = internalTopics.configs().connectors();
        outlook = gate.advance(
                stored, workers.reports().keySet(), internalTopics.placement().outlooks(), Threads.nowMs());
        List<StoredConnector> connectors = suspended ? List.of() : stored;
        refused = signing.admission().refusals(connectors);
        List<Assignment> next = connectors.stream()
                .filter(connector -> !lacking.contains(connector.name())
                        || !internalTopics.placement().runsElsewhere(connector.name()))
                .flatMap(this::assignments)
                .filter(assignment -> !refused.containsKey(assignment.unit()))
                .filter(gate::admits)
                .toList();
        // A lost unit must be abandoned before the new assignments stop it cleanly.
        renewLeases(suspended);
        if (suspended) {
            workers.suspend();
        } else {
            workers.assign(next, keptPlugins.folders(connectors), !connectors.isEmpty());
        }
        generations.advance(connectors, gate.open());
        checkSecrets(connectors);
    }

    /** The restart of a connector also restarts those of its tasks whose secrets have changed. */
    private void checkSecrets(List<StoredConnector> connectors) {
        Map<String, Long> restarts = new HashMap<>();
        for (StoredConnector connector : connectors) {
            long last = internalTopics.placement().lastRestart(Unit.of(connector.name()));
            restarts.put(connector.name(), last);
            if (last > seenRestarts.getOrDefault(connector.name(), last)) {
                workers.checkSecrets(connector.name());
            }
        }
        seenRestarts = restarts;
    }

    private boolean isSuspended() {
        return suspension().isPresent();
    }

    /** Why this node runs nothing. */
    Optional<String> suspension() {
        if (internalTopics.hasKafkaWorkers()) {
            return Optional.of("node " + NodeName.address(self) + " runs nothing while Kafka Connect workers of group "
                    + settings.group() + " are running");
        }
        return Threads.nowMs() - lastRoundMs > ISOLATION_LIMIT_MS
                ? Optional.of("node " + NodeName.address(self)
                        + " runs nothing, because it cannot write and read topic " + settings.topic("placement"))
                : standbyObstacle();
    }

    private void renewLeases(boolean suspended) {
        workers.renewLeases(
                leaseEndMs,
                running -> suspended || internalTopics.placement().hasLost(running.unit(), running.epoch()));
    }

    private Stream<Assignment> assignments(StoredConnector connector) {
        return Assignment.of(connector, internalTopics.placement(), transactional.test(connector)).stream();
    }

    private Map<Unit, StatusBoard.Local> reports() {
        Map<Unit, StatusBoard.Local> local = new HashMap<>();
        workers.reports()
                .forEach((unit, report) -> local.put(unit, new StatusBoard.Local(report.status(), report.activity())));
        generations
                .failures()
                .forEach((name, failure) ->
                        local.put(Unit.of(name), new StatusBoard.Local(Status.of(Status.State.FAILED, failure), null)));
        refused.forEach((unit, why) -> internalTopics
                .placement()
                .epoch(unit)
                .ifPresent(own -> local.put(
                        unit, new StatusBoard.Local(Status.of(Status.State.FAILED, "It is not run: " + why), null))));
        return local;
    }

    /** It has its own thread, because writing statuses blocks while the cluster is unavailable. */
    private void judge() {
        StatusBoard board = internalTopics.board();
        board.limit(internalTopics.configs().connectors());
        board.update(units(), reports(), suspension(), System.currentTimeMillis());
    }

    private void publishStatus() {
        if (!internalTopics.hasKafkaWorkers() && !standby.get().deleted()) {
            Map<Unit, StatusState.Stored> judged = internalTopics.board().judged();
            Map<Unit, Status> local = new HashMap<>();
            reports().forEach((unit, report) -> {
                StatusState.Stored known = judged.get(unit);
                local.put(unit, known == null ? report.status() : known.status());
            });
            internalTopics.writeStatus(internalTopics
                    .statuses()
                    .updates(self, local, internalTopics.placement(), System.currentTimeMillis()));
        }
    }

    /** One read serves all requests that arrived before it began. */
    private synchronized void catchUpSince(long askedNanos) {
        if (caughtUpNanos - askedNanos <= 0) {
            long began = System.nanoTime();
            internalTopics.catchUp();
            caughtUpNanos = began;
        }
    }

    /** Only a starting task asks. After a refusal or a failed read, it asks again. */
    private void confirm(Message.Confirm request, long askedNanos, Pipe worker) {
        boolean owner = false;
        try {
            catchUpSince(askedNanos);
            owner = internalTopics
                    .configs()
                    .connector(request.assignment().unit().connector())
                    .stream()
                    .flatMap(this::assignments)
                    .anyMatch(request.assignment()::continues);
        } finally {
            worker.send(new PipeMessage.Reply(request.id(), 200, ConnectJson.tree(owner)));
        }
    }

    private void inBackground(Runnable work) {
        try {
            events.execute(() -> {
                try {
                    work.run();
                } catch (KafkaException e) {
                    log.warn("cannot process an event of a Connect worker: {}", e.getMessage());
                }
            });
        } catch (RejectedExecutionException full) {
            log.warn("dropped an event of a Connect worker: the queue is full or the node is stopping");
        }
    }
}
