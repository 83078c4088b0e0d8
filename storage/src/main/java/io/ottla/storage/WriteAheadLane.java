package io.ottla.storage;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.StorageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Two files of a {@link WriteAheadLog}. A round copies the waiting entries from their segments into one of them. When that file is full, the
 * other takes over, and the segments of the first are fsynced in the background. Thread-safe.
 */
final class WriteAheadLane implements Closeable {
    static final int ROUND_BYTES = 1 << 20;

    private static final int FILES_IN_A_DISK = 128;

    private final Disk disk;
    private final Path root;
    private final int number;
    private final IntPredicate hasRoomFor;

    /** Holds at most one entry for each flush under way. */
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicInteger backlog = new AtomicInteger();
    private final Object reclaiming = new Object();

    private volatile @Nullable Started started;
    private volatile @Nullable StorageException failure;

    /** The full file whose segments are not all fsynced yet; null if there is none. */
    private volatile @Nullable WriteAheadFile unreclaimed;

    private volatile boolean isCurrentFull;

    // Guarded by this.
    private WriteAheadFile current;
    private WriteAheadFile other;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private int fileBytes;

    private record Started(int maxFileBytes, Executor background) {}

    private enum Outcome {
        WAITING,
        DURABLE,
        REFUSED
    }

    /** Bytes of a segment that wait for a round. */
    final class Entry {
        private final SegmentStamp stamp;
        private final int position;
        private final int length;
        private Outcome outcome = Outcome.WAITING;

        private Entry(SegmentStamp stamp, int position, int length) {
            this.stamp = stamp;
            this.position = position;
            this.length = length;
        }

        int lane() {
            return number;
        }

        /** Blocks until a round has handled this entry, together with others that wait. If false, the caller must fsync the segment. */
        boolean commit() {
            return WriteAheadLane.this.commit(this);
        }
    }

    WriteAheadLane(Disk disk, Path root, int number, IntPredicate hasRoomFor) {
        this.number = number;
        this.disk = disk;
        this.root = root;
        this.hasRoomFor = hasRoomFor;
        this.current = new WriteAheadFile(disk, root, 2 * number);
        this.other = new WriteAheadFile(disk, root, 2 * number + 1);
    }

    void start(int maxFileBytes, Executor background) {
        started = new Started(maxFileBytes, background);
    }

    /** Whether the lane is started, has not failed, and has a file that is not full. */
    boolean takesEntries() {
        return started != null && failure == null && !(isCurrentFull && unreclaimed != null);
    }

    /** Queues these bytes of a segment for the next round. The bytes before this position must already be durable. */
    Entry add(SegmentStamp stamp, int position, int length) {
        Entry entry = new Entry(stamp, position, length);
        backlog.incrementAndGet();
        waiting.add(entry);
        return entry;
    }

    /** How many entries wait for a round. */
    int backlog() {
        return backlog.get();
    }

    private synchronized boolean commit(Entry entry) {
        while (entry.outcome == Outcome.WAITING) {
            round();
        }
        StorageException failed = failure;
        if (entry.outcome == Outcome.REFUSED && failed != null) {
            throw new StorageException(root + ": the write-ahead log has failed", failed);
        }
        return entry.outcome == Outcome.DURABLE;
    }

    private void round() {
        List<Entry> round = new ArrayList<>();
        prepareBuffer();
        for (Entry next = waiting.peek(); next != null && (round.isEmpty() || fits(next)); next = waiting.peek()) {
            waiting.remove();
            backlog.decrementAndGet();
            next.outcome = Outcome.REFUSED;
            if (fits(next) && copy(next)) {
                round.add(next);
            }
        }
        if (!round.isEmpty() && failure == null && append(round)) {
            round.forEach(entry -> entry.outcome = Outcome.DURABLE);
        }
    }

    private void prepareBuffer() {
        if (fileBytes == 0) {
            fileBytes = (int) Math.min(Objects.requireNonNull(started).maxFileBytes(), shareOfDisk());
            buffer = ByteBuffer.allocateDirect(Math.min(ROUND_BYTES, fileBytes));
        }
        buffer.clear();
    }

    /** The largest file size for this disk; unlimited if the file system reports no size. */
    private long shareOfDisk() {
        try {
            long share = disk.totalBytes(root) / FILES_IN_A_DISK;
            return share == 0 ? Long.MAX_VALUE : share;
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    private boolean fits(Entry entry) {
        return WriteAheadEntry.HEADER_BYTES + entry.length <= buffer.remaining();
    }

    /** Copies an entry into the buffer. False if its segment is truncated, deleted or unreadable; the log then fsyncs it itself. */
    private boolean copy(Entry entry) {
        int at = buffer.position();
        try {
            if (!entry.stamp.read(buffer.slice(at + WriteAheadEntry.HEADER_BYTES, entry.length), entry.position)) {
                return false;
            }
        } catch (IOException | StorageException unreadable) {
            return false;
        }
        WriteAheadEntry.seal(buffer, at, entry.stamp.id(), entry.position, entry.length);
        buffer.position(at + WriteAheadEntry.HEADER_BYTES + entry.length);
        return true;
    }

    private boolean append(List<Entry> round) {
        int bytes = buffer.flip().remaining();
        if (isCurrentFull || bytes > fileBytes - current.position()) {
            isCurrentFull = true;
            if (unreclaimed != null) {
                return false;
            }
            switchFiles();
        }
        int growth = current.growth(bytes);
        if (growth > 0 && !hasRoomFor.test(growth)) {
            return false;
        }
        try {
            current.append(buffer, round.stream().map(entry -> entry.stamp).toList());
            return true;
        } catch (ForceFailedException failed) {
            failure = failed;
        } catch (IOException failed) {
            if (!DiskErrors.isShortage(failed)) {
                failure = new StorageException(root + ": writing the write-ahead log failed", failed);
            }
        }
        return false;
    }

    private void switchFiles() {
        WriteAheadFile full = current;
        current = other;
        other = full;
        isCurrentFull = false;
        unreclaimed = full;
        Objects.requireNonNull(started).background().execute(this::reclaim);
    }

    /** Fsyncs the full file's segments, so that it can be reused. A later call resumes after a failure, unless an fsync has failed. */
    void reclaim() {
        synchronized (reclaiming) {
            WriteAheadFile full = unreclaimed;
            if (full == null || failure != null) {
                return;
            }
            try {
                full.reclaim();
                unreclaimed = null;
            } catch (ForceFailedException failed) {
                // The file may now have the only copy of acknowledged records.
                failure = failed;
                throw failed;
            } catch (IOException failed) {
                throw new StorageException(root + ": forcing the segments of the write-ahead log failed", failed);
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        current.close();
        other.close();
    }
}
