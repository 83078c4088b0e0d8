package io.ottla.streams.runtime;

import io.ottla.streams.metrics.MetricsRegistry;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.store.DamagedStoreException;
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
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task on this instance: its stores, their files, and how far they have followed their changelogs. */
final class LocalTask implements TaskHost {
    enum Phase {
        CLOSED,
        STANDBY,
        RESTORING,
        RUNNING
    }

    private static final Logger LOG = LoggerFactory.getLogger(LocalTask.class);
    final TaskId id;
    final Subtopology part;

    /** The store that each changelog partition restores. */
    final Map<TopicPartition, String> changelogs;

    /** The next changelog offset of each store. */
    final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();

    volatile Phase phase = Phase.CLOSED;
    /** Whether this warm-up copy is within the acceptable lag by its own measurement. */
    volatile boolean caughtUp;

    /** A host may query this copy as a standby once this is done. */
    final FirstCatchUp firstCatchUp = new FirstCatchUp();

    private final Instance app;
    private final @Nullable Output output;
    private final CacheBudget budget;
    private final String folder;
    private final Set<TopicPartition> written;
    private final Checkpoint checkpoint;

    private volatile @Nullable Task core;

    /** The global task has no output. */
    LocalTask(
            Instance app,
            TaskId id,
            Subtopology part,
            Map<TopicPartition, String> changelogs,
            @Nullable Output output,
            CacheBudget budget) {
        this.app = app;
        this.id = id;
        this.part = part;
        this.changelogs = changelogs;
        this.output = output;
        this.budget = budget;
        written = output == null ? Set.of() : Set.copyOf(app.ownChangelogs(id));
        folder = output == null ? StateDirectory.GLOBAL : id.toString();
        checkpoint = new Checkpoint(app.directory.folder(folder));
    }

    Task core() {
        return Objects.requireNonNull(core);
    }

    void open() {
        refuseUnreadableState();
        if (checkpoint.read().isEmpty() && (app.exactlyOnce || checkpoint.exists())) {
            wipe();
        } else if (app.directory.libraryCopyIsNewer(folder)) {
            // While Kafka's library ran, the changelogs may have been reset or have lost deletions to compaction.
            wipeLoggedStores();
        }
        try {
            openStores();
        } catch (StreamsException e) {
            if (!Failures.causedBy(e, DamagedStoreException.class) || !restorable()) {
                throw e;
            }
            LOG.warn("Task {} cannot open its state and restores it from the changelogs: {}", id, e.getMessage());
            close();
            wipe();
            openStores();
        }
        Map<TopicPartition, Long> saved = checkpoint.read().orElse(Map.of());
        changelogs
                .keySet()
                .forEach(changelog ->
                        positions.put(changelog, persistent(changelog) ? saved.getOrDefault(changelog, 0L) : 0L));

        phase = Phase.STANDBY;
    }

    private void wipeLoggedStores() {
        boolean committed = checkpoint.exists();
        app.directory.wipeExcept(folder, unloggedStores());
        if (committed && !restorable()) {
            // Under exactly once, the next open would delete the kept stores if they had no checkpoint.
            checkpoint.write(Map.of(), Set.copyOf(unloggedStores()));
        }
    }

    private void openStores() {
        core = new Task(id, part, app.config, this);
        core().openStores();
    }

    private void refuseUnreadableState() {
        List<String> lost = unloggedStores().stream()
                .filter(store -> app.directory.onlyLibraryHolds(folder, store))
                .toList();
        if (!lost.isEmpty() && !app.mayAbandonState()) {
            throw new TopologyException("the stores " + lost + " of task " + id
                    + " have no changelog and only Kafka's library can read their files; set "
                    + Instance.ALLOW_ABANDONMENT + "=true to start them empty");
        }
    }

    boolean restorable() {
        return part.changelogs().keySet().containsAll(part.stores().keySet());
    }

    private boolean persistent(TopicPartition changelog) {
        return Objects.requireNonNull(core().stores().get(changelogs.get(changelog)))
                .persistent();
    }

    long position(TopicPartition changelog) {
        return positions.getOrDefault(changelog, 0L);
    }

    /** Under exactly once the files now receive uncommitted data, so they have no checkpoint until a clean close. */
    void start() {
        if (app.exactlyOnce && output != null) {
            checkpoint.delete();
        }
        deleteLibraryCopy();
        flushStores();
        core().start();
        phase = Phase.RUNNING;
    }

    /** Deletes the task's files from Kafka's library, unless they are the only copy of a store. */
    void deleteLibraryCopy() {
        if (unloggedStores().stream().noneMatch(this::mayHaveLibraryFiles)) {
            app.directory.deleteLibraryCopy(folder);
        }
    }

    private boolean mayHaveLibraryFiles(String name) {
        StateStore store = core().stores().get(name);
        return store == null || store.persistent() || app.directory.onlyLibraryHolds(folder, name);
    }

    /** Call only when everything in the stores is committed. */
    void checkpoint() {
        flushStores();
        Map<TopicPartition, Long> durable = new HashMap<>(positions);
        durable.keySet().removeIf(changelog -> !persistent(changelog));
        if (core().stores().values().stream().anyMatch(StateStore::persistent)) {
            checkpoint.write(durable, part.stores().keySet());
        }
    }

    /** Frees write buffers. A quiet store would otherwise keep its share of the memory budget. */
    void flushStores() {
        core().committed(Map.copyOf(positions));
    }

    void acknowledged(TopicPartition partition, long offset) {
        if (written.contains(partition)) {
            positions.merge(partition, offset + 1, Math::max);
        }
    }

    /** Stores without a changelog stay, except under exactly once, where they may hold uncommitted data. */
    void wipe() {
        if (app.exactlyOnce || restorable()) {
            app.directory.wipe(folder);
        } else {
            app.directory.wipeExcept(folder, unloggedStores());
        }
    }

    private List<String> unloggedStores() {
        return part.stores().keySet().stream()
                .filter(store -> !part.changelogs().containsKey(store))
                .toList();
    }

    void close() {
        phase = Phase.CLOSED;

        if (core != null) {
            Utils.closeQuietly(core()::close, "task " + id);
        }
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record, String node, @Nullable RecordContext source) {
        if (output != null && phase != Phase.CLOSED) {
            output.send(record, this, node, source);
        }
    }

    @Override
    public int partitionCount(String topic) {
        return Objects.requireNonNull(output).partitionCount(topic);
    }

    @Override
    public Placement placement() {
        return app.windowedKeys.placement().orElseThrow();
    }

    @Override
    public long wallClockMs() {
        return app.time.milliseconds();
    }

    @Override
    public File stateDir(TaskId task) {
        File path = app.directory.folder(folder).toFile();
        if (app.directory.persistent() && !path.mkdirs() && !path.isDirectory()) {
            throw new ProcessorStateException("Cannot create " + path + "; check state.dir");
        }
        return path;
    }

    @Override
    public MetricsRegistry metrics() {
        return new MetricsRegistry(app.metrics);
    }

    @Override
    public CacheBudget cacheBudget() {
        return budget;
    }

    @Override
    public @Nullable StateStore globalStore(String name) {
        return app.globalStores.get(name);
    }

    static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }
}
