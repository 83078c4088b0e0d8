package io.ottla.storage;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A pending fsync that makes all records below {@link #endOffset} survive a power failure. Made by {@code PartitionLog.prepareFlush} on the
 * log's thread, forced once on any other thread, then handed back to {@code PartitionLog.flushed}.
 */
public final class FlushTicket {
    private final Disk disk;
    private final Path root;
    private final Path directory;
    private final long endOffset;
    private final long indexedTo;
    private final long truncations;
    private final List<OpenFile> logs;
    private final List<Path> smallFiles;
    private final boolean namesChanged;
    private final boolean folderIsNew;
    private final LogWriteAhead.@Nullable Part part;
    private @Nullable NewStart newStart;
    private @Nullable FlushReach reach;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();

    FlushTicket(
            Disk disk,
            Path root,
            Path directory,
            long endOffset,
            long indexedTo,
            long truncations,
            List<OpenFile> logs,
            List<Path> smallFiles,
            boolean namesChanged,
            boolean folderIsNew,
            LogWriteAhead.@Nullable Part part) {
        this.disk = disk;
        this.root = root;
        this.directory = directory;
        this.endOffset = endOffset;
        this.indexedTo = indexedTo;
        this.truncations = truncations;
        this.logs = List.copyOf(logs);
        this.smallFiles = List.copyOf(smallFiles);
        this.namesChanged = namesChanged;
        this.folderIsNew = folderIsNew;
        this.part = part;
    }

    /** A log start offset that is not checkpointed yet. */
    public record NewStart(LogState log, long offset) {}

    /** Makes {@link #force} also checkpoint this log start offset. Call before the ticket leaves the log's thread. */
    public void include(NewStart start) {
        newStart = start;
    }

    /** Makes {@link #force} also cover later records. Call before the ticket leaves the log's thread. */
    public void include(FlushReach later) {
        reach = later;
    }

    @Nullable
    NewStart newStart() {
        return newStart;
    }

    /** First offset that this flush does not cover. For a durable log it may grow until the fsync begins. */
    public long endOffset() {
        return reach == null ? endOffset : reach.endOffset();
    }

    /** The flush also covers the indexes of the segments below this offset. */
    long indexedTo() {
        return indexedTo;
    }

    LogWriteAhead.@Nullable Part part() {
        return part;
    }

    /** Whether the ticket shares one fsync of the {@link WriteAheadLog} with other tickets. */
    public boolean isWrittenAhead() {
        return entry() != null;
    }

    /**
     * Blocks for the round of the {@link WriteAheadLog} that this ticket waits for. Returns whether {@link #force} must still fsync the
     * log's own files, because its entry was refused.
     */
    public boolean needsOwnFsync() {
        WriteAheadLog.Entry entry = entry();
        try {
            return !begun.get() && (entry == null || !entry.commit());
        } catch (StorageException thrownByForceToo) {
            return false;
        }
    }

    private WriteAheadLog.@Nullable Entry entry() {
        return part == null ? null : part.entry();
    }

    public long truncations() {
        return truncations;
    }

    /**
     * Blocks until the flush is on disk. Call exactly once. After a {@link StorageException} the directory counts as failed. Does nothing if
     * the log was closed first, because closing has flushed everything.
     */
    public void force() {
        if (!begun.compareAndSet(false, true)) {
            logs.forEach(OpenFile::release);
            return;
        }
        try {
            forceAll();
            writeStart();
            outcome.complete(null);
        } catch (RuntimeException | Error failure) {
            outcome.completeExceptionally(failure);
            throw failure;
        }
    }

    /** Whether {@link #force} has returned or thrown. */
    boolean isOver() {
        return outcome.isDone();
    }

    /**
     * Called when the log closes. Cancels a flush that has not begun, and returns false. Otherwise waits for the flush and throws if it
     * failed: the kernel reports a write-back error only once, so the closing fsync would not see it.
     */
    boolean awaitOrVoid() {
        if (begun.compareAndSet(false, true)) {
            return false;
        }
        try {
            outcome.join();
            return true;
        } catch (CompletionException failed) {
            throw new StorageException(directory + ": fsync failed while closing the log", failed.getCause());
        }
    }

    boolean isFolderNew() {
        return folderIsNew;
    }

    private void forceAll() {
        try {
            WriteAheadLog.Entry entry = entry();
            if (entry != null && entry.commit()) {
                return;
            }
            if (reach != null) {
                if (entry == null) {
                    reach.gather();
                }
                reach.extend();
            }
            for (OpenFile log : logs) {
                log.force();
            }
            for (Path file : smallFiles) {
                forceIfThere(file);
            }
            if (namesChanged) {
                syncIfThere(directory);
            }
            if (folderIsNew) {
                disk.syncDirectory(root);
            }
        } catch (FileSystemException notOpened) {
            // No fsync failed: the process may have too many open files.
            throw new StorageException(directory + ": a directory cannot be opened for fsync", notOpened);
        } catch (IOException failure) {
            throw new ForceFailedException(
                    directory + ": forcing the log to disk up to offset " + endOffset() + " failed", failure);
        } finally {
            logs.forEach(OpenFile::release);
        }
    }

    private void writeStart() {
        try {
            if (newStart != null) {
                newStart.log().checkpointStart(newStart.offset());
            }
        } catch (IOException failure) {
            throw new StorageException(directory + ": writing the log's start failed", failure);
        }
    }

    private void syncIfThere(Path folder) throws IOException {
        try {
            disk.syncDirectory(folder);
        } catch (NoSuchFileException deletedMeanwhile) {
            // The partition was deleted, so there is nothing to fsync.
            return;
        }
    }

    private void forceIfThere(Path file) throws IOException {
        FileChannel opened;
        try {
            opened = disk.open(file, Disk.Mode.READ_WRITE);
        } catch (NoSuchFileException deletedMeanwhile) {
            // The file was deleted with its segment, so there is nothing to fsync.
            return;
        } catch (IOException failure) {
            // This is no disk failure: the process may have too many open files.
            throw new StorageException(file + ": cannot be opened for fsync", failure);
        }
        try (opened) {
            opened.force(true);
        }
    }
}
