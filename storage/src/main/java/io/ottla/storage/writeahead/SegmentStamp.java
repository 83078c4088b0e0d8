package io.ottla.storage.writeahead;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileHandle;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file beside a segment, which ties entries of the {@link WriteAheadLog} to it. Its name has a random id, and a limit after a
 * truncation. The segment's bytes below the limit never change while the stamp exists, so its entries may be replayed at any time. A deleted
 * or recreated folder lacks the stamp, so the replay skips its entries.
 *
 * <p>{@link #read}, {@link #isRemoved} and {@link #forceSegment} are for any thread; the rest is for the log's single writer.
 */
public final class SegmentStamp {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentStamp.class);
    private static final Pattern NAME = Pattern.compile("(0\\d{19})\\.([0-9a-f]{16})(?:\\.([0-9a-f]{8}))?\\.stamp");
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private final Disk disk;
    private final Path folder;
    private final long baseOffset;
    private final FileHandle segment;
    // The id is random, so that no producer can write a record that looks like a valid entry.
    private final long id = Uuid.randomUuid().getLeastSignificantBits();

    private int limit = NO_LIMIT;
    private Path file;
    private volatile boolean removed;
    private volatile boolean missing;

    /** A stamp on the disk. Its entries count for the bytes of {@code segment} below {@code limit}. */
    public record Found(long id, Path file, Path segment, int limit) {
        TopicPartition partition() {
            return PartitionFolder.parse(file.getName(file.getNameCount() - 2).toString())
                    .orElseThrow();
        }
    }

    private SegmentStamp(Disk disk, Path folder, Segment segment) {
        this.disk = disk;
        this.folder = folder;
        this.baseOffset = segment.baseOffset();
        this.segment = segment.log();
        this.file = file(NO_LIMIT);
    }

    /** Creates the stamp's file, which survives a power failure once its folder is fsynced. */
    public static SegmentStamp create(Disk disk, Path folder, Segment segment) throws IOException {
        SegmentStamp stamp = new SegmentStamp(disk, folder, segment);
        stamp.disk.open(stamp.file, Disk.Mode.CREATE).close();
        return stamp;
    }

    public static List<Found> in(Disk disk, Path folder) throws IOException {
        List<Found> found = new ArrayList<>();
        disk.list(folder).forEach(entry -> parse(folder, entry.name()).ifPresent(found::add));
        return found;
    }

    public static Optional<Found> parse(Path folder, String fileName) {
        Matcher name = NAME.matcher(TemporaryNames.lasting(fileName));
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(new Found(
                HexFormat.fromHexDigitsToLong(name.group(2)),
                folder.resolve(fileName),
                folder.resolve(name.group(1) + SegmentFiles.LOG),
                name.group(3) == null ? NO_LIMIT : HexFormat.fromHexDigits(name.group(3))));
    }

    /** Fsyncs an abandoned log's segment, then deletes its stamp. Until then only the write-ahead log may have acknowledged records. */
    public static void removeLeft(Disk disk, Path folder, Found left) throws IOException {
        forceIfThere(disk, left.segment());
        disk.delete(left.file());
        disk.syncDirectory(folder);
    }

    long id() {
        return id;
    }

    public long baseOffset() {
        return baseOffset;
    }

    boolean isRemoved() {
        return removed;
    }

    /** Whether {@link #read} has found that the stamp's file was deleted from outside. */
    public boolean isMissing() {
        return missing;
    }

    /** Whether a truncation has limited the stamp, so that it accepts no more entries. */
    public boolean isLimited() {
        return limit != NO_LIMIT;
    }

    /** Call before the segment is truncated at this position. The replay then ignores the bytes from there on. */
    public synchronized void limitTo(int position) throws IOException {
        if (position < limit) {
            disk.rename(file, file(position));
            file = file(position);
            limit = position;
        }
    }

    /** Deletes the stamp. The segment must have been fsynced since the last entry. */
    public synchronized void remove() throws IOException {
        disk.delete(file);
        removed = true;
    }

    /** Fills the buffer from this position of the segment. Returns false if a replay would skip an entry with these bytes. */
    boolean read(ByteBuffer into, int position) throws IOException {
        Optional<OpenFile> open = exists() ? segment.tryAcquire() : Optional.empty();
        if (open.isEmpty()) {
            return false;
        }
        try {
            Io.readFully(open.get().channel(), into, position);
            return true;
        } finally {
            open.get().release();
        }
    }

    /** A clean-up of temporary files may delete the stamp of a running node. */
    private synchronized boolean exists() {
        if (!removed && !missing && !disk.exists(file) && !segment.isGone()) {
            LOG.warn("{}: something else has deleted this file; forcing its segment, and writing it again", file);
            missing = true;
        }
        return !removed && !missing;
    }

    /** Fsyncs the segment, so that its entries so far are no longer needed. Throws {@link ForceFailedException} if the disk fails. */
    public void forceSegment() throws IOException {
        if (removed) {
            return;
        }
        Optional<OpenFile> open = segment.tryAcquire();
        if (open.isEmpty()) {
            // An abandoned log has closed its handles, but its files still exist.
            forceIfThere(disk, SegmentFiles.path(folder, baseOffset, SegmentFiles.LOG));
            return;
        }
        try {
            open.get().force();
        } catch (IOException failure) {
            throw new ForceFailedException(segment.path() + ": fsync failed", failure);
        } finally {
            open.get().release();
        }
    }

    private static void forceIfThere(Disk disk, Path segment) throws IOException {
        try (FileChannel channel = disk.open(segment, Disk.Mode.READ_WRITE)) {
            Io.force(channel, segment);
        } catch (NoSuchFileException deleted) {
            return;
        }
    }

    private Path file(int position) {
        HexFormat hex = HexFormat.of();
        String limited = position == NO_LIMIT ? "" : "." + hex.toHexDigits(position);
        return SegmentFiles.path(folder, baseOffset, "." + hex.toHexDigits(id) + limited + ".stamp");
    }
}
