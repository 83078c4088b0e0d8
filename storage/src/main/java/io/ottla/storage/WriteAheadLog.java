package io.ottla.storage;

import io.ottla.limits.Lanes;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskReserve;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Makes the newest records of many logs durable with one fsync (safety rule R14). A log whose entry is refused fsyncs its own segment.
 * {@link WriteAheadReplay} puts the copies back after a crash.
 *
 * <p>Each {@link WriteAheadLane} is meant for one thread. An entry takes the first lane without a backlog, so only a heavy load makes
 * further fsyncs. Entries need no order, so a log may change its lane at any time. Thread-safe.
 */
public final class WriteAheadLog implements Closeable {

    /** The size of each file. A small disk gets less. */
    public static final int FILE_BYTES = 32 << 20;

    /** A replay looks for the files of so many lanes. */
    public static final int MAX_LANES = 4;

    /** Copying so many entries takes about as long as an fsync. */
    public static final int BACKLOG = 128;

    /** Above this size, writing the bytes twice costs more than an fsync of the segment. */
    static final int MAX_ENTRY_BYTES = 64 << 10;

    private final Disk disk;
    private final Path root;
    private final List<WriteAheadLane> lanes;
    private volatile int usedLanes = 1;
    private volatile int backlog = BACKLOG;

    WriteAheadLog(Disk disk, Path root, LogDirectoryOptions options, DiskReserve reserve) {
        this.disk = disk;
        this.root = root;
        IntPredicate hasRoomFor = bytes -> !options.keepsReserve() || reserve.admits(bytes, false);
        this.lanes = IntStream.range(0, MAX_LANES)
                .mapToObj(number -> new WriteAheadLane(disk, root, number, hasRoomFor))
                .toList();
    }

    /**
     * Accepts entries from now on. Older versions do not replay them, so the cluster must have level 4.
     *
     * @param background fsyncs the segments of a full file
     */
    public void start(int maxFileBytes, Executor background) {
        lanes.forEach(lane -> lane.start(maxFileBytes, background));
    }

    /** Uses up to so many lanes from now on, each up to this backlog of entries. The cluster must have level 5. */
    public void widen(int count, int entries) {
        backlog = entries;
        usedLanes = Math.min(count, MAX_LANES);
    }

    /** The lane for the next entry. It may take none: the log then fsyncs its own segment. */
    WriteAheadLane lane() {
        return lanes.get(
                Lanes.choose(usedLanes, backlog, lane -> lanes.get(lane).backlog()));
    }

    /** Fsyncs the segments of full files, so that those can be reused. A later call resumes after a failure, unless an fsync has failed. */
    public void reclaim() {
        lanes.forEach(WriteAheadLane::reclaim);
    }

    /** Deletes all files. Every log must have been closed, and thereby flushed. */
    public void delete() throws IOException {
        for (Path file : WriteAheadFile.paths(root)) {
            disk.delete(file);
        }
    }

    @Override
    public void close() throws IOException {
        for (WriteAheadLane lane : lanes) {
            lane.close();
        }
    }
}
