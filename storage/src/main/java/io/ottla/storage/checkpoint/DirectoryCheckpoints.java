package io.ottla.storage.checkpoint;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The checkpoint files of a log directory: recovery points, log starts, high watermarks and compaction progress.
 * Thread-safe. A checkpoint never exceeds its log, or recovery would trust offsets that now hold other records.
 */
public final class DirectoryCheckpoints {
    public static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    public static final String LOG_STARTS = "log-start-offset-checkpoint";
    public static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    public static final String CLEAN_SHUTDOWN = ".kafka_cleanshutdown";
    static final String CLEANED = "cleaner-offset-checkpoint";

    private final OffsetCheckpointFile recoveryPointFile;
    private final OffsetCheckpointFile logStartFile;
    private final OffsetCheckpointFile highWatermarkFile;
    private final OffsetCheckpointFile cleanedFile;
    private final Map<TopicPartition, Long> recoveryPoints;
    private final Map<TopicPartition, Long> logStarts;
    private final Map<TopicPartition, Long> highWatermarks;
    private final Map<TopicPartition, Long> cleaned;
    // Whether the offsets in memory differ from the cleaner's checkpoint file.
    private boolean cleanedUnwritten;

    /** New log start offsets that wait for a write: at most one for each flushing thread. */
    private final Queue<Raised> raised = new ConcurrentLinkedQueue<>();

    private boolean startsUnwritten;

    /** What the checkpoints hold of one log. */
    public record Offsets(TopicPartition partition, long recoveryPoint, long logStart, long highWatermark) {}

    private record Raised(TopicPartition partition, Supplier<OptionalLong> start) {}

    private DirectoryCheckpoints(Disk disk, Path directory) throws IOException {
        recoveryPointFile = new OffsetCheckpointFile(disk, directory, RECOVERY_POINTS);
        logStartFile = new OffsetCheckpointFile(disk, directory, LOG_STARTS);
        highWatermarkFile = new OffsetCheckpointFile(disk, directory, HIGH_WATERMARKS);
        recoveryPoints = recoveryPointFile.read();
        logStarts = logStartFile.read();
        highWatermarks = highWatermarkFile.read();
        cleanedFile = new OffsetCheckpointFile(disk, directory, CLEANED);
        cleaned = cleanedFile.read();
    }

    public static DirectoryCheckpoints read(Disk disk, Path directory) throws IOException {
        return new DirectoryCheckpoints(disk, directory);
    }

    /**
     * Updates the offsets of some logs, and writes the checkpoint files. Other logs keep their last known offsets.
     *
     * @param current is asked under the lock, so that it cannot undo the lowering for a truncation
     */
    public synchronized void write(Supplier<List<Offsets>> current) throws IOException {
        for (Offsets log : current.get()) {
            recoveryPoints.put(log.partition(), log.recoveryPoint());
            logStarts.put(log.partition(), log.logStart());
            highWatermarks.put(log.partition(), log.highWatermark());
        }
        writeFiles();
    }

    /**
     * Checkpoints a higher log start offset. Concurrent callers share one write.
     *
     * @param start is asked under the lock; empty if the log has left the directory
     */
    public void raiseLogStart(TopicPartition partition, Supplier<OptionalLong> start) throws IOException {
        raised.add(new Raised(partition, start));
        synchronized (this) {
            for (Raised next = raised.poll(); next != null; next = raised.poll()) {
                OptionalLong offset = next.start().get();
                if (offset.isPresent()) {
                    logStarts.merge(next.partition(), offset.getAsLong(), Math::max);
                    startsUnwritten = true;
                }
            }
            if (startsUnwritten) {
                writeLogStarts();
            }
        }
    }

    /** Raises the partition's log start offset to at least this one, and writes the checkpoint file. */
    public synchronized void raiseLogStart(TopicPartition partition, long offset) throws IOException {
        logStarts.merge(partition, offset, Math::max);
        writeLogStarts();
    }

    /** A deletion must work on a full disk, so there the write is left to the next {@link #write}. */
    private void writeLogStarts() throws IOException {
        startsUnwritten = !writeIfRoom(logStartFile, logStarts);
    }

    private static boolean writeIfRoom(OffsetCheckpointFile file, Map<TopicPartition, Long> offsets)
            throws IOException {
        try {
            file.write(offsets);
            return true;
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
            return false;
        }
    }

    /** Raises and checkpoints these recovery points. On a full disk the next {@link #write} stores them. */
    public synchronized void raiseRecoveryPoints(Map<TopicPartition, Long> offsets) throws IOException {
        offsets.forEach((partition, offset) -> recoveryPoints.merge(partition, offset, Math::max));
        var _ = writeIfRoom(recoveryPointFile, recoveryPoints);
    }

    /** Call before a truncation. On return no checkpoint file has higher offsets than these for the partition. */
    public synchronized void lower(TopicPartition partition, long recoveryPoint, long logStart, long highWatermark)
            throws IOException {
        lowerRecoveryPoint(partition, recoveryPoint);
        // This file is never deleted: without it, records removed by DeleteRecords would be readable again.
        logStartFile.lower(logStarts, partition, logStart);
        lowerOrDelete(highWatermarkFile, highWatermarks, partition, highWatermark);
    }

    /** Call before files from this offset on are rebuilt. On return the checkpointed recovery point is at most this offset. */
    public synchronized void lowerRecoveryPoint(TopicPartition partition, long offset) throws IOException {
        lowerOrDelete(recoveryPointFile, recoveryPoints, partition, offset);
    }

    public synchronized void forget(TopicPartition partition) {
        recoveryPoints.remove(partition);
        logStarts.remove(partition);
        highWatermarks.remove(partition);
        cleanedUnwritten |= cleaned.remove(partition) != null;
    }

    /** Forgets the logs whose folders are gone. A folder that is moved here later may hold another log of the same name. */
    public synchronized void forgetUnless(Predicate<TopicPartition> isPresent) {
        Stream.of(recoveryPoints, logStarts, highWatermarks)
                .forEach(offsets -> offsets.keySet().removeIf(isPresent.negate()));
        cleanedUnwritten |= cleaned.keySet().removeIf(isPresent.negate());
    }

    /** Removes the partition's offsets from memory and from the files, because a new log with the same name is about to be created. */
    public synchronized void forgetForGood(TopicPartition partition) throws IOException {
        forget(partition);
        if (Stream.of(recoveryPointFile, logStartFile, highWatermarkFile, cleanedFile)
                .anyMatch(file -> file.mayHold(partition))) {
            writeFiles();
        }
    }

    public synchronized long recoveryPoint(TopicPartition partition) {
        return recoveryPoints.getOrDefault(partition, 0L);
    }

    public synchronized long logStart(TopicPartition partition) {
        return logStarts.getOrDefault(partition, 0L);
    }

    public synchronized long highWatermark(TopicPartition partition) {
        return highWatermarks.getOrDefault(partition, 0L);
    }

    /** The offset below which the log is compacted; 0 if unknown. */
    public synchronized long cleanedTo(TopicPartition partition) {
        return cleaned.getOrDefault(partition, 0L);
    }

    /** Records in memory how far the log is compacted. {@link #writeCleaned} stores it. */
    public synchronized void cleaned(TopicPartition partition, long offset) {
        cleaned.put(partition, offset);
        cleanedUnwritten = true;
    }

    /** Caps the cleaner's checkpoint at the log end offset, in the file too, so that later appends do not count as compacted. */
    public synchronized void lowerCleaned(TopicPartition partition, long endOffset) throws IOException {
        cleanedUnwritten |= cleanedTo(partition) > endOffset;
        lowerOrDelete(cleanedFile, cleaned, partition, endOffset);
    }

    /** Writes the cleaner's checkpoint file if its offsets have changed. */
    public synchronized void writeCleaned() throws IOException {
        if (cleanedUnwritten) {
            cleanedFile.write(cleaned);
            cleanedUnwritten = false;
        }
    }

    private void writeFiles() throws IOException {
        recoveryPointFile.write(recoveryPoints);
        logStartFile.write(logStarts);
        highWatermarkFile.write(highWatermarks);
        writeCleaned();
    }

    /** Deletes the file if a full disk refuses even to overwrite it. Only for offsets that can be rebuilt. */
    private static void lowerOrDelete(
            OffsetCheckpointFile file, Map<TopicPartition, Long> offsets, TopicPartition partition, long limit)
            throws IOException {
        try {
            file.lower(offsets, partition, limit);
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
            file.delete();
        }
    }
}
