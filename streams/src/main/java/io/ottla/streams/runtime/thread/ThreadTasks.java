package io.ottla.streams.runtime.thread;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.TopicLookup;
import io.ottla.streams.runtime.group.MemberTasks;
import io.ottla.streams.runtime.group.Membership;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.restore.RestoreThread;
import io.ottla.streams.store.CacheBudget;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.StandbyUpdateListener.SuspendReason;
import org.apache.kafka.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks of one thread. They commit together, and after a failure they go back to their last commit together. */
final class ThreadTasks implements MemberTasks {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadTasks.class);

    private final Map<TaskId, LocalTask> open = new ConcurrentSkipListMap<>();
    private final Map<TaskId, ActiveTask> active = new ConcurrentSkipListMap<>();
    private final Instance app;
    private final LocalState state;
    private final RestoreThread restorer;
    private final Output output;
    private final CacheBudget budget;
    private final ThreadMetrics meters;
    private final Membership group;
    private final OffsetLookup lookup;
    private final Committer committer;

    /** The function creates the membership that gives these tasks their assignments. */
    ThreadTasks(
            Instance app,
            LocalState state,
            RestoreThread restorer,
            Output output,
            CacheBudget budget,
            ThreadMetrics meters,
            Function<MemberTasks, Membership> join) {
        this.app = app;
        this.state = state;
        this.restorer = restorer;
        this.output = output;
        this.budget = budget;
        this.meters = meters;
        group = join.apply(this);
        lookup = new OffsetLookup(app.time(), group.consumer());
        committer = new Committer(app, output, group.consumer());
    }

    Membership group() {
        return group;
    }

    @Override
    public Collection<LocalTask> open() {
        return open.values();
    }

    Collection<ActiveTask> active() {
        return active.values();
    }

    @Override
    public Set<TaskId> activeIds() {
        return active.keySet();
    }

    List<ActiveTask> running() {
        return active.values().stream().filter(ActiveTask::running).toList();
    }

    @Override
    public Set<TopicPartition> positionedInputs() {
        return active.values().stream()
                .filter(task -> !task.needsOffsets())
                .flatMap(task -> task.topicPartitions().stream())
                .collect(Collectors.toSet());
    }

    /** A task whose inputs have changed starts anew, on the same stores. */
    @Override
    public void retain(StickyAssignment.Share share, TaskMap taskMap) {
        release(task -> !share.active().contains(task.taskId())
                || !task.topicPartitions()
                        .equals(taskMap.inputs(
                                task.local().part(), task.taskId().partition())));
        closeCommitted(open.values().stream()
                .filter(task ->
                        !share.active().contains(task.id()) && !share.standby().contains(task.id()))
                .toList());
    }

    /** Opens, promotes and starts tasks as far as possible. Returns whether all active tasks run. */
    boolean advance(StickyAssignment.Share share, TaskMap taskMap) {
        openFree(share);
        share.standby().stream()
                .flatMap(this::opened)
                .filter(task -> !task.changelogs().isEmpty() && !restorer.holds(task))
                .forEach(restorer::follow);
        List<LocalTask> promoted = share.active().stream()
                .filter(id -> !active.containsKey(id))
                .flatMap(this::opened)
                .toList();
        // A standby that read on could pass the changelog ends that are looked up next, and seem corrupt.
        restorer.takeBack(promoted, SuspendReason.PROMOTED);
        for (LocalTask task : promoted) {
            active.put(
                    task.id(),
                    new ActiveTask(
                            app, task, taskMap.inputs(task.part(), task.id().partition()), group.consumer()));
        }
        try {
            lookup.run(active.values());
        } catch (InvalidOffsetException e) {
            group.resetOffsets(e);
        }
        active.values().forEach(task -> task.advance(restorer));
        return running().size() == share.active().size();
    }

    /** Opens the tasks that no thread of the instance has. */
    private void openFree(StickyAssignment.Share share) {
        List<TaskId> free = Stream.concat(share.standby().stream(), share.active().stream())
                .filter(id -> !state.isLocked(id))
                .toList();
        Map<String, Uuid> topicIds = free.isEmpty() ? Map.of() : changelogIds(free);
        for (TaskId id : free) {
            LocalTask task = new LocalTask(app, state, id, output, budget, topicIds);
            if (state.lock(task)) {
                open.put(id, task);
                task.open();
                meters.taskCreated();
            }
        }
    }

    /** They tell a changelog from an earlier one of its name, which matters only to files. Blocks. */
    private Map<String, Uuid> changelogIds(List<TaskId> tasks) {
        Set<String> topics = tasks.stream()
                .filter(_ -> state.directory().persistent())
                .flatMap(id -> app.part(id).changelogs().values().stream())
                .collect(Collectors.toSet());
        return Brokers.ids(TopicLookup.untilFound(
                app.time(),
                () -> app.brokers().describe(topics, new DescribeTopicsOptions()),
                found -> found.size() == topics.size()));
    }

    /** The open task. None while another thread of the instance has it. */
    private Stream<LocalTask> opened(TaskId id) {
        return Stream.ofNullable(open.get(id));
    }

    @Override
    public boolean commit() {
        return committer.commit(running());
    }

    /** Call right after a commit. The restore thread writes the checkpoints of the tasks that it holds. */
    void checkpoint() {
        for (LocalTask task : open.values()) {
            if (!restorer.holds(task)) {
                task.checkpoint();
            }
            deleteLibraryCopyOfStandby(task);
        }
    }

    private void deleteLibraryCopyOfStandby(LocalTask task) {
        if (!active.containsKey(task.id()) && task.readableAsStandby()) {
            task.deleteLibraryCopy();
        }
    }

    @Override
    public void releaseReaders(Collection<TopicPartition> inputs) {
        release(task -> !Collections.disjoint(task.topicPartitions(), inputs));
    }

    @Override
    public void release(Set<TaskId> ids) {
        release(task -> ids.contains(task.taskId()));
    }

    /** The second commit covers what processors write while they close. */
    private void release(Predicate<ActiveTask> leaving) {
        List<ActiveTask> tasks = active.values().stream().filter(leaving).toList();
        if (tasks.isEmpty()) {
            return;
        }
        commitOrFail();
        tasks.stream().filter(ActiveTask::running).forEach(ActiveTask::stop);
        commitOrFail();
        if (app.settings().exactlyOnce()) {
            // A standby sends nothing, so this is the last chance for writes that a store of the application holds
            // back.
            tasks.stream()
                    .filter(ActiveTask::running)
                    .forEach(task -> task.local().flushForeignStores());
            commitOrFail();
        }
        restorer.takeBack(tasks.stream().map(ActiveTask::local).toList(), SuspendReason.MIGRATED);
        Set<TopicPartition> assigned = group.consumer().assignment();
        for (ActiveTask task : tasks) {
            group.consumer()
                    .pause(task.topicPartitions().stream()
                            .filter(assigned::contains)
                            .toList());
            task.local().becomeStandby();
            active.remove(task.taskId());
            task.local().checkpoint();
        }
    }

    private void commitOrFail() {
        if (!commit()) {
            throw new TaskMigratedException("A rebalance prevented the last commit of a task");
        }
    }

    /** Commits and closes all tasks. */
    void closeAll() {
        release(task -> true);
        closeCommitted(List.copyOf(open.values()));
    }

    private void closeCommitted(List<LocalTask> tasks) {
        restorer.takeBack(tasks, SuspendReason.MIGRATED);
        for (LocalTask task : tasks) {
            task.checkpoint();
            deleteLibraryCopyOfStandby(task);
            close(task, false);
        }
    }

    /**
     * Goes back to the last commit. A task whose stores hold only committed data stays open as a standby, and needs no
     * restore. The others are closed without a checkpoint, and the files of damaged ones are deleted.
     *
     * @param interrupted whether the failure may have interrupted a write to a store
     */
    void rollBack(Set<TaskId> damaged, boolean interrupted) {
        restorer.takeBack(List.copyOf(open.values()), SuspendReason.MIGRATED);
        for (LocalTask task : open.values()) {
            if (damaged.contains(task.id()) || !keepAsStandby(task, interrupted)) {
                Utils.closeQuietly(() -> close(task, damaged.contains(task.id())), "task " + task.id());
            }
        }
    }

    private boolean keepAsStandby(LocalTask task, boolean interrupted) {
        ActiveTask was = active.remove(task.id());
        if (task.phase() == LocalTask.Phase.CLOSED || (was != null && !was.storesAreCommitted(interrupted))) {
            return false;
        }
        try {
            task.becomeStandby();
            // Processors can write while they close.
            if (task.hasUncommittedChanges()) {
                return false;
            }
            task.checkpoint();
            return true;
        } catch (RuntimeException | Error e) {
            LOG.warn("Task {} cannot keep its state open: {}", task.id(), e.toString());
            return false;
        }
    }

    /** Closes all tasks after a failure that ends the thread. */
    void abandon() {
        rollBack(Set.of(), true);
        open.values().forEach(task -> Utils.closeQuietly(() -> close(task, false), "task " + task.id()));
    }

    private void close(LocalTask task, boolean wipe) {
        try {
            task.close();
            if (wipe) {
                task.wipe();
            }
        } finally {
            active.remove(task.id());
            open.remove(task.id());
            state.unlock(task);
            meters.taskClosed();
        }
    }

    /** Whether the task is open here and all its stores have changelogs. */
    boolean canRestore(TaskId id) {
        LocalTask task = open.get(id);
        return task != null && task.restorable();
    }

    /** Deletes consumed records of repartition topics. A failed request is made up for by the next. */
    void purge() {
        Map<TopicPartition, RecordsToDelete> consumed = new HashMap<>();
        running()
                .forEach(task -> task.committedOffsets()
                        .forEach((input, offset) -> consumed.put(input, RecordsToDelete.beforeOffset(offset))));
        consumed.keySet().removeIf(input -> !app.plan().repartitionTopics().containsKey(input.topic()));
        if (!consumed.isEmpty()) {
            app.brokers().admin().deleteRecords(consumed);
        }
    }
}
