package io.ottla.streams.runtime;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.store.DamagedStoreException;
import io.ottla.streams.topology.Subtopology;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.apache.kafka.streams.processor.TaskId;

/** Loads the global stores completely, then keeps them up to date. */
final class GlobalThread extends Thread {
    static final TaskId TASK = new TaskId(-1, -1);
    final Consumer<byte[], byte[]> consumer;
    final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    final CacheBudget budget = new CacheBudget(0);
    volatile boolean stopping;
    private final Instance app;
    private final Supervisor supervisor;

    GlobalThread(Instance app, Supervisor supervisor) {
        super(app.clientId + "-GlobalStreamThread");
        this.app = app;
        this.supervisor = supervisor;
        consumer = app.clients.getGlobalConsumer(
                ClientDefaults.consumer(app.config.getGlobalConsumerConfigs(app.clientId)));
    }

    @Override
    public void run() {
        try {
            try {
                maintain();
            } catch (TaskCorruptedException e) {
                // The checkpoint lay outside the topic. The files are deleted by now, so load once more.
                maintain();
            }
        } catch (RuntimeException | Error e) {
            supervisor.failed(e, false, this::announceShutdown);
            loaded.completeExceptionally(e);
        } finally {
            loaded.complete(false);
        }
    }

    /**
     * This thread is not in the group, so a temporary member carries the request. As in Kafka, a failed first load
     * stops only this instance.
     */
    private void announceShutdown() {
        if (!loaded.isDone() || app.plan.subtopologies().isEmpty()) {
            return;
        }
        // The global stores are closed, so a handler could otherwise skip good records meanwhile.
        app.setPaused(true);
        // Working threads count from 1. This one is never started.
        StreamThread member = new StreamThread(app, supervisor, 0);
        member.requestStop(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        try {
            member.group.announceShutdown();
        } finally {
            member.closeClients();
        }
    }

    private void maintain() {
        Subtopology part = Objects.requireNonNull(app.plan.global());
        Map<TopicPartition, String> sources = new HashMap<>();
        for (Map.Entry<String, String> changelog : part.changelogs().entrySet()) {
            String store = changelog.getKey();
            String topic = changelog.getValue();
            List<PartitionInfo> partitions = TopicLookup.untilFound(
                    app.time,
                    () -> retrying(() -> consumer.partitionsFor(topic)),
                    found -> stopping || !found.isEmpty());
            if (stopping) {
                return;
            }
            if (partitions.isEmpty()) {
                throw new MissingSourceTopicException("Topic " + topic + " of global store " + store
                        + " does not exist; create it before the application starts");
            }
            partitions.forEach(partition -> sources.put(new TopicPartition(topic, partition.partition()), store));
        }
        LocalTask task = new LocalTask(app, TASK, part, sources, null, budget);
        boolean invalid = false;
        try {
            task.open();
            task.start();
            follow(task);
        } catch (RuntimeException e) {
            invalid = Failures.causedBy(
                    e, InvalidOffsetException.class, TaskCorruptedException.class, DamagedStoreException.class);
            throw e;
        } finally {
            task.close();
            if (invalid || app.globalStateDamaged) {
                task.wipe();
            }
        }
    }

    private <T> T retrying(Supplier<T> call) {
        Interval timeout = new Interval(app.time, app.config.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG));
        while (true) {
            try {
                return call.get();
            } catch (TimeoutException e) {
                if (stopping || timeout.due()) {
                    throw e;
                }
            }
        }
    }

    private void follow(LocalTask task) {
        Duration wait = Duration.ofMillis(app.config.getLong(StreamsConfig.POLL_MS_CONFIG));
        Restorer restorer = new Restorer(app, consumer);
        restorer.restore(task, retrying(() -> consumer.endOffsets(task.changelogs.keySet())));
        while (!stopping && !restorer.finished(task)) {
            restorer.poll(wait);
        }
        consumer.assign(task.changelogs.keySet());
        task.positions.forEach((source, offset) -> consumer.seek(source, offset.longValue()));
        app.globalStores.putAll(task.core().stores());
        loaded.complete(!stopping);
        Interval checkpoints = new Interval(app.time, StreamThread.CHECKPOINT_MS);
        while (!stopping) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(wait)) {
                TopicPartition source = new TopicPartition(record.topic(), record.partition());
                task.core().add(source, List.of(record));
                task.core().process();
                task.positions.put(source, record.offset() + 1);
            }
            if (checkpoints.due()) {
                task.checkpoint();
            }
        }
        task.checkpoint();
    }
}
