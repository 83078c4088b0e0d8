package io.ottla.server.folders;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.node.Disks;
import io.ottla.actors.node.HeldLogs;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.ProducerStates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's log directories while they are open, and whether they were and will be closed cleanly. */
public final class OpenDisks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenDisks.class);

    /** They wait for the disk, so their number does not follow the cores. */
    private static final int OPENING_THREADS = 32;

    private final List<Path> logDirs;
    private final Disks disks;
    private final long cleanShutdownEpoch;
    private long closingEpoch = CleanShutdown.NOT_CLEAN;

    private OpenDisks(List<Path> logDirs, Disks disks, long cleanShutdownEpoch) {
        this.logDirs = logDirs;
        this.disks = disks;
        this.cleanShutdownEpoch = cleanShutdownEpoch;
    }

    /**
     * Opens and locks them. One whose disk fails is left out, and what is in it is offline, as long as there is another.
     *
     * @throws StartFailure if another process has one, or none can be used
     */
    public static OpenDisks open(FoundFolders found, BrokerSettings settings) {
        NodeThreads threads = NodeThreads.of(settings);
        LogDirectoryOptions options = new LogDirectoryOptions(
                OpenFiles.idlePerDirectory(found.logDirs().size()),
                Math.max(
                        LogDirectoryOptions.DEFAULT.maxReplayedProducers(),
                        HeapShare.ONE_REPLAY.count(ProducerStates.PRODUCER_BYTES, Integer.MAX_VALUE)),
                HeapAccount.OF_PROCESS,
                true,
                Math.max(OPENING_THREADS, threads.disk()));
        List<LogDirectory> opened = new ArrayList<>();
        List<Path> logDirs = found.logDirs();
        List<Path> absent = new ArrayList<>(found.absent());
        try {
            for (Path dir : logDirs) {
                open(dir, options).ifPresentOrElse(opened::add, () -> absent.add(dir));
            }
            if (opened.isEmpty()) {
                throw StartFailure.failed("no log directory can be used: " + logDirs);
            }
        } catch (RuntimeException failure) {
            opened.forEach(LogDirectory::close);
            throw failure;
        }
        // Nobody knows what is in a directory that is not there, so the shutdown does not count as clean.
        long cleanEpoch = absent.isEmpty() ? CleanShutdown.read(logDirs) : CleanShutdown.NOT_CLEAN;
        Disks disks = new Disks(
                opened,
                absent,
                threads.disk(),
                settings.findString("num.replica.alter.log.dirs.threads")
                        .map(Integer::valueOf)
                        .orElse(opened.size()),
                HeldLogs.read(found.journal(), cleanEpoch));
        disks.areNew(logDirs.stream()
                .filter(dir -> MetaProperties.load(dir).isEmpty())
                .toList());
        List<Path> usable = opened.stream().map(LogDirectory::path).toList();
        disks.registered().thenRunAsync(() -> CleanShutdown.remove(usable), disks.reads());
        return new OpenDisks(logDirs, disks, cleanEpoch);
    }

    public Disks disks() {
        return disks;
    }

    /** The broker epoch of the last clean shutdown. */
    public long cleanShutdownEpoch() {
        return cleanShutdownEpoch;
    }

    /** All logs are closed by the broker that had this epoch. */
    public void closedCleanlyAt(long brokerEpoch) {
        closingEpoch = brokerEpoch;
    }

    /** The start has failed and the actors have ended. Closing flushes whatever they wrote, so the next start is a clean one. */
    public void closedBeforeServing() {
        closingEpoch = disks.registered().toCompletableFuture().getNow(CleanShutdown.NOT_CLEAN);
    }

    @Override
    public void close() {
        disks.close();
        if (closingEpoch != CleanShutdown.NOT_CLEAN && !disks.anyFailed()) {
            CleanShutdown.leave(logDirs, closingEpoch);
        }
    }

    /** Empty if the disk fails: the node does without it. */
    private static Optional<LogDirectory> open(Path dir, LogDirectoryOptions options) {
        try {
            return Optional.of(
                    new SlowFolders(List.of(dir)).during(() -> LogDirectory.open(Disk.real(), dir, options)));
        } catch (LogDirLockedException e) {
            throw StartFailure.failed(FolderLock.inUse(dir), e);
        } catch (StorageException e) {
            LOG.error("the log directory {} cannot be used and is offline", dir, e);
            return Optional.empty();
        }
    }
}
