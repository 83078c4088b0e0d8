package io.ottla.storage.directory;

import io.ottla.storage.LogContext;
import io.ottla.storage.LogOpening;
import io.ottla.storage.LogView;
import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.disk.DiskWatch;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.disk.WatchedDisk;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a broker's {@code log.dirs}. It is locked by this instance, and holds a folder for each partition and their checkpoints.
 *
 * <pre>
 * .lock                               held as long as the directory is open
 * .kafka_cleanshutdown                there only after a clean shutdown
 * recovery-point-offset-checkpoint    below it, everything is on disk
 * log-start-offset-checkpoint
 * replication-offset-checkpoint       high watermarks
 * write-ahead-0, write-ahead-1        see {@link WriteAheadLog}; never there after a clean shutdown
 * topic-0/                            see {@link PartitionLog}
 * </pre>
 *
 * Methods may be called from any thread, but only one thread at a time may open or delete a given partition. A {@link StorageException} means
 * that the log cannot be used; {@link #isFailedBy} tells whether the whole disk failed.
 */
public final class LogDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);
    static final String LOCK_FILE = ".lock";
    private static final String CHECK_FILE = ".disk-check";

    private final LogContext context;
    private final DiskWatch watch;
    private final Path path;
    private final AutoCloseable lock;
    private final boolean cleanBefore;
    private final DirectoryCheckpoints checkpoints;
    private final Map<TopicPartition, FoundLog> found = new ConcurrentHashMap<>();
    private final Map<TopicPartition, PartitionLog> logs = new ConcurrentHashMap<>();
    private final FutureLogs futures;
    private final StrayLogs strays;
    // The logs not recovered since a crash. While there are any, no shutdown is marked as clean.
    private final Set<TopicPartition> unchecked = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> shortened = ConcurrentHashMap.newKeySet();
    private final Set<TopicPartition> neverFlushed;
    private final List<Deletion> leftOver;
    private final Object checking = new Object();
    private final NewFolders newFolders;
    private final DeletedFolders deletedFolders;
    private volatile boolean othersMissing;
    private volatile boolean hadRoomForCheckpoints = true;

    private LogDirectory(LogContext context, DiskWatch watch, Path path, AutoCloseable lock) throws IOException {
        this.watch = watch;
        this.context = context;
        this.path = path;
        this.lock = lock;
        this.cleanBefore = CleanShutdownFile.take(context.disk(), path);
        this.checkpoints = context.checkpoints();
        this.deletedFolders = new DeletedFolders(context.disk(), path);
        this.futures = new FutureLogs(this, context);
        this.strays = new StrayLogs(this, context);
        FolderScan scan = new FolderScan(this, context, cleanBefore);
        scan.run();
        for (FoundLog log : scan.logs()) {
            if (found.putIfAbsent(log.partition(), log) != null) {
                strays.keep(log.partition(), log.path());
            }
        }
        this.neverFlushed = scan.neverFlushed();
        this.leftOver = scan.leftOver();
        Set<TopicPartition> denied = scan.denied();
        this.newFolders = new NewFolders(context.disk(), path, strays, denied);
        checkpoints.forgetUnless(partition -> found.containsKey(partition) || denied.contains(partition));
        if (!cleanBefore) {
            unchecked.addAll(found.keySet());
            denied.stream().filter(log -> checkpoints.recoveryPoint(log) > 0).forEach(unchecked::add);
        }
    }

    /**
     * Opens a log directory, which is created where missing. Finds its partitions and finishes deletions that were under way. Throws
     * {@link LogDirLockedException} when another instance uses it.
     */
    public static LogDirectory open(Disk disk, Path path, LogDirectoryOptions options) {
        AutoCloseable lock = null;
        try {
            disk.createPrivateDirectory(path);
            lock = disk.lock(path.resolve(LOCK_FILE));
            DiskWatch watch = new DiskWatch();
            return new LogDirectory(LogContext.create(new WatchedDisk(disk, watch), path, options), watch, path, lock);
        } catch (IOException failure) {
            StorageException failed = new StorageException(path + ": the log directory cannot be opened", failure);
            unlock(lock).ifPresent(failed::addSuppressed);
            throw failed;
        } catch (StorageException failed) {
            unlock(lock).ifPresent(failed::addSuppressed);
            throw failed;
        }
    }

    /** The folder. */
    public Path path() {
        return path;
    }

    /** Tracks the calls to this directory's disk that have not returned. */
    public DiskWatch watch() {
        return watch;
    }

    /** Whether it was shut down cleanly before, so that logs need no recovery. */
    public boolean wasCleanlyShutDown() {
        return cleanBefore;
    }

    /** The partitions found when it was opened, except those deleted since. */
    public List<FoundLog> found() {
        return List.copyOf(found.values());
    }

    /** The partitions whose {@code partition.metadata} a power failure tore before their first flush. The opening set them aside. */
    public Set<TopicPartition> neverFlushed() {
        return neverFlushed;
    }

    /** The deletions from before the start that failed again when this was opened. */
    public List<Deletion> leftOver() {
        return leftOver;
    }

    /** Where the intact batches of a log that is not open end; -1 if that cannot be read. */
    long endOffsetOf(FoundLog log) {
        return SegmentFiles.intactEnd(context.disk(), log.path()).orElse(-1);
    }

    /** Whether this log ended below its recovery point when it was opened, so that flushed records are lost. Returns true only once. */
    public boolean takeShortened(TopicPartition partition) {
        return shortened.remove(partition);
    }

    /** The copies on their way here from other log directories. */
    public FutureLogs futures() {
        return futures;
    }

    /** The write-ahead log that the durable logs of this directory share. It accepts entries once it is started. */
    public WriteAheadLog writeAhead() {
        return context.writeAhead();
    }

    /** The logs in this directory that no replica claims. */
    public StrayLogs strays() {
        return strays;
    }

    /**
     * Reports that another log directory of this node is missing or has failed. It may return with older logs of the same partitions, so logs
     * that are created or moved here from now on are marked as newer. See {@link SecondLogs}.
     */
    public void othersAreMissing() {
        othersMissing = true;
    }

    boolean othersMissing() {
        return othersMissing;
    }

    /**
     * Whether this failure means that the disk has failed, not just one log. If the exception leaves that open, the call blocks to probe the
     * disk: it writes, fsyncs, reads and deletes a file.
     */
    public boolean isFailedBy(Throwable failure) {
        return DiskErrors.isOfTheDisk(failure) || !works();
    }

    /** Probes the disk, and waits for it. A failed read fails the directory only if this fails too (safety rule R11). */
    public boolean works() {
        synchronized (checking) {
            try {
                AtomicFile.replaceDurably(context.disk(), path, CHECK_FILE, "writable\n");
                Io.readFile(context.disk(), path.resolve(CHECK_FILE));
                context.disk().delete(path.resolve(CHECK_FILE));
                return true;
            } catch (IOException failure) {
                return DiskErrors.isOutOfSpace(failure) || DiskErrors.isOfTheProcess(failure);
            }
        }
    }

    /** Makes two fsyncs that count like those of producers, so that an idle disk has a time too. A failure is left to the logs' own calls. */
    public void timeFsyncs() {
        try {
            DiskWatch.whileClientsWait(() -> {
                var _ = works();
            });
        } catch (IOException unexpected) {
            throw new StorageException(path + ": probing the disk failed", unexpected);
        }
    }

    /**
     * Opens a partition's log, with recovery if needed, or creates it. The log must not be open already. A log with the same name but another
     * topic id is {@link StrayLogs set aside}.
     */
    public PartitionLog openLog(TopicPartition partition, Uuid topicId, LogConfig config, long nowMs) {
        return open(partition, topicId, config, false, nowMs);
    }

    /** Opens a log through recovery, and keeps only the readable start of an unreadable segment. For a log that can be copied again. */
    public PartitionLog openLogWithoutUnreadable(TopicPartition partition, Uuid topicId, LogConfig config, long nowMs) {
        return open(partition, topicId, config, true, nowMs);
    }

    private PartitionLog open(TopicPartition partition, Uuid topicId, LogConfig config, boolean salvages, long nowMs) {
        PartitionLog known = logs.get(partition);
        if (known != null && known.state() == PartitionLog.State.OPEN) {
            throw new IllegalStateException(partition + " is open already");
        }
        FoundLog existing = found.get(partition);
        if (existing != null && !existing.topicId().equals(topicId)) {
            strays.setAside(existing, nowMs);
            existing = null;
            known = null;
        }
        Path folder = existing == null ? create(partition, topicId, nowMs) : existing.path();
        boolean clean = known == null ? cleanBefore : known.state() == PartitionLog.State.CLOSED;
        LogOpening opening = new LogOpening(
                partition,
                topicId,
                folder,
                checkpoints.recoveryPoint(partition),
                checkpoints.logStart(partition),
                checkpoints.highWatermark(partition),
                clean && existing != null && !salvages,
                salvages);
        unchecked.add(partition);
        PartitionLog log = PartitionLog.open(context, opening, config, nowMs);
        long onDisk = Math.max(opening.recoveryPoint(), opening.clean() ? opening.highWatermark() : 0);
        if (log.view().logEndOffset() < onDisk) {
            LOG.error(
                    "{}: the log ends at offset {}, but was on disk up to {}",
                    folder,
                    log.view().logEndOffset(),
                    onDisk);
            shortened.add(partition);
        }
        opened(log);
        return log;
    }

    /** Removes a partition by renaming its folder, and returns the deletion of its files. Until that runs, a power failure may undo the rename. */
    public Deletion deleteLog(PartitionLog log) {
        log.markGone();
        return delete(log.partition(), log.directory());
    }

    /** Deletes a log that was found but not opened, because the partition has a newer log. */
    public Deletion deleteFound(FoundLog stale) {
        if (logs.containsKey(stale.partition())) {
            throw new IllegalStateException(stale.path() + " is open");
        }
        return delete(stale.partition(), stale.path());
    }

    /** The log of this replica, open or not. */
    public Optional<FoundLog> find(TopicIdPartition replica) {
        return Optional.ofNullable(found.get(replica.topicPartition()))
                .filter(log -> log.topicId().equals(replica.topicId()));
    }

    /** Deletes the log of this replica, in whatever state it is; empty where there is none. */
    public Optional<Deletion> deleteIfThere(TopicIdPartition replica) {
        return find(replica).map(there -> {
            PartitionLog log = logs.get(there.partition());
            return log == null ? delete(there.partition(), there.path()) : deleteLog(log);
        });
    }

    /** Turns a log that was found but not opened into a stray log, because the partition has another log. */
    public void setAside(FoundLog second) {
        takeOut(second);
        strays.keep(second.partition(), second.path());
    }

    /** Forgets a log that was found and is not open. The caller renames its folder. */
    void takeOut(FoundLog unclaimed) {
        PartitionLog log = logs.get(unclaimed.partition());
        if (log != null && log.state() == PartitionLog.State.OPEN) {
            throw new IllegalStateException(unclaimed.path() + " is open");
        }
        forget(unclaimed.partition());
    }

    private void forget(TopicPartition partition) {
        logs.remove(partition);
        found.remove(partition);
        unchecked.remove(partition);
        checkpoints.forget(partition);
    }

    /** Durably checkpoints the recovery points, log start offsets and high watermarks, and closes the files unused since the last call. */
    public void checkpoint() {
        try {
            writeCheckpoints();
            hadRoomForCheckpoints = true;
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw new StorageException(path + ": writing the checkpoints failed", failure);
            }
            hadRoomForCheckpoints = false;
            LOG.warn(
                    "{}: no space left for the checkpoints; keeping the previous ones, so recovery may take longer",
                    path);
        }
        context.handles().sweepIdle();
        context.writeAhead().reclaim();
    }

    /** Creates or releases the file of the {@link DiskReserve}. Call about once a second, on one thread at a time. */
    public void tendReserve() {
        if (context.options().keepsReserve()) {
            context.reserve().tend();
        }
    }

    /** False if the last {@link #checkpoint} found the disk full and kept the previous checkpoints. */
    public boolean hadRoomForCheckpoints() {
        return hadRoomForCheckpoints;
    }

    /** Files held open at the moment. */
    public int openFiles() {
        return context.handles().openCount();
    }

    /** Bytes that can still be written to the disk. */
    public long usableBytes() {
        try {
            return context.disk().usableBytes(path);
        } catch (IOException failure) {
            throw new StorageException(path + ": cannot read the free space", failure);
        }
    }

    /** Free bytes that the file system reserves, and that this process cannot use. */
    public long reservedBytes() {
        try {
            return context.disk().reservedBytes(path);
        } catch (IOException failure) {
            throw new StorageException(path + ": cannot read the reserved space", failure);
        }
    }

    /** The size of the disk. */
    public long totalBytes() {
        try {
            return context.disk().totalBytes(path);
        } catch (IOException failure) {
            throw new StorageException(path + ": cannot read the disk size", failure);
        }
    }

    /**
     * Flushes and closes all logs, and unlocks the directory. Marks the shutdown as clean, unless a log has failed, was abandoned, or was not
     * recovered since a crash.
     */
    @Override
    public void close() {
        try (WriteAheadLog writeAhead = context.writeAhead()) {
            boolean clean = unchecked.isEmpty();
            for (PartitionLog log : logs.values()) {
                log.close();
                clean &= log.state() == PartitionLog.State.CLOSED;
            }
            futures.close();
            writeCheckpoints();
            if (clean) {
                writeAhead.delete();
                CleanShutdownFile.write(context.disk(), path);
            }
        } catch (IOException failure) {
            throw new StorageException(path + ": closing the log directory failed", failure);
        } finally {
            unlock(lock).ifPresent(failure -> LOG.warn("{}: unlocking failed", path, failure));
        }
    }

    /** Registers a log that has been opened in this directory. */
    void opened(PartitionLog log) {
        found.put(log.partition(), new FoundLog(log.partition(), log.topicId(), log.directory()));
        logs.put(log.partition(), log);
        unchecked.remove(log.partition());
    }

    private void writeCheckpoints() throws IOException {
        checkpoints.write(
                () -> logs.values().stream().map(LogDirectory::offsets).toList());
    }

    private Path create(TopicPartition partition, Uuid topicId, long nowMs) {
        try {
            Path folder = newFolders.make(partition, topicId, free -> {
                forgetForGood(partition);
                context.disk().createPrivateDirectory(free);
            });
            if (othersMissing) {
                futures.mark(folder, futures.numberAbove(0, nowMs), this);
            }
            DiskWatch.whileClientsWait(() -> PartitionMetadataFile.write(context.disk(), folder, topicId));
            return folder;
        } catch (IOException failure) {
            throw new StorageException(
                    path.resolve(PartitionFolder.name(partition)) + ": the partition's folder cannot be created",
                    failure);
        }
    }

    private static DirectoryCheckpoints.Offsets offsets(PartitionLog log) {
        LogView view = log.view();
        return new DirectoryCheckpoints.Offsets(
                log.partition(), log.recoveryPoint(), view.localStartOffset(), view.highWatermark());
    }

    /** Call before a partition gets a new folder here. No power failure then brings back an earlier one, or its checkpoints. */
    void forgetForGood(TopicPartition partition) throws IOException {
        deletedFolders.force();
        checkpoints.forgetForGood(partition);
    }

    private Deletion delete(TopicPartition partition, Path folder) {
        forget(partition);
        return deletedFolders.rename(partition, folder);
    }

    /** The folders of deleted logs. */
    public DeletedFolders deletedFolders() {
        return deletedFolders;
    }

    NewFolders newFolders() {
        return newFolders;
    }

    static Optional<Exception> unlock(@Nullable AutoCloseable lock) {
        try {
            if (lock != null) {
                lock.close();
            }
            return Optional.empty();
        } catch (Exception failure) {
            return Optional.of(failure);
        }
    }
}
