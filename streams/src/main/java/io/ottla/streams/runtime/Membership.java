package io.ottla.streams.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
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
import org.jspecify.annotations.Nullable;

/** One thread's part in the consumer group. Failures inside the consumer's callbacks are thrown when the poll returns. */
final class Membership {
    /** Tells a thread that another instance has asked all to stop. */
    static final class ApplicationShutdown extends StreamsException {
        ApplicationShutdown(String message) {
            super(message);
        }
    }

    final Consumer<byte[], byte[]> consumer;
    final ThreadTasks tasks;
    final MemberProtocol protocol;
    final Lease lease;
    private final Instance app;
    private final OffsetReset reset;
    private GroupMessages.@Nullable Answer answer;
    private @Nullable RuntimeException failure;

    private long assignedAtMs;
    private boolean justAssigned;

    Membership(Instance app, String thread, int index, Function<Consumer<byte[], byte[]>, ThreadTasks> newTasks) {
        this.app = app;
        Map<String, Object> settings = ClientDefaults.consumer(
                app.config.getMainConsumerConfigs(app.applicationId, thread + "-consumer", index));
        reset = new OffsetReset(app, OffsetReset.parse(String.valueOf(settings.put("auto.offset.reset", "none"))));

        protocol = app.streamsGroup ? new StreamsProtocol(app, this) : new ClassicProtocol(app, this);
        consumer = protocol.connect(settings);
        if (protocol instanceof StreamsProtocol) {
            settings.remove("session.timeout.ms");
        }
        lease = new Lease(settings);
        tasks = newTasks.apply(consumer);
    }

    /** False if the tasks may have moved to another member. Any thread may ask. */
    boolean ownsTasks() {
        long heartbeatSeconds = consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("last-heartbeat-seconds-ago"))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue())
                .findFirst()
                .orElse(0);
        return lease.valid(app.time.milliseconds(), heartbeatSeconds * 1000);
    }

    void beginRebalance() {
        answer = null;
    }

    void assign(GroupMessages.Answer received) {
        tasks.retain(received);
        answer = received;
        justAssigned = true;
        assignedAtMs = app.time.milliseconds();
        app.layout = received.layout();
    }

    void lose(Collection<TopicPartition> partitions) {
        guarded(() -> {
            throw new TaskMigratedException("The thread dropped out of the group and lost " + partitions);
        });
    }

    /** The current assignment, or null during a rebalance. */
    GroupMessages.@Nullable Answer answer() {
        return answer;
    }

    /** During a rebalance the generation is stale, and a transaction that names it would be fenced. */
    boolean mayCommit() {
        return answer != null || !app.exactlyOnce;
    }

    /** Starts tasks and resets inputs without an offset. Returns whether all active tasks run. */
    boolean advance(GroupMessages.Answer assigned) {
        try {
            return tasks.advance(assigned);
        } catch (InvalidOffsetException e) {
            resetOffsets(e);
            return false;
        }
    }

    /** Whether the last poll delivered an assignment. */
    boolean justAssigned() {
        return justAssigned;
    }

    /** Never in the future, even if the clock has jumped back. */
    long assignedAtMs() {
        assignedAtMs = Math.min(assignedAtMs, app.time.milliseconds());
        return assignedAtMs;
    }

    /** Joins afresh. Unsubscribing forgets all positions, so reading resumes at the committed offsets. */
    void subscribe() {
        consumer.unsubscribe();
        answer = null;
        failure = null;
        protocol.subscribe();
    }

    ConsumerRecords<byte[], byte[]> poll(Duration wait) {
        ConsumerRecords<byte[], byte[]> records = ConsumerRecords.empty();
        justAssigned = false;
        try {
            records = consumer.poll(wait);
        } catch (InvalidOffsetException e) {
            guarded(() -> resetOffsets(e));
        } catch (GroupIdNotFoundException e) {
            throw new StreamsException(
                    "Group " + app.applicationId
                            + " uses another group.protocol; stop all its members before you change that setting",
                    e);
        } catch (InconsistentGroupProtocolException e) {
            throw new TimeoutException(
                    "Group " + app.applicationId
                            + " still has members of another library or application; stop them or use another application.id",
                    e);
        }
        guarded(protocol::afterPoll);
        if (failure != null) {
            throw failure;
        }
        lease.polled(app.time.milliseconds());
        return records;
    }

    /** Rejoins with the request to stop, and waits up to 30 s until the group has it. */
    void announceShutdown() {
        protocol.requestShutdown();
        subscribe();
        long deadlineMs = app.time.milliseconds() + 30_000;
        while (failure == null && app.time.milliseconds() < deadlineMs) {
            try {
                consumer.poll(Duration.ofMillis(100));
            } catch (InvalidOffsetException e) {
                consumer.seekToEnd(e.partitions());
            }
            guarded(protocol::afterPoll);
        }
    }

    /** The consumer of a streams group can report a missing offset late. That must not rewind a task that has started. */
    private void resetOffsets(InvalidOffsetException error) {
        if (!(error instanceof NoOffsetForPartitionException)) {
            reset.apply(consumer, error);
            return;
        }
        Set<TopicPartition> missing = new HashSet<>(error.partitions());
        missing.retainAll(consumer.assignment());
        tasks.active.values().stream()
                .filter(task -> !task.needsOffsets())
                .forEach(task -> missing.removeAll(task.topicPartitions()));
        if (!missing.isEmpty()) {
            reset.apply(consumer, new NoOffsetForPartitionException(missing));
        }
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
