package io.ottla.streams.task;

import io.ottla.streams.metrics.TaskMetrics;
import io.ottla.streams.store.BuiltInStore;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.store.StoreContext;
import io.ottla.streams.store.WorkingThread;
import io.ottla.streams.topology.Subtopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.CommitCallback;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** The state that the nodes and stores of one task share. */
public class TaskContext extends BaseContext implements StoreContext {
    final Subtopology topology;
    final RecordFailures failures;
    final TaskMetrics meters;
    final Map<String, StateStore> stores = new LinkedHashMap<>();
    final List<BuiltInStore> builtIn = new ArrayList<>();

    /** Those of them that the application has not wrapped, by name. */
    final Map<String, BuiltInStore> unwrapped = new HashMap<>();

    /** The stores that the application has written or wrapped. */
    final Map<String, StateStore> foreign = new LinkedHashMap<>();

    final Map<String, StateRestoreCallback> restorers = new HashMap<>();
    final List<CommitCallback> commitCallbacks = new ArrayList<>();
    final WorkingThread worker = new WorkingThread();
    final Map<String, Long> progress = new HashMap<>();
    final OperatorTimes times = new OperatorTimes();
    final Schedule byStreamTime = new Schedule();
    final Schedule byWallClock = new Schedule();
    final List<Runnable> heldWrites = new ArrayList<>();

    @Nullable
    RecordContext current;

    long streamTime = -1;
    boolean commitRequested;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private final Map<String, Object> shared = new HashMap<>();
    private final List<BooleanSupplier> beforeCommit = new ArrayList<>();

    /** Registers the metrics of the task; its stores and nodes come later. */
    @SuppressWarnings("this-escape") // RecordFailures reads only the topology, which is set.
    public TaskContext(TaskId id, Subtopology topology, StreamsConfig config, TaskHost host) {
        super(id, config, host);
        this.topology = topology;
        failures = new RecordFailures(this, config);
        meters = host.metrics().forTask(id);
    }
    /** Values that are committed with the offsets and survive a restart. */
    public Map<String, Long> progress() {
        return progress;
    }

    /** The stream times of operators, which survive a restart too. */
    public OperatorTimes times() {
        return times;
    }

    /** Asks the deserialization handler about a row that a node needs for the current record. Throws unless the handler resumes. */
    public void unreadableRow(String node, ConsumerRecord<byte[], byte[]> row, Exception cause) {
        failures.deserialization(new ErrorContext(current, node, taskId()), row, cause);
    }

    /** One object for all processors of this task that ask for the name. */
    @SuppressWarnings("unchecked") // Each name has one type.
    public <T> T shared(String name, Supplier<T> initial) {
        return (T) shared.computeIfAbsent(name, _ -> initial.get());
    }

    /** Forgets what the processors of the last start have left. */
    void reset() {
        streamTime = -1;
        commitRequested = false;
        progress.clear();
        times.clear();
        shared.clear();
        afterCommit.clear();
        heldWrites.clear();
    }

    /** Actions that run before each commit, when the caches are clean. Each returns whether it forwarded records. */
    public List<BooleanSupplier> beforeCommit() {
        return beforeCommit;
    }

    @Override
    public boolean keepsUncommittedWrites() {
        return host.keepsUncommittedWrites();
    }

    /**
     * Runs a write that must not outlast the results so far, such as a deletion from a buffer whose inputs are committed.
     * Without a transaction it waits until the next commit has delivered those results. It must not forward records.
     */
    public void afterResults(Runnable write) {
        if (keepsUncommittedWrites()) {
            heldWrites.add(write);
        } else {
            write.run();
        }
    }

    /** Actions that run after each commit, until the processors are closed. */
    public List<Runnable> afterCommit() {
        return afterCommit;
    }

    @Override
    public boolean restorable() {
        return topology.restorable();
    }

    /** Runs the actions until one forwards records, which may fill the caches again. Returns whether one did. */
    boolean prepareCommit() {
        for (BooleanSupplier action : beforeCommit) {
            if (action.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /** Counts a dropped record. The caller logs it. */
    public void dropped() {
        meters.dropped.record();
    }

    int partitionCount(String topic) {
        try {
            return host.partitionCount(topic);
        } catch (RuntimeException e) {
            throw failures.fatal(e);
        }
    }

    /** Sends a record for a node or store. No processing handler can skip a failure. */
    public void send(ProducerRecord<byte[], byte[]> record, String node) {
        try {
            host.send(record, node, current);
        } catch (RuntimeException e) {
            throw failures.fatal(e);
        }
    }

    @Override
    public void register(StateStore store, StateRestoreCallback restorer) {
        register(store, restorer, null);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback restorer, @Nullable CommitCallback callback) {
        stores.putIfAbsent(store.name(), store);
        restorers.put(store.name(), restorer);
        if (callback != null) {
            commitCallbacks.add(callback);
        }
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return Optional.ofNullable(current)
                .map(source -> source instanceof RecordMetadata metadata
                        ? metadata
                        : Origin.of(source, source.timestamp(), source.headers()));
    }

    @Override
    public @Nullable String changelogTopic(String store) {
        return topology.changelogs().get(store);
    }

    @Override
    public void logChange(
            String store, byte[] key, byte @Nullable [] value, @Nullable Long timestamp, @Nullable Headers headers) {
        String topic = changelogTopic(store);
        if (topic != null) {
            send(new ProducerRecord<>(topic, taskId().partition(), timestamp, key, value, headers), store);
        }
    }

    @Override
    public @Nullable RecordContext recordContext() {
        return worker.isCaller() ? current : null;
    }

    @Override
    public void runWith(@Nullable RecordContext context, Runnable action) {
        worker.claim();
        RecordContext previous = current;
        current = context;
        try {
            action.run();
        } finally {
            current = previous;
        }
    }

    @Override
    public void opened(BuiltInStore store) {
        builtIn.add(store);
    }

    @Override
    public CacheBudget cacheBudget() {
        return host.cacheBudget();
    }

    @Override
    public TaskMetrics meters() {
        return meters;
    }
}
