package io.ottla.streams.runtime.restore;

import io.ottla.streams.metrics.MetricsRegistry;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.Placement;
import io.ottla.streams.task.Task;
import io.ottla.streams.task.TaskHost;
import io.ottla.streams.topology.Subtopology;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/**
 * The global stores of an instance. A table equals its topic up to its positions, and the processor of another store has had each
 * record below them once. They have no output, no cache and no commits. Only the global thread writes them.
 */
public final class GlobalStores implements TaskHost {
    /** The id under which they appear in metrics and failures. */
    public static final TaskId ID = new TaskId(-1, -1);

    private final Instance app;
    private final LocalState state;
    private final Subtopology part;
    private final TaskFiles files;
    private final CacheBudget noCache = new CacheBudget(0);

    /** The store that each partition fills. */
    private final Map<TopicPartition, String> sources;

    private final Map<TopicPartition, Long> positions = new HashMap<>();

    private @Nullable Task core;
    private boolean hasCheckpoint = true;

    /** They are closed at first. The ids are of those topics whose id is known. */
    public GlobalStores(
            Instance app, LocalState state, Map<TopicPartition, String> sources, Map<String, Uuid> topicIds) {
        this.app = app;
        this.state = state;
        this.sources = new HashMap<>(sources);
        part = Objects.requireNonNull(app.plan().global());
        files = new TaskFiles(app, state.directory(), StateDirectory.GLOBAL, part, topicIds);
    }

    /** Opens the stores on the files that can be trusted, and starts their processors. */
    public void open() {
        files.open(
                () -> {
                    core = new Task(ID, part, app.plan().taskConfig(), this);
                    core().openStores();
                },
                this::close);
        positions.putAll(files.savedPositions(core(), sources));
        files.deleteLibraryCopy(core().stores());
        core().start();
    }

    private Task core() {
        return Objects.requireNonNull(core);
    }

    /** The partitions that fill the stores. */
    public Set<TopicPartition> partitions() {
        return Set.copyOf(sources.keySet());
    }

    /** The store that a partition fills. */
    public String storeOf(TopicPartition source) {
        return Objects.requireNonNull(sources.get(source));
    }

    /** The topic of a store has got this partition. */
    public void addPartition(TopicPartition source, String store) {
        sources.put(source, store);
    }

    /** The next offset of a partition that its store lacks. */
    public long position(TopicPartition source) {
        return positions.getOrDefault(source, 0L);
    }

    /** The partition has nothing for its store below this offset. */
    public void passTo(TopicPartition source, long next) {
        positions.merge(source, next, Math::max);
    }

    /**
     * Takes records of a store's topic that were there at the start. A table takes their bytes. As in Kafka Streams, no processor gets
     * those without a key.
     */
    public void load(String store, List<ConsumerRecord<byte[], byte[]>> records) {
        boolean isTable = !app.plan().reprocesses(store);
        if (isTable) {
            core().restore(store, records);
        }
        for (ConsumerRecord<byte[], byte[]> record : records) {
            TopicPartition source = new TopicPartition(record.topic(), record.partition());
            if (!isTable && record.key() != null) {
                process(source, List.of(record));
            }
            passTo(source, record.offset() + 1);
        }
    }

    /**
     * Gives records to their store's processor. After a crash the files may hold some of them, and a processor that counts would
     * count those twice. So such files have no checkpoint until the next is written.
     */
    public void process(TopicPartition source, List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (hasCheckpoint && app.plan().reprocesses(storeOf(source))) {
                files.checkpoint().delete();
                hasCheckpoint = false;
            }
            core().add(source, List.of(record));
            if (!core().process() && !app.plan().reprocesses(storeOf(source))) {
                // The handler has skipped it, but the deserializer may fail only for a while, as it does without its
                // registry.
                core().restore(storeOf(source), record);
            }
            passTo(source, record.offset() + 1);
        }
    }

    /** Offers the stores to tasks and queries. */
    public void publish() {
        state.publishGlobalStores(core().stores());
    }

    /** Flushes the stores, and notes their positions. */
    public void checkpoint() {
        Map<TopicPartition, Long> durable = new HashMap<>();
        sources.keySet().forEach(source -> durable.put(source, position(source)));
        core().flushStores(TaskFiles.lastOffsets(durable));
        files.save(core(), sources, durable);
        hasCheckpoint = true;
    }

    /** Closes processors and stores without a checkpoint. */
    public void close() {
        if (core != null) {
            Utils.closeQuietly(core::close, "the global stores");
        }
    }

    /** Deletes the files of closed stores. */
    public void wipe() {
        files.wipe();
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record, String node, @Nullable RecordContext source) {
        // Their changelogs are their own inputs.
    }

    @Override
    public int partitionCount(String topic) {
        throw new UnsupportedOperationException("Global stores have no sinks");
    }

    @Override
    public Placement placement() {
        throw new UnsupportedOperationException("Global stores have no sinks");
    }

    @Override
    public boolean keepsUncommittedWrites() {
        return !app.settings().exactlyOnce();
    }

    @Override
    public long wallClockMs() {
        return app.time().milliseconds();
    }

    @Override
    public File stateDir(TaskId task) {
        return files.create();
    }

    @Override
    public MetricsRegistry metrics() {
        return new MetricsRegistry(app.metrics());
    }

    @Override
    public CacheBudget cacheBudget() {
        return noCache;
    }

    @Override
    public @Nullable StateStore globalStore(String name) {
        return core().stores().get(name);
    }
}
