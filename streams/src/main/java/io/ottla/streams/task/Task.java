package io.ottla.streams.task;

import io.ottla.streams.metrics.TaskMetrics;
import io.ottla.streams.store.BuiltInStore;
import io.ottla.streams.store.ExpiryHold;
import io.ottla.streams.store.RecordRestoreCallback;
import io.ottla.streams.topology.NodeSpec;
import io.ottla.streams.topology.ProcessorSpec;
import io.ottla.streams.topology.SinkSpec;
import io.ottla.streams.topology.Subtopology;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.CommitCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;

/** One partition of a sub-topology: records go in, effects go to the host. Not thread-safe. */
public final class Task {
    private final TaskContext context;
    private final Map<TopicPartition, InputQueue> inputs = new LinkedHashMap<>();
    /** Inputs whose next record is not decoded yet. The order of arrival breaks ties of timestamps, as in Kafka. */
    private final Queue<InputQueue> arrived = new ArrayDeque<>();

    private final Queue<InputQueue> byTime = new PriorityQueue<>(Comparator.comparingLong(InputQueue::headTime));
    private final Map<String, NodeContext> nodes = new HashMap<>();
    private final List<Runnable> started = new ArrayList<>();

    private final StoreTransactions transactions;

    /** A task without stores or processors. */
    public Task(TaskId id, Subtopology topology, StreamsConfig config, TaskHost host) {
        context = new TaskContext(id, topology, config, host);
        transactions = new StoreTransactions(
                context, !topology.global() && config.getBoolean(StreamsConfig.TRANSACTIONAL_STATE_STORES_CONFIG));
    }

    /** Builds the stores and opens their files. */
    public void openStores() {
        context.topology.stores().forEach((name, builder) -> {
            StateStore store = builder.build();
            context.stores.put(name, store);
            store.init(context, store);
        });
        context.foreign.putAll(context.stores);
        for (BuiltInStore own : context.builtIn) {
            if (context.foreign.remove(own.name(), own)) {
                context.unwrapped.put(own.name(), own);
            }
        }
    }

    /** The metrics of the task. */
    public TaskMetrics meters() {
        return context.meters;
    }

    /** They begin when the task starts. */
    public StoreTransactions transactions() {
        return transactions;
    }

    /** The open stores by name. */
    public Map<String, StateStore> stores() {
        return context.stores;
    }

    /** Writes changelog records into a store, in their order. */
    public void restore(String store, List<ConsumerRecord<byte[], byte[]>> records) {
        RecordRestoreCallback callback = restorer(store);
        callback.together(() -> records.forEach(record -> restore(callback, record)));
    }

    /** Writes a changelog record into a store. One without a key is ignored. */
    public void restore(String store, ConsumerRecord<byte[], byte[]> record) {
        restore(restorer(store), record);
    }

    private RecordRestoreCallback restorer(String store) {
        return RecordRestoreCallback.of(Objects.requireNonNull(context.restorers.get(store)));
    }

    private void restore(RecordRestoreCallback callback, ConsumerRecord<byte[], byte[]> record) {
        if (record.key() != null) {
            context.runWith(
                    Origin.of(record, record.timestamp()),
                    () -> callback.restore(record.key(), record.value(), record.timestamp(), record.headers()));
        }
    }

    /**
     * Makes a restore keep the windows that a replay from these commits adds to, and those whose final results they do not cover.
     * Under at least once a changelog can be ahead of the commits by more than the retention.
     */
    public void keepWindowsFor(Collection<OffsetAndMetadata> commits) {
        Map<String, Long> progress = new HashMap<>();
        commits.forEach(commit -> OperatorTimes.read(commit.metadata(), context.currentSystemTimeMs(), progress));
        context.stores.forEach((name, store) -> {
            // The close time of the last search for final results is never ahead of the aggregation's time.
            Optional<Long> searched = Optional.ofNullable(progress.get(name));
            ExpiryHold hold = ExpiryHold.on(store);
            searched.or(() -> OperatorTimes.latest(name, progress)).ifPresentOrElse(hold::keepOpenAt, hold::release);
        });
    }

    /** Tells the stores and the processors that all they have done is committed. */
    public void afterCommit() {
        transactions.commit();
        context.afterCommit().forEach(Runnable::run);
    }

    /** Continues from a committed offset, by its metadata. */
    public void resume(TopicPartition partition, OffsetAndMetadata commit) {
        long time = OperatorTimes.read(commit.metadata(), context.currentSystemTimeMs(), context.progress);
        context.times.takeFrom(context.progress, commit.offset());
        input(partition).partitionTime = time;
        context.streamTime = Math.max(context.streamTime, time);
    }
    /** Creates, connects and initializes the processors. */
    public void start() {
        context.stores.values().forEach(store -> ExpiryHold.on(store).release());
        transactions.begin();
        List<ProcessorNode> processors = new ArrayList<>();
        for (NodeSpec spec : context.topology.nodes()) {
            NodeContext node = new NodeContext(
                    context, spec.name(), spec instanceof ProcessorSpec inner ? inner.stores() : Set.of());
            nodes.put(spec.name(), node);
            if (spec instanceof ProcessorSpec inner) {
                ProcessorNode processor =
                        new ProcessorNode(node, inner.supplier().get());
                processors.add(processor);
                link(processor);
            } else if (spec instanceof SinkSpec sink) {
                link(new SinkNode(context, sink));
            }
        }
        inputs.values().forEach(input -> input.attach(nodes));
        for (ProcessorNode processor : processors) {
            processor.init();
            started.add(processor::close);
        }
    }

    private void link(Receiver child) {
        Objects.requireNonNull(context.topology.parents().get(child.name()))
                .forEach(parent -> Objects.requireNonNull(nodes.get(parent)).addChild(child));
    }

    private InputQueue input(TopicPartition partition) {
        return inputs.computeIfAbsent(partition, added -> {
            InputQueue input = new InputQueue(
                    context,
                    added.topic(),
                    context.topology
                            .sources()
                            .filter(source -> source.reads(added.topic()))
                            .findFirst()
                            .orElseThrow(() -> new TopologyException("Task " + context.taskId() + " does not read "
                                    + added + "; all instances must run the same topology")));
            if (!nodes.isEmpty()) {
                input.attach(nodes);
            }
            return input;
        });
    }

    /** Buffers records of an input. */
    public void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        InputQueue input = input(partition);
        if (input.records.isEmpty() && !records.isEmpty()) {
            arrived.add(input);
        }
        input.records.addAll(records);
    }

    /** How many inputs have a record that is ready. Call {@link #decodeArrived} first. */
    public int readyInputs() {
        return byTime.size();
    }

    /** The timestamp of the record that {@link #process} takes next. Call it only while an input is ready. */
    public long nextTime() {
        return byTime.element().headTime();
    }

    /** How many records of an input wait. */
    public int buffered(TopicPartition partition) {
        InputQueue input = inputs.get(partition);
        return input == null ? 0 : input.records.size();
    }
    /** Processes the buffered record with the smallest timestamp, if there is one. */
    public boolean process() {
        decodeArrived();
        InputQueue oldest = byTime.poll();
        if (oldest == null) {
            return false;
        }
        long start = context.meters.process.start();
        try {
            oldest.processHead();
            context.meters.process.stop(start);
        } finally {
            if (!oldest.records.isEmpty()) {
                arrived.add(oldest);
            }
        }
        return true;
    }

    /** Deserializes the first record of each input that was empty. */
    public void decodeArrived() {
        while (!arrived.isEmpty()) {
            if (decodeFirstArrived()) {
                byTime.add(arrived.element());
            }
            arrived.remove();
        }
    }

    /** An unreadable record leaves the buffer, because a test may go on after its exception. */
    private boolean decodeFirstArrived() {
        InputQueue input = arrived.element();
        try {
            return input.headTime() >= 0;
        } catch (RuntimeException e) {
            input.records.remove();
            if (input.records.isEmpty()) {
                arrived.remove();
            }
            throw e;
        }
    }

    /** Returns whether a punctuator was due. */
    public boolean punctuateStreamTime() {
        return punctuate(context.byStreamTime, context.streamTime);
    }

    /** Returns whether a punctuator was due. */
    public boolean punctuateWallClock() {
        return punctuate(context.byWallClock, context.currentSystemTimeMs());
    }

    private boolean punctuate(Schedule schedule, long time) {
        long start = context.meters.punctuate.start();
        boolean fired = schedule.fire(time);
        if (fired) {
            context.meters.punctuate.stop(start);
        }
        return fired;
    }

    /** The largest timestamp that the task has processed, or -1. */
    public long streamTime() {
        return context.streamTime;
    }

    /** Whether a processor has asked for a commit since the caches were flushed. */
    public boolean commitRequested() {
        return context.commitRequested;
    }
    /** Prepares a commit: empties the caches, and lets operators finish what a restart would lose. */
    public void flushCaches() {
        do {
            emptyCaches();
        } while (context.prepareCommit());
    }

    /** Whether writes wait for {@link #resultsDelivered}. */
    public boolean holdsWrites() {
        return !context.heldWrites.isEmpty();
    }

    /** Runs the writes that wait. Call when the caches are flushed and the brokers have all that was sent. */
    public void resultsDelivered() {
        context.heldWrites.forEach(Runnable::run);
        context.heldWrites.clear();
    }

    /** Repeats until a pass has begun with clean caches, because a flush can write to a store that came earlier. */
    public void emptyCaches() {
        boolean again;
        do {
            again = false;
            for (BuiltInStore store : context.builtIn) {
                again |= store.dirty();
                store.flushCache();
            }
        } while (again);
        context.commitRequested = false;
    }

    /** Whether a cache holds an update that is not logged yet. */
    public boolean cachesDirty() {
        return context.builtIn.stream().anyMatch(BuiltInStore::dirty);
    }

    /** The offset behind the last processed or dropped record of each input that has one. */
    public Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        inputs.forEach((partition, input) -> {
            if (input.nextOffset >= 0) {
                offsets.put(
                        partition,
                        new OffsetAndMetadata(
                                input.nextOffset,
                                input.leaderEpoch,
                                OffsetMetadata.encode(
                                        input.partitionTime,
                                        context.times.addedTo(context.progress, input.nextOffset))));
            }
        });
        return offsets;
    }

    /** Flushes the stores, given the offset of the last record of each changelog. Call it right after a commit. */
    public void flushStores(Map<TopicPartition, Long> changelogOffsets) {
        afterCommit();
        commit(context.stores, changelogOffsets);
        for (CommitCallback callback : context.commitCallbacks) {
            try {
                callback.onCommit();
            } catch (IOException e) {
                throw new ProcessorStateException("Cannot commit a store of task " + context.taskId(), e);
            }
        }
    }

    /** Whether the application has written or wrapped a store. Such a store may hold writes back until it is flushed. */
    public boolean hasForeignStores() {
        return !context.foreign.isEmpty();
    }

    /** Flushes those stores alone. */
    public void flushForeignStores(Map<TopicPartition, Long> changelogOffsets) {
        commit(context.foreign, changelogOffsets);
    }

    /** Flushes the stores of the application, also those below a built-in one. Only they can tell in a test. */
    public void flushCustomStores() {
        context.stores.forEach((name, store) -> {
            BuiltInStore own = context.unwrapped.get(name);
            if (own == null || own.hasCustomBytes()) {
                store.commit(Map.of());
            }
        });
    }

    private void commit(Map<String, StateStore> stores, Map<TopicPartition, Long> changelogOffsets) {
        stores.forEach((name, store) -> {
            Map<TopicPartition, Long> own = new HashMap<>(changelogOffsets);
            own.keySet().removeIf(partition -> !partition.topic().equals(context.changelogTopic(name)));
            store.commit(own);
        });
    }

    /** Closes the processors and discards buffered input. The stores stay open, and the task can start again. */
    public void stop() {
        inputs.clear();
        arrived.clear();
        byTime.clear();
        nodes.clear();
        context.byStreamTime.clear();
        context.byWallClock.clear();
        RuntimeException failure = null;
        for (Runnable closer : started) {
            try {
                closer.run();
            } catch (RuntimeException e) {
                if (failure == null) {
                    failure = new StreamsException("Cannot close task " + context.taskId(), e);
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        started.clear();
        context.reset();
        context.builtIn.forEach(BuiltInStore::forgetKeptValues);
        context.meters.removeNodes();
        if (failure != null) {
            throw failure;
        }
    }

    /** Closes the processors and the stores. */
    public void close() {
        context.meters.info.remove();
        context.stores.values().forEach(store -> started.add(store::close));
        stop();
    }
}
