package io.ottla.storage;

import io.ottla.storage.batch.BatchValidator;
import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.Fsyncs;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.WatchedDisk;
import io.ottla.storage.writeahead.WriteAheadLog;
import io.ottla.storage.writeahead.WriteAheadReplay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The resources shared by all logs of a directory.
 *
 * @param disk the disk
 * @param root the log directory
 * @param handles the open files
 * @param options the directory's settings
 * @param reserve the disk space that appends must leave free, if the options enable it
 * @param checkpoints the offsets that survive a crash
 * @param validators one for each thread that appends, because its buffers are too large to have one for each log
 * @param writeAhead makes small appends of many logs durable together
 * @param fsyncs how long the disk takes for an fsync
 * @param cutTails the stray logs that hold committed records from a truncation
 */
public record LogContext(
        Disk disk,
        Path root,
        FileHandles handles,
        LogDirectoryOptions options,
        DiskReserve reserve,
        DirectoryCheckpoints checkpoints,
        ThreadLocal<BatchValidator> validators,
        WriteAheadLog writeAhead,
        Fsyncs fsyncs,
        Set<Path> cutTails) {
    /** Creates the context of a locked directory, and replays its write-ahead log, so that the segments have all acknowledged records. */
    public static LogContext create(Disk disk, Path root, LogDirectoryOptions options) throws IOException {
        DiskReserve reserve = new DiskReserve(disk, root);
        if (options.keepsReserve()) {
            reserve.releaseIfNeeded();
        }
        DirectoryCheckpoints checkpoints = DirectoryCheckpoints.read(disk, root);
        WriteAheadReplay.run(disk, root, checkpoints, options.openingThreads());
        Fsyncs fsyncs = disk instanceof WatchedDisk watched ? watched.watch().fsyncs() : new Fsyncs();
        return new LogContext(
                disk,
                root,
                new FileHandles(disk, options.maxOpenFiles(), PageCache.ofThisMachine()),
                options,
                reserve,
                checkpoints,
                ThreadLocal.withInitial(BatchValidator::new),
                new WriteAheadLog(disk, root, options, reserve, fsyncs),
                fsyncs,
                ConcurrentHashMap.newKeySet());
    }
}
