package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.ClientDefaults;
import io.ottla.streams.runtime.Failures;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.TopicLookup;
import io.ottla.streams.runtime.Worker;
import io.ottla.streams.runtime.restore.ChangelogReader;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.store.DamagedStoreException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.TaskCorruptedException;
import org.jspecify.annotations.Nullable;

/** Loads the global stores completely, then keeps them up to date. They stay open until {@link #release}, also after a failure. */
final class GlobalThread extends Worker {
    /** How soon a partition is found that was added to a topic. */
    private static final int NEW_PARTITIONS_MS = 5_000;

    private final Instance app;
    private final LocalState state;
    private final Supervisor supervisor;
    private final Consumer<byte[], byte[]> consumer;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private volatile boolean stopping;
    private @Nullable LocalTask task;

    /** Whether the files do not fit the topics, or cannot be read. */
    private boolean invalid;

    GlobalThread(Instance app, LocalState state, Supervisor supervisor) {
        super(app.scheduler(), app.clientId() + "-GlobalStreamThread");
        this.app = app;
        this.state = state;
        this.supervisor = supervisor;
        Map<String, Object> settings = ClientDefaults.consumer(app.config().getGlobalConsumerConfigs(app.clientId()));
        settings.putIfAbsent("metadata.max.age.ms", NEW_PARTITIONS_MS);
        consumer = app.clients().getGlobalConsumer(settings);
    }

    Consumer<byte[], byte[]> consumer() {
        return consumer;
    }

    /** Throws if the first load has failed. */
    void awaitLoaded() {
        Brokers.await(loaded);
    }

    void requestStop() {
        stopping = true;
    }

    /** Its whole life is one step. */
    @Override
    public boolean step() {
        try {
            Map<TopicPartition, String> sources = findSources();
            if (!stopping) {
                follow(loadOrReload(sources));
            }
        } catch (Throwable e) {
            // A join would go on with stores that no longer follow their topics.
            app.halt();
            invalid = Failures.causedBy(
                    e, InvalidOffsetException.class, TaskCorruptedException.class, DamagedStoreException.class);
            try {
                supervisor.failed(e, false, this::announceShutdown);
            } finally {
                loaded.completeExceptionally(e);
            }
        } finally {
            loaded.complete(false);
        }
        return false;
    }

    /** Closes the stores and the consumer. Call when this thread and all stream threads have ended. */
    void release(boolean damaged) {
        Utils.closeQuietly(() -> closeTask(invalid || damaged), "global stores");
        Utils.closeQuietly(consumer, "global consumer");
    }

    private void closeTask(boolean wipe) {
        if (task != null) {
            task.close();
            if (wipe) {
                task.wipe();
            }
        }
    }

    /**
     * This thread is not in the group, so a temporary member carries the request. As in Kafka, a failed first load
     * stops only this instance.
     */
    private void announceShutdown() {
        if (!loaded.isDone() || app.plan().subtopologies().isEmpty()) {
            return;
        }
        // Working threads count from 1. This one is never started.
        StreamThread member = new StreamThread(app, state, supervisor, 0);
        member.requestStop(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);
        try {
            member.group().announceShutdown();
        } finally {
            member.closeClients();
        }
    }

    /** The store that each partition fills. */
    private Map<TopicPartition, String> findSources() {
        Map<TopicPartition, String> sources = new HashMap<>();
        Objects.requireNonNull(app.plan().global()).changelogs().forEach((store, topic) -> {
            List<PartitionInfo> partitions = TopicLookup.untilFound(
                    app.time(),
                    () -> retrying(() -> consumer.partitionsFor(topic)),
                    found -> stopping || !found.isEmpty());
            if (partitions.isEmpty() && !stopping) {
                throw new MissingSourceTopicException("Topic " + topic + " of global store " + store
                        + " does not exist; create it before the application starts");
            }
            partitions.forEach(partition -> sources.put(new TopicPartition(topic, partition.partition()), store));
        });
        return sources;
    }

    private LocalTask loadOrReload(Map<TopicPartition, String> sources) {
        try {
            return load(sources);
        } catch (TaskCorruptedException e) {
            // The checkpoint lay outside the topic.
            closeTask(true);
            return load(sources);
        }
    }

    private LocalTask load(Map<TopicPartition, String> sources) {
        LocalTask global = LocalTask.global(app, state, sources);
        task = global;
        global.open();
        global.start();
        ChangelogReader reader = new ChangelogReader(app, state.listeners(), consumer);
        reader.restore(global, retrying(() -> consumer.endOffsets(sources.keySet())));
        Interval checkpoints = new Interval(app.time(), Settings.CHECKPOINT_MS);
        while (!stopping && !reader.finished(global)) {
            reader.poll(Duration.ofMillis(app.settings().pollMs()));
            if (checkpoints.due()) {
                global.checkpoint();
            }
        }
        return global;
    }

    private <T> T retrying(Supplier<T> call) {
        Interval timeout = new Interval(app.time(), app.settings().taskTimeoutMs());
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

    /** The consumer answers from the metadata that it has. */
    private void followNewPartitions(LocalTask global) {
        Map<TopicPartition, String> added = new HashMap<>();
        try {
            global.part()
                    .changelogs()
                    .forEach((store, topic) -> consumer.partitionsFor(topic, Duration.ZERO)
                            .forEach(partition -> added.put(new TopicPartition(topic, partition.partition()), store)));
        } catch (TimeoutException unknownNow) {
            return;
        }
        added.keySet().removeAll(global.changelogs().keySet());
        if (!added.isEmpty()) {
            added.forEach(global::addSource);
            consumer.assign(global.changelogs().keySet());
            consumer.seekToBeginning(added.keySet());
        }
    }

    private void follow(LocalTask global) {
        consumer.assign(global.changelogs().keySet());
        for (TopicPartition source : global.changelogs().keySet()) {
            if (global.position(source) == 0) {
                consumer.seekToBeginning(Set.of(source));
            } else {
                consumer.seek(source, global.position(source));
            }
        }
        state.publishGlobalStores(global.core().stores());
        loaded.complete(!stopping);
        Interval checkpoints = new Interval(app.time(), Settings.CHECKPOINT_MS);
        Interval lookups = new Interval(app.time(), NEW_PARTITIONS_MS);
        while (!stopping) {
            if (lookups.due()) {
                followNewPartitions(global);
            }
            for (ConsumerRecord<byte[], byte[]> record :
                    consumer.poll(Duration.ofMillis(app.settings().pollMs()))) {
                TopicPartition source = new TopicPartition(record.topic(), record.partition());
                global.beforeReprocessing(
                        Objects.requireNonNull(global.changelogs().get(source)));
                global.core().add(source, List.of(record));
                global.core().process();
                global.setPosition(source, record.offset() + 1);
            }
            if (checkpoints.due()) {
                global.checkpoint();
            }
        }
        global.checkpoint();
    }
}
