package io.ottla.streams.runtime.restore;

import io.ottla.streams.metrics.MetricsRegistry;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.Placement;
import io.ottla.streams.task.Task;
import io.ottla.streams.task.TaskHost;
import io.ottla.streams.topology.Subtopology;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task on this instance: its stores, and how far they have followed their changelogs. One thread at a time works on
 * it: its stream thread, or the {@link RestoreThread} to which that has handed it. Any thread may read its state.
 */
public final class LocalTask implements TaskHost {
    /** An open task is a standby until it is assigned as active, and again when that ends. */
    public enum Phase {
        CLOSED,
        STANDBY,
        RESTORING,
        RUNNING
    }

    /** The lag of a copy whose changelog ends are not known yet. */
    static final long UNKNOWN_LAG = Integer.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(LocalTask.class);

    private final Instance app;
    private final LocalState state;
    private final TaskId id;
    private final Subtopology part;
    private final Map<TopicPartition, String> changelogs;
    private final Set<TopicPartition> written;
    private final TaskOutput output;
    private final CacheBudget budget;
    private final TaskFiles files;
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();
    private final FirstCatchUp firstCatchUp = new FirstCatchUp();
    private volatile Phase phase = Phase.CLOSED;
    private volatile @Nullable Task core;
    private volatile long lag;
    private volatile boolean caughtUp;

    /** Whether the files of the running task can be trusted after a crash. */
    private boolean keepsCheckpoint = true;

    /** Whether the files have records that their changelog lacks. */
    private boolean isAhead;

    private boolean sending;
    private boolean loggedSinceCommit;

    /** It is closed at first. The ids are of those changelogs whose id is known. */
    public LocalTask(
            Instance app,
            LocalState state,
            TaskId id,
            TaskOutput output,
            CacheBudget budget,
            Map<String, Uuid> topicIds) {
        this.app = app;
        this.state = state;
        this.id = id;
        this.output = output;
        this.budget = budget;
        part = app.part(id);
        changelogs = part.changelogs().entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        logged -> new TopicPartition(logged.getValue(), id.partition()), Map.Entry::getKey));
        written = Set.copyOf(app.ownChangelogs(id));
        files = new TaskFiles(app, state.directory(), id.toString(), part, topicIds);
    }

    /** The sub-topology's number and the partition. */
    public TaskId id() {
        return id;
    }

    /** The nodes and stores that the task runs. */
    public Subtopology part() {
        return part;
    }

    /** What the task does at the moment. */
    public Phase phase() {
        return phase;
    }

    /** The processors and stores, once the task has been opened. */
    public Task core() {
        return Objects.requireNonNull(core);
    }

    /** The store that each changelog partition restores. */
    public Map<TopicPartition, String> changelogs() {
        return changelogs;
    }

    /** Whether every store has a changelog. */
    public boolean restorable() {
        return files.restorable();
    }

    /** Opens the stores on the files that can be trusted. The task is then a standby. */
    public void open() {
        files.open(this::openStores, this::close);
        positions.putAll(files.savedPositions(core(), changelogs));
        if (keepsUncommittedWrites() && !files.checkpoint().exists()) {
            // These files outlast a crash, and only a checkpoint tells which topics have filled them.
            files.save(core(), changelogs, positions);
        }
        phase = Phase.STANDBY;
    }

    private void openStores() {
        core = new Task(id, part, app.plan().taskConfig(), this);
        core().openStores();
    }

    /** The next offset of a changelog that its store lacks. */
    public long position(TopicPartition changelog) {
        return positions.getOrDefault(changelog, 0L);
    }

    /** The sum of all positions, by which the group's leader compares copies. */
    public long positionSum() {
        return positions.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Notes that a store holds its changelog up to this offset. Other partitions are ignored. */
    public void setPosition(TopicPartition partition, long next) {
        positions.replace(partition, next);
    }

    /** Notes that the brokers have a record that the task sent. */
    public void acknowledged(TopicPartition partition, long offset) {
        if (!written.contains(partition)) {
            return;
        }
        if (!app.settings().exactlyOnce() && offset > position(partition)) {
            // Another owner has written in between. The next restore begins before its records.
            return;
        }
        if (phase != Phase.RUNNING) {
            positions.merge(partition, offset + 1, Math::max);
            return;
        }
        Long before = positions.put(partition, offset + 1);
        if (before != null && offset < before) {
            files.forgetId(partition.topic());
            LOG.warn(
                    "Changelog {} has lost records: it goes on at offset {} instead of {}. Only the files of task {} still have that state",
                    partition,
                    offset,
                    before,
                    id);
        }
    }

    /** How many changelog offsets the stores lack, as of the last fetch. */
    public long lag() {
        return lag;
    }

    void setLag(long offsets, boolean standby) {
        lag = offsets;
        if (standby && !firstCatchUp.done()) {
            firstCatchUp.observe(positionSum(), offsets);
        }
    }

    /** Whether this copy has once reached the end of its changelogs, so that it reports no old key as absent. */
    public boolean readableAsStandby() {
        return firstCatchUp.done();
    }

    /** Whether this warm-up copy is within the acceptable lag by its own measurement. */
    public boolean caughtUp() {
        return caughtUp;
    }

    /** Sets what the next rebalance learns about this warm-up copy. */
    public void setCaughtUp(boolean value) {
        caughtUp = value;
    }

    void beginRestore() {
        phase = Phase.RESTORING;
    }

    /** Starts the processors. Under exactly once, files that now receive uncommitted data lose their checkpoint. */
    public void start() {
        if (app.settings().exactlyOnce()) {
            keepsCheckpoint = hasSafeFiles();
            if (keepsCheckpoint) {
                checkpoint();
            } else {
                files.checkpoint().delete();
            }
        }
        deleteLibraryCopy();
        sending = true;
        core().start();
        caughtUp = false;
        phase = Phase.RUNNING;
    }

    private boolean hasSafeFiles() {
        if (!core().transactions().enabled()) {
            return false;
        }
        List<String> unsafe = core().transactions().storesWithUnsafeFiles();
        if (!unsafe.isEmpty()) {
            LOG.info(
                    "Task {} is restored in full after a crash, because the stores {} are custom ones or have no changelog",
                    id,
                    unsafe);
        }
        return unsafe.isEmpty();
    }

    /** Closes the processors and keeps the stores open. What the processors write meanwhile is not sent. */
    public void becomeStandby() {
        phase = Phase.STANDBY;
        sending = false;
        core().stop();
    }

    /** Whether a logged store has changed since {@link #afterCommit}. */
    public boolean hasUncommittedChanges() {
        return loggedSinceCommit || core().cachesDirty() || core().holdsWrites();
    }

    /** Notes that everything in the stores is committed. */
    public void afterCommit() {
        loggedSinceCommit = false;
        changelogs.forEach((changelog, store) -> core().transactions().noteLastOffset(store, position(changelog) - 1));
        core().afterCommit();
    }

    /** Deletes the task's files from Kafka's library, unless they are the only copy of a store. */
    public void deleteLibraryCopy() {
        files.deleteLibraryCopy(core().stores());
    }

    /**
     * Flushes the stores, which also frees the write buffers of quiet ones. Call it only when everything in them is committed. Files that
     * get uncommitted data have no checkpoint while the task runs.
     */
    public void checkpoint() {
        if (phase != Phase.RUNNING) {
            core().transactions().end();
        }
        flushStores();
        if (phase != Phase.RUNNING || keepsCheckpoint) {
            files.save(core(), changelogs, positions);
        }
    }

    void flushStores() {
        core().flushStores(TaskFiles.lastOffsets(positions));
    }

    /**
     * Lets the application's own stores log what they hold back. Under exactly once, call it only when everything in the stores is
     * committed.
     */
    public void flushForeignStores() {
        if (core().hasForeignStores()) {
            core().flushForeignStores(TaskFiles.lastOffsets(positions));
            core().flushCaches();
        }
    }

    /** Deletes the files of a closed task. */
    public void wipe() {
        if (isAhead) {
            files.keepAside(app.time().milliseconds());
            isAhead = false;
        }
        files.wipe();
    }

    /** The changelog was reset or has lost records. Nobody here knows which, so {@link #wipe} keeps the files. */
    void foundAhead() {
        isAhead = true;
    }

    /** Closes processors and stores without a commit or a checkpoint. */
    public void close() {
        phase = Phase.CLOSED;
        sending = false;
        if (core != null) {
            if (hasUncommittedChanges()) {
                Utils.closeQuietly(core().transactions()::rollBack, "the transactions of task " + id);
            }
            Utils.closeQuietly(core()::close, "task " + id);
        }
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record, String node, @Nullable RecordContext source) {
        // A changelog record is sent in the name of its store.
        loggedSinceCommit =
                loggedSinceCommit || record.topic().equals(part.changelogs().get(node));
        if (sending) {
            output.send(record, this, node, source);
        }
    }

    @Override
    public int partitionCount(String topic) {
        return output.partitionCount(topic);
    }

    @Override
    public Placement placement() {
        return app.placement().orElseThrow();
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
        return budget;
    }

    @Override
    public @Nullable StateStore globalStore(String name) {
        return state.globalStores().get(name);
    }
}
