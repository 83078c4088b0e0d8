package io.ottla.actors.node;

import io.ottla.actors.LogDirs;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.Cordon;
import io.ottla.actors.partition.FlushRounds;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.ReplicaLocation;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.DiskWatch;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One log directory and its threads; idle threads end. */
final class DiskOfNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskOfNode.class);
    private static final int READ_THREADS = 8;

    /** A file system commits the fsyncs that wait at the same time together. After a failover, hundreds of logs need three each. */
    private static final int FLUSH_THREADS = 64;

    private static final long IDLE_SECONDS = 10;
    private static final long LAST_WORK_SECONDS = 30;

    private final int number;
    private final LogDirectory directory;
    private final DirectoryWork work;
    private final ExecutorService disk;
    private final ExecutorService flushes;
    private final ExecutorService writeAhead;
    private final FlushRounds rounds;
    private final ExecutorService reclaims;
    private final ExecutorService writeBack;
    private final ExecutorService reads;
    private final AtomicBoolean tending = new AtomicBoolean();
    private int logs;
    private volatile boolean failed;
    private volatile double usedPercent;
    private volatile Consumer<Throwable> onFailure = failure -> {};

    DiskOfNode(int number, LogDirectory directory, int recoveryThreads) {
        this.number = number;
        this.directory = directory;
        this.work = new DirectoryWork(directory);
        this.disk = pool("ottla-disk-" + number, recoveryThreads, this::workFailed);
        this.flushes = awaitedPool("ottla-flush-" + number, FLUSH_THREADS);
        this.writeAhead = awaitedPool("ottla-write-ahead-" + number, 1);
        this.rounds = new FlushRounds(writeAhead, directory.writeAhead()::gather);
        this.reclaims = pool("ottla-reclaim-" + number, WriteAheadLog.RECLAIMS_AT_ONCE, this::workFailed);
        this.reads = awaitedPool("ottla-read-" + number, READ_THREADS);
        this.writeBack = pool("ottla-write-back-" + number, 1, this::workFailed);
        directory.writeAhead().start(WriteAheadLog.FILE_BYTES, reclaims);
        directory.leftOver().forEach(this::execute);
    }

    int number() {
        return number;
    }

    /** How many logs it holds; on the thread of the node's actor. */
    int logs() {
        return logs;
    }

    void gained() {
        logs++;
    }

    void lost() {
        logs--;
    }

    LogDirectory directory() {
        return directory;
    }

    DirectoryWork work() {
        return work;
    }

    ReplicaLocation home() {
        return new ReplicaLocation(directory, threads());
    }

    boolean hasFailed() {
        return failed;
    }

    boolean isCordoned(BrokerSettings settings) {
        return Cordon.of(settings).covers(directory.path().toAbsolutePath().toString());
    }

    /** Whether more than this share of its volume was in use when it was last measured. */
    boolean wasAbove(int percent) {
        return usedPercent > percent;
    }

    /** Marks the directory as failed. Returns false if it was marked already. */
    boolean fail() {
        boolean isNew = !failed;
        failed = true;
        return isNew;
    }

    /** Sets the listener for disk failures in background work. */
    void onFailure(Consumer<Throwable> listener) {
        onFailure = listener;
    }

    PartitionActor.DiskThreads threads() {
        return new PartitionActor.DiskThreads(this::execute, flushes, rounds, writeBack);
    }

    /** The threads for reads that clients wait for. */
    Executor reads() {
        return reads;
    }

    /**
     * Maintains the disk reserve, and looks at the time of fsyncs. Does nothing while the last run has
     * not ended, as on a hanging disk.
     */
    void tend() {
        if (!failed && tending.compareAndSet(false, true)) {
            disk.execute(() -> {
                try {
                    directory.tendReserve();
                    work.timeFsyncs();
                } finally {
                    tending.set(false);
                }
            });
        }
    }

    /** Runs a task on a disk thread. No caller waits for a deletion, so a failed one is queued for a retry. */
    private void execute(Runnable task) {
        disk.execute(task instanceof Deletion deletion ? () -> work.delete(deletion) : task);
    }

    /** A stalled directory is not asked, so its sizes are unknown. */
    LogDirs.Description describe() {
        return work.isStalled() && !failed
                ? new LogDirs.Description(
                        directory.path().toString(),
                        false,
                        -1,
                        -1,
                        directory.watch().fsyncs())
                : describe(directory::totalBytes);
    }

    /** Measures the disk without the file system's reserved blocks, so that the share in use is the one that {@code df} shows. */
    LogDirs.Description measure() {
        LogDirs.Description measured = describe(() -> directory.totalBytes() - directory.reservedBytes());
        usedPercent = 100.0 * (measured.totalBytes() - measured.usableBytes()) / Math.max(1, measured.totalBytes());
        return measured;
    }

    private LogDirs.Description describe(LongSupplier totalBytes) {
        if (failed) {
            return offline();
        }
        try {
            return new LogDirs.Description(
                    directory.path().toString(),
                    false,
                    totalBytes.getAsLong(),
                    directory.usableBytes(),
                    directory.watch().fsyncs());
        } catch (StorageException failure) {
            tellIfDiskFailed(failure);
            return offline();
        }
    }

    private LogDirs.Description offline() {
        return new LogDirs.Description(directory.path().toString(), true, -1, -1);
    }

    @Override
    public void close() {
        // Each pool ends before those to which it hands work.
        List<ExecutorService> pools = List.of(writeAhead, flushes, reclaims, writeBack, reads, disk);
        if (pools.stream().filter(DiskOfNode::finish).count() < pools.size()) {
            throw new IllegalStateException("threads are still at work on the log directory " + directory.path());
        }
        try {
            directory.close();
        } catch (StorageException failure) {
            if (!failed) {
                throw failure;
            }
            LOG.warn("{}: the failed log directory could not be closed", directory.path(), failure);
        }
    }

    /** A pool for work that clients wait for. */
    private ExecutorService awaitedPool(String name, int threads) {
        ThreadPoolExecutor pool = pool(name, threads, this::workFailed);
        ThreadFactory plain = pool.getThreadFactory();
        pool.setThreadFactory(worker -> plain.newThread(() -> {
            DiskWatch.clientsAwaitThisThread();
            worker.run();
        }));
        return pool;
    }

    /** A pool whose idle threads end. */
    static ThreadPoolExecutor pool(String name, int threads, Thread.UncaughtExceptionHandler onFailure) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    thread.setUncaughtExceptionHandler(onFailure);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Runs an optional task. A storage failure is logged instead of thrown, and may fail the directory. */
    void tryTo(Runnable task) {
        try {
            task.run();
        } catch (StorageException failure) {
            workFailed(Thread.currentThread(), failure);
        }
    }

    private void workFailed(Thread unused, Throwable failure) {
        LOG.error("{}: a background task of the log directory failed", directory.path(), failure);
        if (failure instanceof StorageException) {
            tellIfDiskFailed(failure);
        }
    }

    private void tellIfDiskFailed(Throwable failure) {
        if (directory.isFailedBy(failure)) {
            onFailure.accept(failure);
        }
    }

    /** Shuts the pool down. Returns whether its threads ended in time. */
    static boolean finish(ExecutorService pool) {
        pool.shutdown();
        try {
            if (pool.awaitTermination(LAST_WORK_SECONDS, TimeUnit.SECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        pool.shutdownNow();
        return false;
    }
}
