package io.ottla.streams.runtime;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.topology.Subtopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.TaskId;

/** The tasks of one thread. They commit together, and after a failure they are dropped together. */
final class ThreadTasks {
    final Map<TaskId, LocalTask> open = new ConcurrentSkipListMap<>();
    final Map<TaskId, ActiveTask> active = new ConcurrentSkipListMap<>();
    private final Instance app;
    private final Consumer<byte[], byte[]> consumer;
    private final Restorer restorer;
    private final Output output;
    private final CacheBudget budget;
    private final Sensor created;
    private final Sensor closed;
    private final OffsetLookup lookup;

    ThreadTasks(
            Instance app,
            Consumer<byte[], byte[]> consumer,
            Restorer restorer,
            Output output,
            CacheBudget budget,
            Sensor created,
            Sensor closed) {
        this.app = app;
        this.consumer = consumer;
        this.restorer = restorer;
        this.output = output;
        this.budget = budget;
        this.created = created;
        this.closed = closed;
        lookup = new OffsetLookup(app.time, consumer);
    }

    List<ActiveTask> running() {
        return active.values().stream()
                .filter(task -> task.local().phase == LocalTask.Phase.RUNNING)
                .toList();
    }

    long lag(LocalTask task) {
        return restorer.lag(task);
    }

    /** Closes what the assignment no longer has. A task whose inputs changed is opened anew. */
    void retain(GroupMessages.Answer answer) {
        release(task -> !answer.share().active().contains(task.taskId())
                || !task.topicPartitions()
                        .equals(answer.layout()
                                .inputs(task.local().part, task.taskId().partition())));
        for (LocalTask task : open.values()) {
            if (!answer.share().active().contains(task.id)
                    && !answer.share().standby().contains(task.id)) {
                task.checkpoint();
                close(task, false);
            }
        }
    }

    /** Opens, promotes and starts tasks as far as possible. Returns whether all active tasks run. */
    boolean advance(GroupMessages.Answer answer) {
        app.windowedKeys.decide(app);
        answer.share().standby().forEach(id -> acquire(id, true));
        for (TaskId id : answer.share().active()) {
            acquire(id, false);
            LocalTask task = open.get(id);
            if (task != null && !active.containsKey(id)) {
                // A standby that read on could pass the changelog ends that are looked up next, and seem corrupt.
                restorer.remove(task, StandbyUpdateListener.SuspendReason.PROMOTED);
                active.put(id, new ActiveTask(app, task, answer.layout().inputs(task.part, id.partition()), consumer));
            }
        }
        lookup.run(active.values());
        active.values().forEach(task -> task.advance(restorer));
        return running().size() == answer.share().active().size();
    }

    private void acquire(TaskId id, boolean standby) {
        if (app.tasks.containsKey(id)) {
            return;
        }
        Subtopology part = app.part(id);
        Map<TopicPartition, String> changelogs = new HashMap<>();
        part.changelogs().forEach((store, topic) -> changelogs.put(new TopicPartition(topic, id.partition()), store));
        LocalTask task = new LocalTask(app, id, part, changelogs, output, budget);
        if (app.tasks.putIfAbsent(id, task) != null) {
            return;
        }
        open.put(id, task);
        task.open();
        created.record();
        if (standby) {
            restorer.follow(task);
        }
    }

    /** Returns false if a rebalance postponed the commit. */
    boolean commit() {
        List<ActiveTask> running = running();
        running.forEach(task -> task.local().core().flushCaches());
        if (!output.pending() && running.stream().noneMatch(ActiveTask::changed)) {
            return true;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        running.forEach(task -> offsets.putAll(task.offsets()));
        try {
            output.commit(offsets, consumer);
        } catch (RebalanceInProgressException e) {
            return false;
        }
        running.forEach(task -> task.onCommit(offsets));
        return true;
    }

    /** Call right after a commit. */
    void checkpoint() {
        for (LocalTask task : open.values()) {
            if (app.exactlyOnce && task.phase == LocalTask.Phase.RUNNING) {
                task.flushStores();
            } else {
                task.checkpoint();
            }
            if (!active.containsKey(task.id)
                    && lag(task) <= app.config.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG)) {
                task.deleteLibraryCopy();
            }
        }
    }

    /** Commits and closes active tasks. The second commit covers what processors write while they close. */
    void release(Predicate<ActiveTask> leaving) {
        List<ActiveTask> tasks = active.values().stream().filter(leaving).toList();
        if (tasks.isEmpty()) {
            return;
        }
        commitOrFail();
        running().stream().filter(leaving).forEach(ActiveTask::stop);
        commitOrFail();
        for (ActiveTask task : tasks) {
            consumer.pause(task.topicPartitions().stream()
                    .filter(consumer.assignment()::contains)
                    .toList());
            task.local().checkpoint();
            close(task.local(), false);
        }
    }

    private void commitOrFail() {
        if (!commit()) {
            throw new TaskMigratedException("A rebalance prevented the last commit of a task");
        }
    }

    /** Closes all tasks without a commit or a checkpoint, and deletes the files of damaged ones. */
    void abandon(Predicate<TaskId> damaged) {
        open.values().forEach(task -> Utils.closeQuietly(() -> close(task, damaged.test(task.id)), "task " + task.id));
    }

    private void close(LocalTask task, boolean wipe) {
        try {
            task.close();
            if (wipe) {
                task.wipe();
            }
            restorer.remove(task, StandbyUpdateListener.SuspendReason.MIGRATED);
        } finally {
            Optional.ofNullable(active.remove(task.id)).ifPresent(ActiveTask::stopDriver);
            open.remove(task.id);
            app.tasks.remove(task.id);
            closed.record();
        }
    }

    /** Deletes consumed records of repartition topics. A failed request is made up for by the next. */
    void purge() {
        Map<TopicPartition, RecordsToDelete> consumed = new HashMap<>();
        running()
                .forEach(task -> task.committedOffsets()
                        .forEach((input, offset) -> consumed.put(input, RecordsToDelete.beforeOffset(offset))));
        consumed.keySet().removeIf(input -> !app.plan.repartitionTopics().containsKey(input.topic()));
        if (!consumed.isEmpty()) {
            app.admin.deleteRecords(consumed);
        }
    }

    /** Deletes the files of tasks that have not been here for the cleanup delay. */
    void deleteObsolete() {
        long before = app.time.milliseconds() - app.config.getLong(StreamsConfig.STATE_CLEANUP_DELAY_MS_CONFIG);
        for (TaskId id : app.directory.storedTasks()) {
            app.tasks.compute(id, (key, inUse) -> {
                if (inUse == null
                        && app.directory.folder(id.toString()).toFile().lastModified() < before) {
                    app.directory.wipe(id.toString());
                }
                return inUse;
            });
        }
    }
}
