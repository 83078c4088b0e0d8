package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.ClientDefaults;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One thread's part in the consumer group. Failures inside the consumer's callbacks are thrown when the poll returns. */
public final class Membership {
    /** Tells a thread that another instance has asked all to stop. */
    public static final class ApplicationShutdown extends StreamsException {
        ApplicationShutdown(String message) {
            super(message);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long ANNOUNCE_TIMEOUT_MS = 30_000;
    private static final Duration ANNOUNCE_POLL = Duration.ofMillis(100);

    private final Instance app;
    private final MemberTasks tasks;
    private final OffsetReset reset;
    private final MemberProtocol protocol;
    private final Consumer<byte[], byte[]> consumer;
    private final LongSupplier secondsSinceHeartbeat;
    private final LongSupplier answeredHeartbeats;
    private final Lease lease;
    private final Warmups warmups;
    private @Nullable Answer answer;
    private @Nullable RuntimeException failure;
    private volatile String notice = "";
    private volatile boolean idleByVersion;
    private long assignedAtMs;
    private boolean justAssigned;

    /** Creates the main consumer of the thread that has this name and number. */
    public Membership(Instance app, LocalState state, String thread, int index, MemberTasks tasks) {
        this.app = app;
        this.tasks = tasks;
        Map<String, Object> settings = ClientDefaults.consumer(
                app.config().getMainConsumerConfigs(app.settings().applicationId(), thread + "-consumer", index));
        reset = new OffsetReset(app, OffsetReset.parse(String.valueOf(settings.put("auto.offset.reset", "none"))));
        protocol = app.streamsGroup() ? new StreamsProtocol(app, state, this) : new ClassicProtocol(app, state, this);
        consumer = protocol.connect(settings);
        if (protocol instanceof StreamsProtocol) {
            settings.remove("session.timeout.ms");
        }
        lease = new Lease(settings);
        secondsSinceHeartbeat = metric("last-heartbeat-seconds-ago");
        answeredHeartbeats = metric("heartbeat-total");
        warmups = new Warmups(app.settings().acceptableLag(), app.settings().probingMs());
    }

    /** The thread's main consumer. */
    public Consumer<byte[], byte[]> consumer() {
        return consumer;
    }

    MemberTasks tasks() {
        return tasks;
    }

    /** False if the tasks may have moved to another member. Any thread may ask. */
    public boolean ownsTasks() {
        return lease.valid(
                app.time().milliseconds(),
                TimeUnit.SECONDS.toMillis(secondsSinceHeartbeat.getAsLong()),
                answeredHeartbeats.getAsLong());
    }

    private LongSupplier metric(String name) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .<LongSupplier>map(metric -> () -> ((Number) metric.metricValue()).longValue())
                .findFirst()
                .orElse(() -> Lease.UNKNOWN);
    }

    /** The time since the last poll returned. Any thread may ask. */
    public long sincePollMs() {
        return lease.sincePollMs(app.time().milliseconds());
    }

    /** Why the member gets only some kinds of tasks, or an empty text. Any thread may ask. */
    public String notice() {
        return notice;
    }

    /** Whether the last assignment had no task for the member, because its group runs another version. Any thread may ask. */
    public boolean idleByVersion() {
        return idleByVersion;
    }

    void beginRebalance() {
        answer = null;
    }

    void assign(Answer received) {
        tasks.retain(received.share(), received.taskMap());
        answer = received;
        justAssigned = true;
        assignedAtMs = app.time().milliseconds();
        app.setTaskMap(received.taskMap());
        notice = received.reason();
        idleByVersion = !notice.isEmpty() && received.share().active().isEmpty();
        if (!notice.isEmpty()) {
            LOG.warn("{}{}", idleByVersion ? "This thread has no tasks because of its version. " : "", notice);
        }
    }

    void lose(Collection<TopicPartition> partitions) {
        guarded(() -> {
            throw new TaskMigratedException("The thread dropped out of the group and lost " + partitions);
        });
    }

    /** The current assignment, or null during a rebalance. */
    public @Nullable Answer answer() {
        return answer;
    }

    /** During a rebalance the generation is stale, and a transaction that names it would be fenced. */
    public boolean mayCommit() {
        return answer != null || !app.settings().exactlyOnce();
    }

    /** Without a transaction nothing fences the records of a member that was expelled and has not noticed yet. */
    public boolean maySend() {
        if (app.settings().exactlyOnce()) {
            return true;
        }
        // A member that waits for a rebalance sends no heartbeats.
        return answer == null ? lease.valid(app.time().milliseconds(), 0, answeredHeartbeats.getAsLong()) : ownsTasks();
    }

    /** Whether tasks may process, and their caches be flushed. */
    public boolean mayProcess() {
        return mayCommit() && maySend();
    }

    /** Whether the last poll delivered an assignment. */
    public boolean justAssigned() {
        return justAssigned;
    }

    /** Never negative, even if the clock has jumped back. */
    public long sinceAssignmentMs() {
        long nowMs = app.time().milliseconds();
        assignedAtMs = Math.min(assignedAtMs, nowMs);
        return nowMs - assignedAtMs;
    }

    /** Asks for a rebalance when one of these warm-up copies is ready to take over. */
    public void promoteWarmups(Set<TaskId> assigned) {
        boolean any = false;
        for (LocalTask task : tasks.open()) {
            boolean warmup = assigned.contains(task.id());
            boolean ready = (task.caughtUp() || warmup) && warmups.acceptable(task.lag());
            task.setCaughtUp(ready);
            any |= ready && warmup;
        }
        if (warmups.rebalanceDue(assigned, any, sinceAssignmentMs())) {
            consumer.enforceRebalance("a warm-up copy is ready");
        }
    }

    /** Joins afresh. Unsubscribing forgets all positions, so reading resumes at the committed offsets. */
    public void subscribe() {
        if (app.streamsGroup() != protocol instanceof StreamsProtocol) {
            throw new ProtocolChoice.Outdated();
        }
        rejoin();
    }

    private void rejoin() {
        consumer.unsubscribe();
        answer = null;
        failure = null;
        protocol.subscribe();
    }

    /** Fetches records and takes part in rebalances, which may commit and close tasks. */
    public ConsumerRecords<byte[], byte[]> poll(Duration wait) {
        ConsumerRecords<byte[], byte[]> records = ConsumerRecords.empty();
        justAssigned = false;
        try {
            records = consumer.poll(wait);
        } catch (InvalidOffsetException e) {
            guarded(() -> resetOffsets(e));
        } catch (GroupIdNotFoundException e) {
            if (protocol instanceof StreamsProtocol) {
                throw changeProtocol(false, e);
            }
            throw new StreamsException(
                    "Group " + app.settings().applicationId()
                            + " uses another group.protocol; stop all its members before you change that setting",
                    e);
        } catch (InconsistentGroupProtocolException e) {
            if (ProtocolChoice.mustFollow(app)) {
                throw changeProtocol(true, e);
            }
            throw new TimeoutException(
                    "Group " + app.settings().applicationId()
                            + " still has members of another library or application; stop them or use another application.id",
                    e);
        }
        guarded(protocol::afterPoll);
        if (failure != null) {
            throw failure;
        }
        lease.polled(app.time().milliseconds(), answeredHeartbeats.getAsLong());
        return records;
    }

    /** The group has become another kind since the choice. The thread drops its tasks, and {@link #subscribe} has it replaced. */
    private TaskMigratedException changeProtocol(boolean streamsGroup, RuntimeException refusal) {
        app.setStreamsGroup(streamsGroup);
        return new TaskMigratedException(
                "Group " + app.settings().applicationId() + " is " + (streamsGroup ? "a" : "no")
                        + " streams group now, so this instance changes its protocol",
                refusal);
    }

    /** Rejoins with the request to stop, and waits up to 30 s until the group has it. */
    public void announceShutdown() {
        protocol.requestShutdown();
        rejoin();
        long deadlineMs = app.time().milliseconds() + ANNOUNCE_TIMEOUT_MS;
        while (failure == null && app.time().milliseconds() < deadlineMs) {
            try {
                consumer.poll(ANNOUNCE_POLL);
            } catch (InvalidOffsetException e) {
                consumer.seekToEnd(e.partitions());
            }
            guarded(protocol::afterPoll);
        }
    }

    /** Positions inputs without a valid offset. A streams group can report a missing one late, which must not rewind a task. */
    public void resetOffsets(InvalidOffsetException error) {
        Set<TopicPartition> inputs = new HashSet<>(error.partitions());
        if (error instanceof NoOffsetForPartitionException) {
            inputs.retainAll(consumer.assignment());
            inputs.removeAll(tasks.positionedInputs());
        }
        inputs.forEach(input -> reset.apply(consumer, input, error));
    }

    void guarded(Runnable action) {
        if (failure != null) {
            return;
        }
        try {
            action.run();
        } catch (RuntimeException e) {
            failure = e;
        }
    }
}
