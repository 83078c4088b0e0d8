package io.ottla.streams.runtime.query;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.thread.Supervisor;
import io.ottla.streams.runtime.thread.ThreadReports;
import io.ottla.streams.topology.Subtopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;

/** What a {@link Host} sees of one instance. Thread-safe. */
public final class HostedInstance {

    private final Instance app;
    private final LocalState state;
    private final Supervisor supervisor;
    private final ThreadReports threads;
    private final TopologyDescription topology;
    private volatile boolean stopRequested;

    /** A task. Its lag is the number of input offsets after the last commit, as of the last fetch. */
    public record TaskStatus(String id, String state, long lag) {}

    /** A readable copy of one partition of a store, with its next changelog offset. */
    public record Copy(int partition, boolean active, long position, StateStore store, IsolationLevel isolation) {}

    /** A store. Its topics are the changelog or else the inputs. It has no partitions before the first assignment. */
    public record Store(
            int partitions, List<String> topics, boolean logged, boolean threadSafeSerdes, List<Copy> copies) {}

    /** Wraps an instance that has not started. */
    public HostedInstance(Supervisor supervisor, TopologyDescription topology) {
        app = supervisor.instance();
        state = supervisor.localState();
        threads = new ThreadReports(supervisor);
        this.supervisor = supervisor;
        this.topology = topology;
    }

    /** The group that the instance belongs to. */
    public String applicationId() {
        return app.settings().applicationId();
    }

    /** The topology as the application built it. */
    public TopologyDescription topology() {
        return topology;
    }

    /** The state that the application sees. */
    public KafkaStreams.State state() {
        return supervisor.state();
    }

    /** How often a thread was replaced or resumed from its last commit. */
    public int restarts() {
        return supervisor.restarts();
    }

    /** The last failure in one line, or an empty text. */
    public String lastError() {
        return supervisor.lastError();
    }

    /** Why the instance does not process normally, or an empty text. */
    public String reason() {
        return switch (state()) {
            case CREATED -> "the application has not called start()";
            case PENDING_ERROR, ERROR -> lastError();
            case PENDING_SHUTDOWN, NOT_RUNNING -> "stopped on request";
            case REBALANCING -> whyRebalancing();
            case RUNNING -> threads.obstacle().orElse(app.isPaused() ? "paused by the application" : "");
        };
    }

    private String whyRebalancing() {
        if (app.plan().global() != null && state.globalStores().isEmpty()) {
            return "loading the global stores from the brokers";
        }
        return state.tasks().stream().anyMatch(task -> task.phase() == LocalTask.Phase.RESTORING)
                ? "restoring state from the changelogs"
                : "waiting for the brokers or for an assignment";
    }

    /** The open tasks, by id. */
    public List<TaskStatus> tasks() {
        Map<TaskId, Long> lags = threads.lags();
        return state.tasks().stream()
                .map(task ->
                        new TaskStatus(task.id().toString(), task.phase().name(), lags.getOrDefault(task.id(), 0L)))
                .toList();
    }

    /** All stores of the topology, by name. */
    public List<String> storeNames() {
        return app.parts()
                .flatMap(part -> part.stores().keySet().stream())
                .sorted()
                .toList();
    }

    /** Empty if the topology has no such store. */
    public Optional<Store> store(String name) {
        return app.parts()
                .filter(part -> part.stores().containsKey(name))
                .findFirst()
                .map(part -> {
                    String changelog = part.changelogs().get(name);
                    TaskMap taskMap = app.taskMap();
                    List<String> topics = changelog == null
                            ? taskMap.partitions().keySet().stream()
                                    .filter(part::reads)
                                    .toList()
                            : List.of(changelog);
                    return new Store(
                            part.global() ? 1 : taskMap.taskCount(part),
                            topics,
                            changelog != null && !app.plan().reprocesses(name),
                            app.settings().threadSafeSerdes(),
                            copies(part, name));
                });
    }

    private List<Copy> copies(Subtopology part, String name) {
        StateStore global = state.globalStores().get(name);
        if (global != null) {
            return List.of(new Copy(0, true, 0, global, IsolationLevel.READ_UNCOMMITTED));
        }
        List<Copy> copies = new ArrayList<>();
        Set<TaskId> owned = threads.ownedTasks();
        for (LocalTask task : state.tasks()) {
            boolean running = task.phase() == LocalTask.Phase.RUNNING;
            if (task.part().id() == part.id()
                    && (running
                            || (task.readableAsStandby() && part.changelogs().containsKey(name)))) {
                int partition = task.id().partition();
                long position =
                        task.position(new TopicPartition(part.changelogs().getOrDefault(name, ""), partition));
                Optional.ofNullable(task.core().stores().get(name))
                        .ifPresent(store -> copies.add(new Copy(
                                partition,
                                running && owned.contains(task.id()),
                                position,
                                store,
                                app.settings().queryIsolation())));
            }
        }
        return copies;
    }

    /** A consumer without a group that has the application's credentials. The caller closes it. */
    public Consumer<byte[], byte[]> newChangelogConsumer() {
        return app.clients()
                .getRestoreConsumer(
                        app.config().getRestoreConsumerConfigs(app.clientId() + "-changes-" + UUID.randomUUID()));
    }

    /** Begins to stop on an operator's request. */
    public void requestStop() {
        stopRequested = true;
        stop(Duration.ZERO);
    }

    /** Whether an operator has asked the instance to stop. */
    public boolean stopRequested() {
        return stopRequested;
    }

    /** Commits and stops. Returns whether that has finished within the timeout. */
    public boolean stop(Duration timeout) {
        return supervisor.close(timeout.toMillis(), null);
    }
}
