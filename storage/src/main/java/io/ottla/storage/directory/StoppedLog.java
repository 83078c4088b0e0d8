package io.ottla.storage.directory;

import io.ottla.storage.LogContext;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.repair.LogSalvage;
import io.ottla.storage.repair.LostMarker;
import io.ottla.storage.segment.PartitionFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** A partition's folder on a stopped node. The node cannot start until this is closed. */
public final class StoppedLog implements AutoCloseable {
    private final Disk disk;
    private final Path root;
    private final Path folder;
    private final TopicPartition partition;
    private final AutoCloseable lock;

    /**
     * Locks the log directory. Throws {@link LogDirLockedException} while the node runs, and {@link IllegalArgumentException} if the folder
     * is not a partition's.
     */
    public StoppedLog(Disk disk, Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent == null || !disk.exists(folder) || !disk.exists(parent.resolve(LogDirectory.LOCK_FILE))) {
            throw notALog(folder);
        }
        this.disk = disk;
        this.root = parent;
        this.folder = folder;
        this.partition = PartitionFolder.parse(folder.getFileName().toString()).orElseThrow(() -> notALog(folder));
        this.lock = disk.lock(root.resolve(LogDirectory.LOCK_FILE));
    }

    private static IllegalArgumentException notALog(Path folder) {
        return new IllegalArgumentException(
                folder + " is not a partition's folder; those are DIR/data/TOPIC-PARTITION");
    }

    /** See {@link LogSalvage#plan}. */
    public LogSalvage planSalvage(Map<Long, LostMarker.Outcome> stated) throws IOException {
        return LogSalvage.plan(
                LogContext.create(disk, root, LogDirectoryOptions.DEFAULT),
                partition,
                folder,
                disk.exists(root.resolve(CleanShutdownFile.NAME)),
                stated);
    }

    @Override
    public void close() {
        LogDirectory.unlock(lock).ifPresent(failure -> {
            throw new IllegalStateException(root + ": unlocking failed", failure);
        });
    }
}
