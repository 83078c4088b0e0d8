package io.ottla.connect.node;

import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.GenerationGate;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Threads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits the tasks that this node's connectors generate, and fences their predecessors (KIP-618). Thread-safe. */
public final class TaskGenerations {
    private static final Logger log = LoggerFactory.getLogger(TaskGenerations.class);
    private static final long RETRY_MS = 2_000;

    private final InternalTopics internalTopics;
    private final Workers workers;
    private final ConfigSignatures signatures;
    private final Predicate<StoredConnector> transactional;
    private final Map<String, Message.TaskConfigs> generated = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final ExecutorService pool = Threads.pool("connect-task-generations", 8, 100_000);
    private volatile Map<String, Long> open = Map.of();

    TaskGenerations(
            InternalTopics internalTopics,
            Workers workers,
            ConfigSignatures signatures,
            Predicate<StoredConnector> transactional) {
        this.signatures = signatures;
        this.internalTopics = internalTopics;
        this.workers = workers;
        this.transactional = transactional;
    }

    /** Fences the producers of earlier generations, if the connector has any. Blocks. */
    public void fence(StoredConnector connector) {
        if (needsFencing(connector)) {
            if (connector.producersToFence() > 0) {
                workers.invoke(
                        Message.Operation.FENCE, connector.name(), connector.config(), connector.producersToFence());
            }
            internalTopics.change(
                    connector.name(),
                    latest -> latest.map(now ->
                                    ConfigRecords.fenced(now, connector.tasks().version()))
                            .orElse(List.of()));
        }
    }

    /** Whether the {@link GenerationGate} is open for the connector's last generation. A stop is a generation without tasks. */
    public boolean formerTasksHaveEnded(StoredConnector connector) {
        return open.getOrDefault(connector.name(), -2L) == connector.tasks().version();
    }

    void offer(Message.TaskConfigs tasks) {
        generated.put(tasks.connector(), tasks);
    }

    /** Why a connector's tasks cannot be committed or fenced, by its name. */
    Map<String, String> failures() {
        return failures;
    }

    /** Starts the outstanding work in the background. {@code open} has the generations whose former tasks have ended. */
    void advance(List<StoredConnector> connectors, Map<String, Long> open) {
        this.open = open;
        // An earlier fence would abort the last transaction of those tasks.
        Predicate<StoredConnector> due = connector ->
                needsFencing(connector) && (connector.fencing().taskCount() == 0 || formerTasksHaveEnded(connector));
        generated.keySet().removeIf(name -> !owns(name));
        failures.keySet().removeIf(name -> !owns(name));
        for (StoredConnector connector : connectors) {
            String name = connector.name();
            if (owns(name)
                    && (generated.containsKey(name) || failures.containsKey(name) || due.test(connector))
                    && busy.add(name)) {
                pool.execute(() -> commitAndFence(name, due));
            }
        }
    }

    void stop() {
        pool.shutdownNow();
    }

    private void commitAndFence(String name, Predicate<StoredConnector> due) {
        try {
            Message.TaskConfigs tasks = generated.get(name);
            if (tasks != null) {
                Function<Optional<StoredConnector>, List<Entry>> records =
                        latest -> latest.map(now -> signatures.generated(now, tasks.version(), tasks.configs()))
                                .orElse(List.of());
                if (!records.apply(internalTopics.currentConfigs().connector(name))
                        .isEmpty()) {
                    internalTopics.change(name, records);
                }
                generated.remove(name, tasks);
            }
            internalTopics.currentConfigs().connector(name).filter(due).ifPresent(this::fence);
            failures.remove(name);
        } catch (RuntimeException e) {
            String failure = "Cannot commit or fence the tasks of connector " + name + "; retrying: " + e.getMessage();
            if (!pool.isShutdown() && failures.put(name, failure) == null) {
                log.warn("{}", failure);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
        } finally {
            busy.remove(name);
        }
    }

    private boolean owns(String name) {
        return internalTopics.placement().epoch(Unit.of(name)).isPresent();
    }

    private boolean needsFencing(StoredConnector connector) {
        return !connector.isFenced() && transactional.test(connector);
    }
}
