package io.ottla.connect.sink;

import static java.util.Objects.requireNonNullElse;

import io.ottla.connect.offsets.state.SinkProgress;
import io.ottla.connect.state.Rewinds;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.TaskMeter;
import io.ottla.connect.task.TaskScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a sink's partitions through rebalances, seeks and commits, with the batch that the task has yet to accept. */
final class SinkPartitions implements ConsumerRebalanceListener {
    private static final Logger log = LoggerFactory.getLogger(SinkPartitions.class);
    private final SinkProgress<TopicPartition> progress = new SinkProgress<>();
    private final Rewinds<TopicPartition> rewinds = new Rewinds<>();
    private final SinkBatch batch;
    private final boolean hasPreCommit;
    private final boolean buffers;
    private final boolean commitsItself;
    private final TaskScope scope;
    private final SinkTask task;
    private final SinkContext context;
    private final SinkErrors errors;
    private final Consumer<byte[], byte[]> consumer;
    /** From a callback of the consumer; the next poll throws it. */
    private @Nullable RuntimeException failure;

    private boolean joined;
    private boolean member;
    private boolean hasFlushed;
    /** A task that has failed may have dropped records that it had buffered, so only the offsets that it tracks itself count. */
    private boolean taskFailed;

    SinkPartitions(
            TaskScope scope, SinkTask task, SinkContext context, SinkErrors errors, Consumer<byte[], byte[]> consumer) {
        this.scope = scope;
        this.task = task;
        this.context = context;
        this.errors = errors;
        this.consumer = consumer;
        hasPreCommit = overrides(task, "preCommit");
        // A task with neither method has written whatever put has accepted.
        buffers = hasPreCommit || overrides(task, "flush");
        commitsItself = scope.connector().ownCommitsMs().isPresent();
        batch = new SinkBatch(scope.memory().suspect(), buffers);
    }

    /** Whether the task has its own method of this name, or may have. */
    private static boolean overrides(SinkTask task, String method) {
        try {
            return task.getClass().getMethod(method, Map.class).getDeclaringClass() != SinkTask.class;
        } catch (NoSuchMethodException | LinkageError unknown) {
            return true;
        }
    }

    ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        applyRequests();
        boolean joinedBefore = joined;
        ConsumerRecords<byte[], byte[]> records = consumer.poll(timeout);
        if (failure != null) {
            throw failure;
        }
        if (joined && !joinedBefore) {
            new SubscriptionCheck(scope, consumer).rebalanceIfAPartitionIsUnread();
        }
        return records;
    }

    SinkBatch batch() {
        return batch;
    }

    /** Offers the next records to the task. They are kept if it throws. */
    void put() {
        long began = PluginTimer.nowMs();
        List<SinkRecord> offered = batch.next();
        try {
            callTask("put", () -> task.put(new ArrayList<>(offered)));
        } catch (Throwable e) {
            if (!(e instanceof RetriableException)) {
                batch.culprit(offered, progress).ifPresent(scope.memory()::blame);
            }
            throw e;
        }
        errors.check();
        scope.meter().add(TaskMeter.Measure.BATCH_MS, PluginTimer.nowMs() - began);
        scope.meter().add(TaskMeter.Measure.DELIVERED, offered.size());
        if (batch.provesWriting(progress)) {
            scope.memory().wrote();
        }
        batch.accept(offered, progress);
    }

    /** Code in other languages throws checked exceptions that its methods do not declare. */
    private void callTask(String method, Runnable call) {
        try {
            scope.timer().run(method, call);
        } catch (Throwable e) {
            taskFailed |= buffers && !(e instanceof RetriableException && method.equals("put"));
            throw e;
        }
    }

    private void applyRequests() {
        applySeeks();
        Set<TopicPartition> flowing = new HashSet<>(consumer.assignment());
        Set<TopicPartition> held = new HashSet<>(flowing);
        if (batch.size() == 0 && !scope.control().isPaused()) {
            held.retainAll(context.paused);
        }
        flowing.removeAll(held);
        flowing.retainAll(consumer.paused());
        if (!held.isEmpty()) {
            consumer.pause(held);
        }
        if (!flowing.isEmpty()) {
            consumer.resume(flowing);
        }
    }

    private void applySeeks() {
        context.seeks.forEach((partition, offset) -> {
            if (context.assigned.contains(partition) && context.seeks.remove(partition, offset)) {
                rewinds.seek(
                        partition, offset, progress.delivered().getOrDefault(partition, offset), PluginTimer.nowMs());
                seek(partition, offset);
            }
        });
    }

    private void seek(TopicPartition partition, long offset) {
        consumer.seek(partition, offset);
        progress.startAt(partition, offset);
        batch.remove(partition);
    }

    /** Commits what the task has flushed. If the flush fails, all partitions are rewound. */
    void commit(Set<TopicPartition> partitions, boolean closing) {
        if ((taskFailed && !hasPreCommit) || partitions.isEmpty() || !scope.awaitLease()) {
            return;
        }
        long began = PluginTimer.nowMs();
        applySeeks();
        errors.flush();
        Map<TopicPartition, OffsetAndMetadata> offered = new HashMap<>();
        // A failed task that only returns what it is offered must commit nothing new.
        (taskFailed ? progress.flushed() : progress.delivered())
                .forEach((partition, offset) -> offered.put(partition, new OffsetAndMetadata(offset)));
        offered.keySet().retainAll(partitions);
        Map<TopicPartition, OffsetAndMetadata> flushed = new HashMap<>();
        try {
            scope.timer()
                    .run(
                            "preCommit",
                            () -> flushed.putAll(requireNonNullElse(
                                    task.preCommit(offered), Map.<TopicPartition, OffsetAndMetadata>of())));
            hasFlushed = true;
            if (flushed.isEmpty() ? !commitsItself : !progress.isCommitted() && hasNothingNew(flushed)) {
                // The plugin keeps its own offsets, or is filling a file. Ours are meant to stand still.
                scope.pulse().commitStep();
            }
        } catch (OutOfMemoryError e) {
            // The worker process ends on this error.
            taskFailed = true;
            throw e;
        } catch (Throwable e) {
            flushed.clear();
            finished(began, e);
            progress.rewind().forEach(this::seek);
        }
        if (closing) {
            close(partitions);
        }
        // The plugin may have reported more records while it flushed.
        errors.flush();
        flushed.entrySet()
                .removeIf(entry -> entry.getValue() == null
                        || !progress.flush(entry.getKey(), entry.getValue().offset()));
        if (!flushed.isEmpty()
                && !(taskFailed && hasNothingNew(flushed))
                && !scope.control().isAbandoned()) {
            write(flushed, closing, began);
        }
    }

    private boolean hasNothingNew(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return offsets.entrySet().stream()
                .allMatch(one -> one.getValue() == null
                        || progress.isCommitted(one.getKey(), one.getValue().offset()));
    }

    private void write(Map<TopicPartition, OffsetAndMetadata> offsets, boolean wait, long began) {
        if (!wait) {
            consumer.commitAsync(offsets, (committed, error) -> written(offsets, began, error));
            return;
        }
        try {
            commitDespiteStop(offsets);
            written(offsets, began, null);
        } catch (KafkaException e) {
            finished(began, e);
        }
    }

    /** A stop wakes the consumer once. */
    private void commitDespiteStop(Map<TopicPartition, OffsetAndMetadata> offsets) {
        try {
            consumer.commitSync(offsets, scope.worker().commitTimeout());
        } catch (WakeupException woken) {
            consumer.commitSync(offsets, scope.worker().commitTimeout());
        }
    }

    private void written(Map<TopicPartition, OffsetAndMetadata> offsets, long began, @Nullable Throwable error) {
        finished(began, error);
        if (error == null) {
            committed(offsets);
        }
    }

    private void committed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, offset) -> {
            if (offset != null && progress.commit(partition, offset.offset())) {
                rewinds.forget(partition);
                scope.pulse().commitStep();
            }
        });
    }

    /** The records that the task has accepted and its group has not committed. It asks the group if the plugin commits itself. */
    long uncommitted() {
        if (commitsItself && !progress.isCommitted()) {
            try {
                committed(consumer.committed(context.assignment(), Duration.ofSeconds(1)));
            } catch (TimeoutException transactionIsOpen) {
                log.debug("task {}: the group's offsets are not known yet", scope.spec());
            }
        }
        return progress.uncommitted();
    }

    private void finished(long began, @Nullable Throwable error) {
        scope.meter().committed(began, error);
        if (error != null) {
            log.warn("task {}: the offset commit failed: {}", scope.spec(), error.toString());
        }
        if (error instanceof AuthorizationException denied) {
            // The consumer would go on reading without the right on its group.
            failure = requireNonNullElse(failure, denied);
        }
    }

    private void close(Set<TopicPartition> partitions) {
        if (!Collections.disjoint(partitions, context.assigned)) {
            try {
                callTask("close", () -> task.close(new HashSet<>(partitions)));
            } finally {
                context.assigned.removeAll(partitions);
            }
        }
    }
    /** Closes the partitions that are open, with or without a last commit. */
    void release(Collection<TopicPartition> partitions, boolean withCommit) {
        Set<TopicPartition> open = new HashSet<>(partitions);
        open.retainAll(context.assigned);
        try {
            if (withCommit) {
                commit(open, true);
            }
        } finally {
            for (TopicPartition partition : open) {
                progress.remove(partition);
                batch.remove(partition);
                rewinds.forget(partition);
            }
            close(open);
            context.paused.removeAll(open);
            context.seeks.keySet().removeAll(open);
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        joined = true;
        member = true;
        inRebalance(() -> {
            partitions.forEach(partition -> progress.startAt(partition, consumer.position(partition)));
            context.assigned.addAll(partitions);
            if (!partitions.isEmpty()) {
                callTask("open", () -> task.open(partitions));
            }
            applyRequests();
        });
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        inRebalance(() -> release(partitions, true));
        member = !context.assigned.isEmpty();
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        member = false;
        inRebalance(() -> release(partitions, false));
    }
    /** The consumer would wrap the plugin's exception, so {@link #poll} throws it afterwards. */
    private void inRebalance(Runnable action) {
        try {
            action.run();
        } catch (Exception e) {
            failure = requireNonNullElse(
                    failure, e instanceof RuntimeException unchecked ? unchecked : new ConnectException(e));
        }
    }

    /** Whether the group has given the task its share, which may be empty. */
    boolean hasShare() {
        return member;
    }

    /** Whether the plugin has lately asked for the same records once more. */
    boolean isCircling() {
        return rewinds.repeatedSince(PluginTimer.nowMs() - scope.connector().stallMs() / 2);
    }

    /** Whether a flush of this run has succeeded. */
    boolean hasFlushed() {
        return hasFlushed;
    }

    boolean isCommitted() {
        return progress.isCommitted();
    }
}
