package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.streams.ClientInstanceIds;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.ThreadMetadata;
import org.apache.kafka.streams.processor.TaskId;

/** Describes the threads and clients of an instance. Thread-safe. */
public record ThreadReports(Supervisor supervisor) {
    private static final long BLOCKED_AFTER_MS = 10_000;

    private record Report(
            String threadName,
            String threadState,
            Set<TaskMetadata> activeTasks,
            Set<TaskMetadata> standbyTasks,
            String consumerClientId,
            String restoreConsumerClientId,
            Set<String> producerClientIds,
            String adminClientId)
            implements ThreadMetadata {}

    private record Standby(
            TaskId taskId,
            Set<TopicPartition> topicPartitions,
            Map<TopicPartition, Long> committedOffsets,
            Map<TopicPartition, Long> endOffsets,
            Optional<Long> timeCurrentIdlingStarted)
            implements TaskMetadata {}

    private record Ids(
            Optional<Uuid> admin, Map<String, Uuid> consumerInstanceIds, Map<String, Uuid> producerInstanceIds)
            implements ClientInstanceIds {
        @Override
        public Uuid adminInstanceId() {
            return admin.orElseThrow(() ->
                    new IllegalStateException("The admin client has no instance id; set enable.metrics.push=true"));
        }
    }

    /** The state and the tasks of each stream thread. */
    public Set<ThreadMetadata> threads() {
        return supervisor.threads().stream().map(this::report).collect(Collectors.toSet());
    }

    private ThreadMetadata report(StreamThread thread) {
        Instance app = supervisor.instance();
        ThreadTasks tasks = thread.tasks();
        Set<TaskMetadata> standby = tasks.open().stream()
                .filter(task -> !tasks.activeIds().contains(task.id())
                        && !task.changelogs().isEmpty())
                .map(task -> new Standby(
                        task.id(),
                        app.taskMap().inputs(task.part(), task.id().partition()),
                        Map.of(),
                        Map.of(),
                        Optional.empty()))
                .collect(Collectors.toSet());
        String name = thread.getName();
        return new Report(
                name,
                thread.phase().name(),
                Set.copyOf(tasks.active()),
                standby,
                name + "-consumer",
                name + "-restore-consumer",
                Set.of(name + "-producer"),
                app.clientId() + "-admin");
    }

    private Stream<ActiveTask> active() {
        return supervisor.threads().stream().flatMap(thread -> thread.tasks().active().stream());
    }

    /** The input offsets that each active task has not committed, as of its last fetch. */
    public Map<TaskId, Long> lags() {
        return active().collect(Collectors.toMap(ActiveTask::taskId, ActiveTask::lag, Long::max));
    }

    /** The active tasks of threads that the group cannot have expelled yet. */
    public Set<TaskId> ownedTasks() {
        return supervisor.threads().stream()
                .filter(thread -> thread.group().ownsTasks())
                .flatMap(thread -> thread.tasks().activeIds().stream())
                .collect(Collectors.toSet());
    }

    /** Why a running instance does less than it should, if it does. */
    public Optional<String> obstacle() {
        return Stream.of(
                        active().filter(task -> task.busyMs() >= BLOCKED_AFTER_MS)
                                .map(task ->
                                        "task " + task.taskId() + " has been blocked for " + task.busyMs() + " ms"),
                        supervisor.threads().stream()
                                .filter(thread -> thread.group().sincePollMs() >= BLOCKED_AFTER_MS)
                                .map(thread ->
                                        thread.getName() + " has not polled for at least " + BLOCKED_AFTER_MS + " ms"),
                        supervisor.threads().stream()
                                .map(thread -> thread.group().notice())
                                .filter(text -> !text.isEmpty()))
                .flatMap(reasons -> reasons)
                .findFirst();
    }

    private Map<String, Consumer<?, ?>> consumers() {
        Map<String, Consumer<?, ?>> all = new HashMap<>();
        for (StreamThread thread : supervisor.threads()) {
            all.put(thread.getName() + "-consumer", thread.group().consumer());
            all.put(thread.getName() + "-restore-consumer", thread.restorer().consumer());
        }
        supervisor.global().ifPresent(global -> all.put(global.getName() + "-global-consumer", global.consumer()));
        return all;
    }

    private Map<String, Producer<?, ?>> producers() {
        Map<String, Producer<?, ?>> all = new HashMap<>();
        supervisor
                .threads()
                .forEach(thread -> thread.output()
                        .client()
                        .ifPresent(producer -> all.put(thread.getName() + "-producer", producer)));
        return all;
    }

    /** The metrics of the engine and of all its clients. */
    public Map<MetricName, Metric> metrics() {
        Map<MetricName, Metric> all =
                new LinkedHashMap<>(supervisor.instance().metrics().metrics());
        all.putAll(supervisor.instance().brokers().admin().metrics());
        consumers().values().forEach(consumer -> all.putAll(consumer.metrics()));
        producers().values().forEach(producer -> all.putAll(producer.metrics()));
        return Collections.unmodifiableMap(all);
    }

    /** The telemetry ids of the clients. Clients that push no metrics have none. */
    public ClientInstanceIds instanceIds(Duration timeout) {
        var timer = supervisor.instance().time().timer(timeout);
        Function<Function<Duration, Uuid>, Optional<Uuid>> ask = client -> {
            timer.update();
            try {
                return Optional.ofNullable(client.apply(Duration.ofMillis(timer.remainingMs())));
            } catch (IllegalStateException pushDisabled) {
                return Optional.empty();
            }
        };
        Ids ids = new Ids(
                ask.apply(supervisor.instance().brokers().admin()::clientInstanceId), new HashMap<>(), new HashMap<>());
        producers()
                .forEach((name, producer) -> ask.apply(producer::clientInstanceId)
                        .ifPresent(id -> ids.producerInstanceIds().put(name, id)));
        consumers()
                .forEach((name, consumer) -> ask.apply(consumer::clientInstanceId)
                        .ifPresent(id -> ids.consumerInstanceIds().put(name, id)));
        return ids;
    }
}
