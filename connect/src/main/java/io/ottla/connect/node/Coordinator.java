package io.ottla.connect.node;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Leases;
import io.ottla.connect.state.Placement;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.StatusState;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's membership in the Connect cluster. It sends heartbeats, runs its share of units and reports on them. */
public final class Coordinator {
    static final int ROUND_MS = 250;

    private static final Logger log = LoggerFactory.getLogger(Coordinator.class);
    private static final long GROUP_CHECK_MS = 2_000;
    /** A node that completes no round for this long stops its units. They probably run elsewhere. */
    private static final long ISOLATION_LIMIT_MS = 30_000;

    private final ConnectSettings settings;
    private final String self;
    private final InternalTopics internalTopics;
    private final Workers workers;
    private final Predicate<StoredConnector> transactional;
    private final TaskGenerations generations;
    private final Periodic jobs = new Periodic();
    private final ExecutorService events = Threads.pool("connect-events", 4, 10_000);
    private volatile long lastRoundMs = Threads.nowMs();
    private volatile long leaseEndMs = Threads.nowMs();
    private long caughtUpNanos = System.nanoTime();

    Coordinator(
            ConnectSettings settings,
            String self,
            InternalTopics internalTopics,
            Workers workers,
            InstalledPlugins plugins) {
        this.settings = settings;
        this.self = self;
        this.internalTopics = internalTopics;
        this.workers = workers;
        transactional = connector ->
                settings.isExactlyOnce() && !plugins.type(connector.config()).equals("sink");
        generations = new TaskGenerations(internalTopics, workers, transactional);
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
        jobs.every(ROUND_MS, "placement", this::round);
        jobs.every(ROUND_MS / 2, "assignment", this::assign);
        jobs.every(ROUND_MS / 2, "status", this::publishStatus);
        jobs.every(GROUP_CHECK_MS, "take-over", () -> {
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
            internalTopics.leave();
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
        if (!placement.isEmpty() || !units().isEmpty() || !workers.reports().isEmpty()) {
            long sentMs = Threads.nowMs();
            internalTopics.writePlacement(List.of(placement.heartbeat()));
            leaseEndMs = Leases.endMs(sentMs, settings.sessionTimeoutMs());
            internalTopics.writePlacement(
                    placement.round(units(), workers.reports().keySet()));
        }
        lastRoundMs = Threads.nowMs();
    }

    private List<Unit> units() {
        return internalTopics.configs().connectors().stream()
                .flatMap(connector -> connector.units().stream())
                .toList();
    }

    private void assign() {
        boolean suspended = isSuspended();
        List<StoredConnector> connectors =
                suspended ? List.of() : internalTopics.configs().connectors();
        List<Assignment> next = connectors.stream().flatMap(this::assignments).toList();
        // A lost unit must be abandoned before the new assignments stop it cleanly.
        renewLeases(suspended);
        workers.assign(next, !connectors.isEmpty());
        generations.advance(connectors);
    }

    private boolean isSuspended() {
        return internalTopics.hasKafkaWorkers() || Threads.nowMs() - lastRoundMs > ISOLATION_LIMIT_MS;
    }

    private void renewLeases(boolean suspended) {
        workers.renewLeases(
                leaseEndMs,
                running -> suspended || internalTopics.placement().hasLost(running.unit(), running.epoch()));
    }

    private Stream<Assignment> assignments(StoredConnector connector) {
        return Assignment.of(connector, internalTopics.placement(), transactional.test(connector)).stream();
    }

    private void publishStatus() {
        if (!internalTopics.hasKafkaWorkers()) {
            Map<Unit, Status> local = new HashMap<>();
            workers.reports().forEach((unit, report) -> local.put(unit, report.status()));
            generations
                    .failures()
                    .forEach((name, failure) -> local.put(Unit.of(name), Status.of(Status.State.FAILED, failure)));
            internalTopics.writeStatus(internalTopics.statuses().updates(self, local, internalTopics.placement()));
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
