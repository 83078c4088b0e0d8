package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.ClientDefaults;
import io.ottla.streams.runtime.Failures;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.TopicLookup;
import io.ottla.streams.runtime.Worker;
import io.ottla.streams.runtime.restore.GlobalStores;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.store.DamagedStoreException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the global stores completely, then keeps them up to date. They stay open until {@link #release}, also after a failure. */
final class GlobalThread extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(GlobalThread.class);

    /** How soon a partition is found that was added to a topic. */
    private static final int NEW_PARTITIONS_MS = 5_000;

    private final Instance app;
    private final LocalState state;
    private final Supervisor supervisor;
    private final Consumer<byte[], byte[]> consumer;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private final Interval checkpoints;
    private final Interval lookups;

    private volatile boolean stopping;
    private @Nullable GlobalStores stores;

    /** Null once the stores are loaded. */
    private @Nullable GlobalLoad load;

    /** Whether the files were deleted for a position outside its topic. */
    private boolean reloads;

    /** Whether the files do not fit the topics, or cannot be read. */
    private boolean invalid;

    GlobalThread(Instance app, LocalState state, Supervisor supervisor) {
        super(app.scheduler(), app.clientId() + "-GlobalStreamThread");
        this.app = app;
        this.state = state;
        this.supervisor = supervisor;
        checkpoints = new Interval(app.time(), Settings.CHECKPOINT_MS);
        lookups = new Interval(app.time(), NEW_PARTITIONS_MS);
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

    @Override
    public boolean step() {
        try {
            if (!stopping) {
                advance();
                return true;
            }
            if (stores != null) {
                stores.checkpoint();
            }
        } catch (Throwable e) {
            // A join would go on with stores that no longer follow their topics.
            app.halt();
            invalid = Failures.causedBy(e, InvalidOffsetException.class, DamagedStoreException.class);
            try {
                supervisor.failed(e, false, this::announceShutdown);
            } finally {
                loaded.completeExceptionally(e);
            }
        }
        loaded.complete(false);
        return false;
    }

    /** Closes the stores and the consumer. Call when this thread and all stream threads have ended. */
    void release(boolean damaged) {
        Utils.closeQuietly(() -> closeStores(invalid || damaged), "global stores");
        Utils.closeQuietly(consumer, "global consumer");
    }

    private void closeStores(boolean wipe) {
        GlobalStores open = stores;
        stores = null;
        load = null;
        if (open != null) {
            open.close();
            if (wipe) {
                open.wipe();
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

    /** The admin client may ask a broker that does not know a new topic yet. */
    private Map<String, Uuid> findTopicIds() {
        Set<String> topics = Set.copyOf(
                Objects.requireNonNull(app.plan().global()).changelogs().values());
        return Brokers.ids(TopicLookup.untilFound(
                app.time(),
                () -> retrying(() -> app.brokers().describe(topics, new DescribeTopicsOptions())),
                found -> stopping || found.size() == topics.size()));
    }

    private void advance() {
        try {
            if (stores == null) {
                open(findSources());
            } else {
                poll(stores);
            }
        } catch (InvalidOffsetException e) {
            if (loaded.isDone() || reloads) {
                throw e;
            }
            LOG.warn("The global stores are loaded anew, because their files do not fit: {}", e.getMessage());
            reloads = true;
            closeStores(true);
        }
        if (stores != null && load != null && load.isDone()) {
            load = null;
            consumer.resume(stores.partitions());
            stores.publish();
            loaded.complete(true);
        }
    }

    private void open(Map<TopicPartition, String> sources) {
        if (stopping) {
            return;
        }
        Map<String, Uuid> topicIds = findTopicIds();
        Map<TopicPartition, Long> ends = retrying(() -> consumer.endOffsets(sources.keySet()));
        GlobalStores global = new GlobalStores(app, state, sources, topicIds);
        stores = global;
        global.open();
        GlobalLoad begun = new GlobalLoad(global, consumer, state.listeners());
        load = begun;
        consumer.assign(sources.keySet());
        ends.forEach((source, end) -> {
            long from = global.position(source);
            if (from > end) {
                throw new OffsetOutOfRangeException(
                        "They reach offset " + from + " of " + source + ", which ends at " + end, Map.of(source, from));
            }
            if (from == 0) {
                consumer.seekToBeginning(Set.of(source));
            } else {
                consumer.seek(source, from);
            }
            begun.add(source, end);
        });
    }

    private void poll(GlobalStores global) {
        ConsumerRecords<byte[], byte[]> fetched =
                consumer.poll(Duration.ofMillis(app.settings().pollMs()));
        if (load != null) {
            load.take(fetched);
        } else {
            fetched.partitions().forEach(source -> global.process(source, fetched.records(source)));
            if (lookups.due()) {
                followNewPartitions(global);
            }
        }
        if (checkpoints.due()) {
            global.checkpoint();
        }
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
    private void followNewPartitions(GlobalStores global) {
        Map<TopicPartition, String> added = new HashMap<>();
        try {
            Objects.requireNonNull(app.plan().global())
                    .changelogs()
                    .forEach((store, topic) -> consumer.partitionsFor(topic, Duration.ZERO)
                            .forEach(partition -> added.put(new TopicPartition(topic, partition.partition()), store)));
        } catch (TimeoutException unknownNow) {
            return;
        }
        added.keySet().removeAll(global.partitions());
        if (!added.isEmpty()) {
            added.forEach(global::addPartition);
            consumer.assign(global.partitions());
            consumer.seekToBeginning(added.keySet());
        }
    }
}
