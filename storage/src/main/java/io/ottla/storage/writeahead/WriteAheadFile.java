package io.ottla.storage.writeahead;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.DiskWatch;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One of the two files of a {@link WriteAheadLog}. It grows in steps of zeros, and is overwritten from its start when it is full: an
 * fsync that changes no size takes half the time. Used by one thread at a time.
 */
public final class WriteAheadFile {
    /** A step of growth is as large as the file, within these bounds. */
    static final int LEAST_STEP_BYTES = 64 << 10;

    private static final int LARGEST_STEP_BYTES = 1 << 20;

    /** Version 0.4.0 may have left so many files. */
    private static final int MAX_FILES = 8;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(LEAST_STEP_BYTES);

    private final Disk disk;
    private final Path root;
    private final Path path;

    /** The stamps of the segments that may not have this file's bytes on disk yet. At most one for each entry. */
    private final Set<SegmentStamp> stamps = new LinkedHashSet<>();

    /** The set's size after removed stamps were last pruned. Pruning is needed because a quiet disk takes weeks to fill the file. */
    private int keptStamps;

    private @Nullable FileChannel channel;
    private int position;
    private int size;

    WriteAheadFile(Disk disk, Path root, int number) {
        this.disk = disk;
        this.root = root;
        this.path = paths(root).get(number);
    }

    public static List<Path> paths(Path root) {
        return IntStream.range(0, MAX_FILES)
                .mapToObj(number -> root.resolve(DiskWatch.WRITE_AHEAD + number))
                .toList();
    }

    int position() {
        return position;
    }

    /** How much the file grows if this many bytes are appended. */
    int growth(int bytes) {
        return Math.max(0, position + bytes - size);
    }

    /** Writes entries behind the last ones. */
    void write(ByteBuffer entries) throws IOException {
        int end = position + entries.remaining();
        Io.writeFully(open(), entries, position);
        position = end;
        size = Math.max(size, end);
    }

    /** Adds a step of zeros if the entries have reached the file's end, as far as the disk has room. */
    void fillAhead(int maxBytes, IntPredicate hasRoomFor) throws IOException {
        int end = Math.min(maxBytes, size + Math.min(LARGEST_STEP_BYTES, Math.max(LEAST_STEP_BYTES, size)));
        try {
            if (position == size && size < end && hasRoomFor.test(end - size)) {
                for (; size < end; size = Math.min(end, size + ZEROS.capacity())) {
                    Io.writeFully(open(), ZEROS.slice(0, Math.min(ZEROS.capacity(), end - size)), size);
                }
            }
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
        }
    }

    /** Throws {@link ForceFailedException} if the fsync fails. */
    void force() throws IOException {
        FileChannel open = open();
        try {
            open.force(false);
        } catch (IOException failure) {
            throw new ForceFailedException(path + ": fsync failed", failure);
        }
    }

    /** Records that the file has a durable entry with this stamp. */
    void holds(SegmentStamp stamp) {
        stamps.add(stamp);
        if (stamps.size() > 2 * keptStamps) {
            stamps.removeIf(SegmentStamp::isRemoved);
            keptStamps = stamps.size();
        }
    }

    private FileChannel open() throws IOException {
        if (channel == null) {
            createEmpty();
            disk.syncDirectory(root);
            channel = disk.open(path, Disk.Mode.READ_WRITE);
        }
        return channel;
    }

    /** It holds records and is in no partition's folder, so it is private itself. */
    private void createEmpty() throws IOException {
        try {
            disk.createPrivateFile(path).close();
        } catch (FileAlreadyExistsException leftOver) {
            disk.open(path, Disk.Mode.CREATE).close();
        }
    }

    /** Returns the stamps of its entries. Their segments must be fsynced before the next write, which begins at the file's start. */
    List<SegmentStamp> rewind() {
        List<SegmentStamp> held = List.copyOf(stamps);
        stamps.clear();
        keptStamps = 0;
        position = 0;
        return held;
    }

    void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
