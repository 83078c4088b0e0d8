package io.ottla.streams.runtime;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.Origin;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls, restores, processes and commits. After fencing or a time-out it drops its tasks and rejoins. */
final class StreamThread extends Thread {
    private static final Logger LOG = LoggerFactory.getLogger(StreamThread.class);
    static final long CHECKPOINT_MS = 30_000;
    private static final long SLICE_MS = 20;
    /** Short, so that an unreachable changelog takes little time from running tasks. */
    private static final long BUSY_RESTORE_WAIT_MS = 5;

    final int index;
    final CacheBudget budget = new CacheBudget(0);
    final Membership group;
    final Output output;
    final Consumer<byte[], byte[]> restoreConsumer;
    volatile String phase = "CREATED";
    volatile boolean stopping;
    private volatile org.apache.kafka.clients.consumer.CloseOptions closing =
            org.apache.kafka.clients.consumer.CloseOptions.timeout(Duration.ofSeconds(30));
    private final Instance app;
    private final Supervisor supervisor;
    private final Restorer restorer;
    private final ThreadTasks tasks;
    private final ThreadMetrics meters;
    private final Interval commitTimer;
    private final Interval checkpointTimer;
    private final Interval purgeTimer;
    private final Warmups warmups;
    private final Retries retries = new Retries();
    private boolean busy;

    StreamThread(Instance app, Supervisor supervisor, int index) {
        super(app.clientId + "-StreamThread-" + index);
        setDaemon(false);
        this.app = app;
        this.supervisor = supervisor;
        this.index = index;
        if (!app.needsInputBytes()) {
            budget.trimOrigins(Origin::withoutBytes);
        }
        meters = new ThreadMetrics(app, getName());
        commitTimer = new Interval(app.time, app.config.getLong(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG));
        warmups = new Warmups(
                app.config.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                app.config.getLong(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG));
        checkpointTimer = new Interval(app.time, CHECKPOINT_MS);
        purgeTimer = new Interval(app.time, app.config.getLong(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG));
        output = new Output(app, getName(), index, app.config.productionExceptionHandler());
        restoreConsumer = app.clients.getRestoreConsumer(
                ClientDefaults.consumer(app.config.getRestoreConsumerConfigs(getName() + "-restore-consumer")));
        restorer = new Restorer(app, restoreConsumer);
        try {
            group = new Membership(
                    app,
                    getName(),
                    index,
                    consumer -> new ThreadTasks(
                            app,
                            consumer,
                            restorer,
                            output,
                            budget,
                            meters.group.calls("task-created"),
                            meters.group.calls("task-closed")));
        } catch (RuntimeException e) {
            restoreConsumer.close();
            throw e;
        }
        tasks = group.tasks;
        meters.watch(this);
    }

    void requestStop(CloseOptions.@Nullable GroupMembershipOperation membership) {
        if (membership != null) {
            closing = org.apache.kafka.clients.consumer.CloseOptions.groupMembershipOperation(
                    org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation.valueOf(membership.name()));
        }
        stopping = true;
    }

    @Override
    public void run() {
        try {
            while (!stopping) {
                try {
                    session();
                } catch (ProtocolChoice.NotOffered e) {
                    app.streamsGroup = false;
                    if (!stopping) {
                        supervisor.addThread();
                        stopping = true;
                    }
                } catch (RuntimeException e) {
                    recover(e);
                }
            }
        } catch (RuntimeException | Error e) {
            abandon(id -> false);
            Utils.closeQuietly(output, "producer");
            stopping = true;
            supervisor.failed(e, true, group::announceShutdown);
        } finally {
            closeClients();
            supervisor.ended(this);
        }
    }

    private void session() {
        enter("STARTING");
        output.connect();
        group.subscribe();
        while (!stopping) {
            round();
        }
        phase = "PENDING_SHUTDOWN";
        // A rebalance in progress refuses commits, so give it 10 s to finish.
        Interval patience = new Interval(app.time, 10_000);
        while (!tasks.running().isEmpty() && !(group.mayCommit() && tasks.commit()) && !patience.due()) {
            group.consumer.pause(group.consumer.assignment());
            group.poll(Duration.ofMillis(SLICE_MS));
        }
        tasks.release(task -> true);
        tasks.checkpoint();
        tasks.abandon(id -> false);
    }

    private void round() {
        boolean restoring = tasks.running().size() < tasks.active.size();
        // A poll without a wait reads only one socket buffer, so wait on the changelogs while they have records.
        boolean catchingUp = (restoring && !busy) || restorer.behind();
        long restoreWaitMs = busy ? BUSY_RESTORE_WAIT_MS : SLICE_MS;
        long start = app.time.milliseconds();
        var records = group.poll(
                Duration.ofMillis(busy ? 0 : catchingUp ? 1 : app.config.getLong(StreamsConfig.POLL_MS_CONFIG)));
        meters.polls.record(since(start));
        meters.pollSizes.record(records.count());
        tasks.running().forEach(task -> task.add(records));
        GroupMessages.Answer answer = group.answer();
        if (answer == null || group.justAssigned()) {
            enter("PARTITIONS_ASSIGNED");
        }
        long restoreStart = app.time.milliseconds();
        int restored = restorer.poll(Duration.ofMillis(catchingUp ? restoreWaitMs : 0));
        busy = restored > 0;
        if (busy) {
            meters.restored(restored, since(restoreStart), restoring);
        }
        if (busy && restoring) {
            // Restoring does not count against task.timeout.ms.
            retries.discount(app.time.milliseconds() - start);
        }
        if (answer != null) {
            enter(group.advance(answer) && answer.settled() ? "RUNNING" : "PARTITIONS_ASSIGNED");
            if (app.host.isPresent()) {
                markReadable(answer.share().standby());
            }
            if (warmedUp(answer)) {
                group.consumer.enforceRebalance("a warm-up copy is ready");
            }
        }
        if (group.mayCommit()) {
            if (!app.paused) {
                tasks.running().forEach(this::process);
            }
            output.check();
            if (commitTimer.due()
                    || tasks.running().stream()
                            .anyMatch(task -> task.local().core().commitRequested())) {
                commit();
            }
        }
        tasks.running().forEach(ActiveTask::throttle);
    }

    private void markReadable(Set<TaskId> standbys) {
        for (LocalTask task : tasks.open.values()) {
            if (!task.firstCatchUp.done() && standbys.contains(task.id)) {
                task.firstCatchUp.observe(LocalTask.sum(task.positions), restorer.lag(task));
            }
        }
    }

    private boolean warmedUp(GroupMessages.Answer answer) {
        Set<TaskId> assigned = answer.share().warmup();
        boolean any = false;
        for (LocalTask task : tasks.open.values()) {
            boolean ready = (task.caughtUp || assigned.contains(task.id)) && warmups.acceptable(restorer.lag(task));
            task.caughtUp = ready;
            any |= ready && assigned.contains(task.id);
        }
        return warmups.rebalanceDue(assigned, any, app.time.milliseconds() - group.assignedAtMs());
    }

    private void process(ActiveTask task) {
        long start = app.time.milliseconds();
        int count = task.process(start + SLICE_MS);
        if (count > 0) {
            busy = true;
            meters.processed(count, since(start));
            task.local().core().meters().busy.record(since(start));
        }
        start = app.time.milliseconds();
        if (task.local().core().punctuateWallClock()) {
            meters.punctuations.record(since(start));
        }
    }

    private void commit() {
        long start = app.time.milliseconds();
        boolean progress = output.pending();
        if (!tasks.commit()) {
            return;
        }
        meters.commits.record(since(start));
        if (progress || (phase.equals("RUNNING") && since(group.assignedAtMs()) > CHECKPOINT_MS)) {
            retries.reset();
        }
        if (purgeTimer.due()) {
            tasks.purge();
        }
        if (checkpointTimer.due()) {
            long checkpointStart = app.time.milliseconds();
            tasks.checkpoint();
            meters.checkpoints.record(since(checkpointStart));
            if (supervisor.state() == KafkaStreams.State.RUNNING) {
                tasks.deleteObsolete();
            }
        }
    }

    private double since(long startMs) {
        return (double) (app.time.milliseconds() - startMs);
    }

    private void recover(RuntimeException error) {
        Optional<TaskId> damaged = Failures.damagedTask(error);
        if (damaged.equals(Optional.of(GlobalThread.TASK))) {
            app.globalStateDamaged = true;
        }
        if (damaged.isPresent()
                && damaged.map(tasks.open::get).filter(LocalTask::restorable).isEmpty()) {
            throw error;
        }
        Set<TaskId> corruptTasks = error instanceof TaskCorruptedException corrupted
                ? corrupted.corruptedTasks()
                : damaged.map(id -> Set.of(id)).orElse(Set.of());
        if (!Failures.fenced(error)) {
            boolean corrupt = damaged.isPresent() || error instanceof TaskCorruptedException;
            if (!corrupt && !(error instanceof RetriableException)) {
                throw error;
            }
            long timeoutMs = app.config.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG);
            if (!retries.allow(corruptTasks, app.time.milliseconds(), timeoutMs)) {
                throw new StreamsException("No progress within task.timeout.ms: " + error.getMessage(), error);
            }
        }
        supervisor.remember(error);
        supervisor.restarts.incrementAndGet();
        LOG.warn("{} resumes from its last commit: {}", getName(), error.getMessage());
        abandon(corruptTasks::contains);
        output.close();
        app.time.sleep(app.config.getLong(StreamsConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG));
    }

    /** Leaves the running state first, so that queries fail instead of missing these partitions. */
    private void abandon(Predicate<TaskId> wipe) {
        enter("PARTITIONS_REVOKED");
        tasks.abandon(wipe);
    }

    private void enter(String next) {
        if (!phase.equals(next)) {
            phase = next;
            supervisor.refresh();
        }
    }

    void closeClients() {
        Utils.closeQuietly(output, "producer");
        Utils.closeQuietly(() -> group.consumer.close(closing), "consumer");
        Utils.closeQuietly(restoreConsumer, "restore consumer");
        meters.group.remove();
        phase = "DEAD";
    }
}
