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
import org.jspecify.annotations.Nullable;

/**
 * One of the two files of a {@link WriteAheadLog}. It grows once, and is then overwritten from its start: an fsync that changes no size
 * takes half the time. Used by one thread at a time.
 */
final class WriteAheadFile {
    private final Disk disk;
    private final Path root;
    private final Path path;

    /** Those whose segments may lack bytes that this file has. At most one for each entry. */
    private final Set<SegmentStamp> stamps = new HashSet<>();

    /** How many were left when the removed ones were last dropped. A quiet disk takes weeks to fill the file. */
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
        return List.of(root.resolve("write-ahead-0"), root.resolve("write-ahead-1"));
    }

    int position() {
        return position;
    }

    /** How much room on the disk so many more bytes need. */
    int growth(int bytes) {
        return Math.max(0, position + bytes - size);
    }

    /** Returns when the disk has the entries. Throws {@link ForceFailedException} if the fsync fails. */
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

    /** Forces the segments of its entries, so that it may be overwritten. */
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
