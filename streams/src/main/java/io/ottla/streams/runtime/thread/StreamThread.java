package io.ottla.streams.runtime.thread;

import static org.apache.kafka.streams.processor.internals.StreamThread.runLoop;

import io.ottla.streams.runtime.Failures;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.Worker;
import io.ottla.streams.runtime.group.Answer;
import io.ottla.streams.runtime.group.Membership;
import io.ottla.streams.runtime.group.ProtocolChoice;
import io.ottla.streams.runtime.restore.GlobalStores;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.RestoreThread;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.Origin;
import io.ottla.streams.topology.Subtopology;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls, processes and commits. After fencing or a time-out it goes back to its last commit and rejoins. */
final class StreamThread extends Worker {
    /** The life cycle of a thread. The names and their order are Kafka's, because applications and metrics see them. */
    enum Phase {
        CREATED,
        STARTING,
        PARTITIONS_REVOKED,
        PARTITIONS_ASSIGNED,
        RUNNING,
        PENDING_SHUTDOWN,
        DEAD
    }

    private static final Logger LOG = LoggerFactory.getLogger(StreamThread.class);

    /** The longest poll while a task is about to start. */
    private static final long STARTING_POLL_MS = 10;

    /** How long a stop waits for a rebalance in progress, which refuses commits. */
    private static final long LAST_COMMIT_MS = 10_000;

    private static final long REFUSED_POLL_MS = 50;
    private static final long INPUT_CHECK_MS = 5000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final Instance app;
    private final LocalState state;
    private final Supervisor supervisor;
    private final int index;
    private final CacheBudget budget = new CacheBudget(0);
    private final ThreadMetrics meters;
    private final Output output;
    private final Pace pace;
    private final RestoreThread restorer;
    private final ThreadTasks tasks;
    private final Membership group;
    private final Interval commits;
    private final Interval checkpoints;
    private final Interval purges;
    private final Interval inputChecks;
    private final Retries retries = new Retries();
    private volatile Phase phase = Phase.CREATED;
    private volatile boolean stopping;
    private volatile boolean refused;
    private volatile long maxUncommittedBytes = Long.MAX_VALUE;
    private volatile CloseOptions closing = CloseOptions.timeout(CLOSE_TIMEOUT);

    /** Whether the last round processed records. */
    private boolean busy;

    private long restoredRecords;

    /** A session lasts from joining the group to the stop or the next failure. */
    private boolean inSession;

    /** Limits the wait for the last commit. Null until the session begins to end. */
    private @Nullable Interval patience;

    StreamThread(Instance app, LocalState state, Supervisor supervisor, int index) {
        super(app.scheduler(), app.clientId() + "-StreamThread-" + index);
        setDaemon(false);
        this.app = app;
        this.state = state;
        this.supervisor = supervisor;
        this.index = index;
        if (!app.settings().needsInputBytes()) {
            budget.trimOrigins(Origin::withoutBytes);
        }
        commits = new Interval(app.time(), app.settings().commitIntervalMs());
        checkpoints = new Interval(app.time(), Settings.CHECKPOINT_MS);
        purges = new Interval(app.time(), app.settings().purgeIntervalMs());
        inputChecks = new Interval(app.time(), INPUT_CHECK_MS);
        output = new Output(app, getName(), index, app.config().productionExceptionHandler(), () -> group().maySend());
        meters = new ThreadMetrics(app, getName());
        restorer = new RestoreThread(app, state, getName());
        try {
            tasks = new ThreadTasks(
                    app,
                    state,
                    restorer,
                    output,
                    budget,
                    meters,
                    own -> new Membership(app, state, getName(), index, own));
        } catch (RuntimeException e) {
            restorer.close();
            meters.remove();
            throw e;
        }
        group = tasks.group();
        pace = new Pace(app, supervisor.backlogs(), output, getName());
        meters.watch(this);
    }

    int index() {
        return index;
    }

    Phase phase() {
        return phase;
    }

    boolean stopping() {
        return stopping;
    }

    /** Takes its share of the heap for caches and transactions. */
    void shareMemoryWith(int threads) {
        budget.resize(app.settings().cacheBytes() / threads);
        maxUncommittedBytes = app.settings().uncommittedBytes() / threads;
    }

    ThreadTasks tasks() {
        return tasks;
    }

    Membership group() {
        return group;
    }

    Output output() {
        return output;
    }

    RestoreThread restorer() {
        return restorer;
    }

    /** Without a choice, the thread leaves its group unless it is a static member. */
    void requestStop(org.apache.kafka.streams.CloseOptions.@Nullable GroupMembershipOperation membership) {
        if (membership != null && !refused) {
            var chosen = CloseOptions.GroupMembershipOperation.valueOf(membership.name());
            boolean remains = chosen == CloseOptions.GroupMembershipOperation.DEFAULT && !app.streamsGroup();
            closing = CloseOptions.groupMembershipOperation(
                    remains ? CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP : chosen);
        }
        stopping = true;
    }

    @Override
    public boolean step() {
        boolean more = false;
        try {
            if (inSession || !stopping) {
                runLoop(this::attempt);
                more = true;
            } else {
                // Tasks are left open if the stop came during a recovery.
                tasks.abandon();
            }
        } catch (Throwable e) {
            // Processors written in Scala or Kotlin throw checked exceptions too.
            fail(e);
        } finally {
            if (!more) {
                closeClients();
                supervisor.ended(this);
            }
        }
        return more;
    }

    private void fail(Throwable error) {
        enter(Phase.PARTITIONS_REVOKED);
        tasks.abandon();
        Utils.closeQuietly(output, "producer");
        if (error instanceof TopologyException || error instanceof MissingSourceTopicException) {
            // A restart would be refused again. A static member that stayed would keep its tasks, or lead the group.
            closing = CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
            refused = true;
            supervisor.refused();
        }
        stopping = true;
        supervisor.failed(error, true, group::announceShutdown);
    }

    private void attempt() {
        boolean joined = inSession;
        inSession = false;
        try {
            inSession = joined ? proceed() : enterGroup();
        } catch (ProtocolChoice.Outdated e) {
            if (!stopping) {
                supervisor.addThread();
                stopping = true;
            }
        } catch (MissingSourceTopicException e) {
            if (!stopping) {
                throw e;
            }
        } catch (RuntimeException e) {
            recover(e);
        }
    }

    private boolean enterGroup() {
        enter(Phase.STARTING);
        if (!supervisor.mayJoin()) {
            app.time().sleep(REFUSED_POLL_MS);
            return false;
        }
        output.connect();
        supervisor.earlierRuns().findLayout();
        group.subscribe();
        return true;
    }

    /** Returns false once the tasks are closed after a stop. */
    private boolean proceed() {
        if (!stopping) {
            round();
            return true;
        }
        if (patience == null) {
            phase = Phase.PENDING_SHUTDOWN;
            patience = new Interval(app.time(), LAST_COMMIT_MS);
        }
        if (tasks.running().isEmpty() || (group.mayCommit() && tasks.commit()) || patience.due()) {
            tasks.closeAll();
            return false;
        }
        group.consumer().pause(group.consumer().assignment());
        group.poll(Duration.ofMillis(Pace.SLICE_MS));
        return true;
    }

    private void round() {
        long startMs = app.time().milliseconds();
        poll();
        checkRestorer(startMs);
        Answer answer = group.answer();
        if (answer == null || group.justAssigned()) {
            enter(Phase.PARTITIONS_ASSIGNED);
        }
        if (answer != null) {
            if (group.justAssigned()) {
                pace.expect(answer.share().active(), tasks.activeIds());
            }
            supervisor.earlierRuns().findPlacement();
            supervisor.retention().raiseOnce();
            enter(
                    tasks.advance(answer.share(), answer.taskMap()) && answer.settled()
                            ? Phase.RUNNING
                            : Phase.PARTITIONS_ASSIGNED);
            group.promoteWarmups(answer.share().warmup());
        }
        List<ActiveTask> running = tasks.running();
        busy = false;
        if (group.mayProcess()) {
            processAndCommit(running);
        }
        Set<TopicPartition> paused = group.consumer().paused();
        running.forEach(task -> task.throttle(paused));
        if (inputChecks.due()) {
            new DeletedInputs(app, group.consumer())
                    .requireNamedTopics(group.consumer().assignment());
        }
    }

    private void poll() {
        long waitMs = phase == Phase.RUNNING
                ? app.settings().pollMs()
                : Math.min(STARTING_POLL_MS, app.settings().pollMs());
        if (pace.waitsForThread() && group.mayProcess()) {
            waitMs = Math.min(1, waitMs);
        }
        long startMs = app.time().milliseconds();
        var records = group.poll(Duration.ofMillis(busy ? 0 : waitMs));
        meters.polled(records.count(), since(startMs));
        tasks.running().forEach(task -> task.add(records));
    }

    private void checkRestorer(long roundStartMs) {
        if (restorer.failed() && group.mayCommit()) {
            // The running tasks keep their state through the recovery if they have committed.
            tasks.commit();
        }
        restorer.check();
        long records = restorer.records();
        if (records > restoredRecords && phase != Phase.RUNNING) {
            // Restoring does not count against task.timeout.ms.
            retries.discount(since(roundStartMs));
        }
        restoredRecords = records;
    }

    /** Stores whose transactions are full force a commit. Until that succeeds, nothing is processed. */
    private void processAndCommit(List<ActiveTask> running) {
        long room = roomInTransactions(running);
        for (Pace.Turn turn : pace.turns(tasks.active())) {
            if (!app.mayProcess() || !group.mayProcess() || (room < 0 && !commit())) {
                break;
            }
            room = room < 0 ? roomInTransactions(running) : room;
            long before = turn.uncommittedBytes();
            process(turn, room);
            room -= turn.uncommittedBytes() - before;
        }
        output.check();
        if (commits.due()
                || room < 0
                || running.stream().anyMatch(task -> task.local().core().commitRequested())) {
            commit();
        }
    }

    private long roomInTransactions(List<ActiveTask> running) {
        return maxUncommittedBytes
                - running.stream().mapToLong(ActiveTask::uncommittedBytes).sum();
    }

    private void process(Pace.Turn turn, long room) {
        long startMs = app.time().milliseconds();
        int count = pace.process(turn, room);
        if (count > 0) {
            busy = true;
            meters.processed(count, since(startMs));
        }
        for (ActiveTask task : turn.tasks()) {
            startMs = app.time().milliseconds();
            if (task.running() && task.punctuate()) {
                meters.punctuated(since(startMs));
            }
        }
    }

    /** Returns false if a rebalance has postponed it, or if the group must first confirm that the thread still has its tasks. */
    private boolean commit() {
        long startMs = app.time().milliseconds();
        boolean progress = output.pending();
        if (!group.mayProcess() || !tasks.commit()) {
            return false;
        }
        meters.committed(since(startMs));
        if (progress || (phase == Phase.RUNNING && group.sinceAssignmentMs() > Settings.CHECKPOINT_MS)) {
            retries.reset();
        }
        if (purges.due()) {
            tasks.purge();
        }
        // A custom store frees its transaction only when it is flushed.
        if (checkpoints.due() || roomInTransactions(tasks.running()) < 0) {
            tasks.checkpoint();
            if (supervisor.state() == KafkaStreams.State.RUNNING) {
                state.deleteUnusedSince(
                        app.time().milliseconds() - app.settings().cleanupDelayMs(),
                        id -> app.findPart(id).filter(Subtopology::restorable).isPresent());
            }
        }
        return true;
    }

    private long since(long startMs) {
        return app.time().milliseconds() - startMs;
    }

    /** Throws the error again unless going back to the last commit can help. */
    private void recover(RuntimeException error) {
        Set<TaskId> corrupt = corruptTasks(error);
        if (!Failures.fenced(error)) {
            if (corrupt.isEmpty()
                    && !(error instanceof RetriableException || error instanceof TaskCorruptedException)) {
                throw error;
            }
            if (!waitsForBrokers(error)
                    && !retries.allow(
                            corrupt, app.time().milliseconds(), app.settings().taskTimeoutMs())) {
                throw new StreamsException("No progress within task.timeout.ms: " + error.getMessage(), error);
            }
        }
        supervisor.restarted(error);
        LOG.warn("{} resumes from its last commit: {}", getName(), error.getMessage());
        // The state changes first, so that queries fail instead of missing these partitions.
        enter(Phase.PARTITIONS_REVOKED);
        tasks.rollBack(corrupt, !corrupt.isEmpty());
        output.close();
        app.time().sleep(app.settings().backoffMs());
    }

    /**
     * {@code task.timeout.ms} limits tasks (KIP-572), so a thread that has had none waits without end. It does not if the cluster has
     * answered, and refuses the member or its topics.
     */
    private boolean waitsForBrokers(RuntimeException error) {
        return error instanceof RetriableException
                && tasks.active().isEmpty()
                && !retries.failing()
                && !Failures.causedBy(error, InconsistentGroupProtocolException.class, TopicExistsException.class);
    }

    /** The tasks to restore anew. Throws the error if a damaged store cannot be restored. */
    private Set<TaskId> corruptTasks(RuntimeException error) {
        Optional<TaskId> damaged = Failures.damagedTask(error);
        if (damaged.equals(Optional.of(GlobalStores.ID))) {
            supervisor.globalStateDamaged();
        }
        if (damaged.isPresent() && !tasks.canRestore(damaged.get())) {
            throw error;
        }
        return error instanceof TaskCorruptedException corrupted
                ? corrupted.corruptedTasks()
                : damaged.map(id -> Set.of(id)).orElse(Set.of());
    }

    private void enter(Phase next) {
        if (phase != next) {
            phase = next;
            supervisor.refresh();
        }
    }

    void closeClients() {
        Utils.closeQuietly(output, "producer");
        Utils.closeQuietly(() -> group.consumer().close(closing), "consumer");
        restorer.close();
        pace.close();
        meters.remove();
        phase = Phase.DEAD;
    }
}
