package io.ottla.storage;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One of the two files of a {@link WriteAheadLane}. It grows once, and is then overwritten from its start: an fsync that changes no size
 * takes half the time. Used by one thread at a time.
 */
final class WriteAheadFile {
    private final Disk disk;
    private final Path root;
    private final Path path;

    /** The stamps of the segments that may not have this file's bytes on disk yet. At most one for each entry. */
    private final Set<SegmentStamp> stamps = new HashSet<>();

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

    static List<Path> paths(Path root) {
        return IntStream.range(0, 2 * WriteAheadLog.MAX_LANES)
                .mapToObj(number -> root.resolve("write-ahead-" + number))
                .toList();
    }

    int position() {
        return position;
    }

    /** How much the file grows if this many bytes are appended. */
    int growth(int bytes) {
        return Math.max(0, position + bytes - size);
    }

    /** Writes and fsyncs the entries. Throws {@link ForceFailedException} if the fsync fails. */
    void append(ByteBuffer entries, List<SegmentStamp> theirStamps) throws IOException {
        FileChannel open = open();
        int end = position + entries.remaining();
        Io.writeFully(open, entries, position);
        try {
            open.force(false);
        } catch (IOException failure) {
            throw new ForceFailedException(path + ": fsync failed", failure);
        }
        stamps.addAll(theirStamps);
        if (stamps.size() > 2 * keptStamps) {
            stamps.removeIf(SegmentStamp::isRemoved);
            keptStamps = stamps.size();
        }
        position = end;
        size = Math.max(size, end);
    }

    private FileChannel open() throws IOException {
        if (channel == null) {
            disk.open(path, Disk.Mode.CREATE).close();
            disk.syncDirectory(root);
            channel = disk.open(path, Disk.Mode.READ_WRITE);
        }
        return channel;
    }

    /** Fsyncs the segments that have entries here, so that the file may be overwritten. */
    void reclaim() throws IOException {
        for (SegmentStamp stamp : List.copyOf(stamps)) {
            stamp.forceSegment();
            stamps.remove(stamp);
        }
        keptStamps = 0;
        position = 0;
    }

    void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
