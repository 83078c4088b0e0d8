package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves records that leave a log into a stray log, because they may have been acknowledged (safety rule R12). */
public final class KeptRecords {
    private static final Logger LOG = LoggerFactory.getLogger(KeptRecords.class);

    private final Disk disk;
    private final Path directory;
    private final Path folder;
    private final String why;

    /**
     * Creates the folder for records of the log in {@code directory}.
     *
     * @param why which records leave the log, and why
     */
    public KeptRecords(LogContext context, TopicPartition partition, Path directory, String why, long nowMs)
            throws IOException {
        this(context, directory, why, PartitionFolder.strayName(partition, Instant.ofEpochMilli(nowMs)));
    }

    /** Creates the folder for committed records that no other replica may have. The node warns as long as the folder exists. */
    public static KeptRecords ofCutTail(
            LogContext context, TopicPartition partition, Path directory, String why, long nowMs) throws IOException {
        String name = PartitionFolder.cutTailName(partition, Instant.ofEpochMilli(nowMs));
        KeptRecords kept = new KeptRecords(context, directory, why, name);
        context.cutTails().add(kept.folder);
        return kept;
    }

    private KeptRecords(LogContext context, Path directory, String why, String name) throws IOException {
        this.disk = context.disk();
        this.directory = directory;
        this.why = why;
        this.folder = context.root().resolve(name);
        disk.createPrivateDirectory(folder);
        disk.syncDirectory(context.root());
    }

    /** Copies the tail of a segment that stays in the log. Call before any move, because a failure deletes the stray folder. */
    public void copy(SegmentView segment, int position, long firstOffset) throws IOException {
        copy(segment, position, SegmentFiles.path(folder, firstOffset, SegmentFiles.LOG));
    }

    /** Moves a segment file with an unreadable or untrusted tail here, and warns. A copy of the readable bytes replaces the file. */
    public void exchange(SegmentView readable) throws IOException {
        Path file = readable.segment().log().path();
        Path start = file.resolveSibling(file.getFileName() + AtomicFile.TEMPORARY);
        copy(readable, 0, start);
        readable.segment().markGone();
        disk.rename(file, folder.resolve(file.getFileName()));
        move(List.of());
        disk.rename(start, file);
        disk.syncDirectory(directory);
    }

    private void copy(SegmentView segment, int position, Path copy) throws IOException {
        try {
            copy(disk, segment, position, copy);
        } catch (IOException failure) {
            disk.delete(folder);
            throw failure;
        }
    }

    /** Writes the segment's bytes from this position on into a new file, and fsyncs it. A failure removes the file. */
    public static void copy(Disk disk, SegmentView segment, int position, Path copy) throws IOException {
        OpenFile source = segment.acquire();
        try (FileChannel target = disk.open(copy, Disk.Mode.CREATE)) {
            ByteBuffer window = ByteBuffer.allocate(BatchCursor.SCAN_WINDOW);
            for (int at = position; at < segment.size(); at += window.limit()) {
                Io.readFully(
                        source.channel(), window.clear().limit(Math.min(window.capacity(), segment.size() - at)), at);
                Io.writeFully(target, window.rewind(), at - position);
            }
            Io.force(target, copy);
        } catch (IOException failure) {
            disk.delete(copy);
            throw failure;
        } finally {
            source.release();
        }
    }

    /** Logs a warning, and moves the log files of these segments into the stray log, the newest first. */
    public void move(List<Segment> segments) throws IOException {
        LOG.warn(
                "{}: {}. They are kept in {} until ottla.unclaimed.logs.retention.ms has passed. {}",
                directory,
                why,
                folder,
                PartitionFolder.HOW_TO_READ_STRAY);
        for (int index = segments.size() - 1; index >= 0; index--) {
            moveFile(segments.get(index));
        }
        disk.syncDirectory(folder);
    }

    /** Moves one segment and fsyncs both folders, so that this move is durable before any other. */
    void moveAhead(Segment segment) throws IOException {
        moveFile(segment);
        disk.syncDirectory(folder);
        disk.syncDirectory(directory);
    }

    private void moveFile(Segment segment) throws IOException {
        segment.markGone();
        Path file = SegmentFiles.path(directory, segment.baseOffset(), SegmentFiles.LOG);
        if (disk.exists(file)) {
            disk.rename(file, SegmentFiles.path(folder, segment.baseOffset(), SegmentFiles.LOG));
        }
    }
}
