package io.ottla.storage.writeahead;

import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.Fsyncs;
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
 * Makes the newest records of many logs durable with one fsync (safety rule R14). A round copies the waiting entries from their segments
 * into one of two files. When that file is full, the other takes over, and the segments of the first are fsynced in the background. A log
 * whose entry is refused fsyncs its own segment. {@link WriteAheadReplay} puts the copies back after a crash. Thread-safe.
 */
public final class WriteAheadLog implements Closeable {

    /** The size of each file. A small disk gets less. */
    public static final int FILE_BYTES = 32 << 20;

    /** So many segments of a full file are fsynced at once. More would delay the rounds on a volume with few operations a second. */
    public static final int RECLAIMS_AT_ONCE = 16;

    /** Above this size, writing the bytes twice costs more than an fsync of the segment. */
    public static final int MAX_ENTRY_BYTES = 64 << 10;

    /** A round writes so many bytes at a time. */
    public static final int BUFFER_BYTES = 1 << 20;

    private static final int FILES_IN_A_DISK = 128;

    private final Disk disk;
    private final Path root;
    private final IntPredicate hasRoomFor;
    private final Fsyncs fsyncs;

    /** Holds at most one entry for each flush under way. */
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();

    private volatile @Nullable Started started;
    private volatile @Nullable StorageException failure;

    /** The segments of the full file, while they are not all fsynced. */
    private volatile @Nullable Unreclaimed unreclaimed;

    private volatile boolean isCurrentFull;

    /** Whether several batches were in flight at the last round. */
    private volatile boolean isBusy;

    // Guarded by this.
    private WriteAheadFile current;
    private WriteAheadFile other;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private final List<Entry> buffered = new ArrayList<>();
    private final List<Entry> written = new ArrayList<>();
    private int fileBytes;

    private record Started(int maxFileBytes, Executor background) {}

    /** {@code unforced} also counts the segments that a thread has taken from the queue. */
    private record Unreclaimed(Queue<SegmentStamp> left, AtomicInteger unforced) {}

    private enum Outcome {
        WAITING,
        DURABLE,
        REFUSED
    }

    /** The end of a segment, which waits for a round. */
    public final class Entry {
        private final SegmentStamp stamp;
        private final int position;
        private final Reach reach;
        private volatile Outcome outcome = Outcome.WAITING;

        private Entry(SegmentStamp stamp, int position, Reach reach) {
            this.stamp = stamp;
            this.position = position;
            this.reach = reach;
        }

        /** Blocks until a round has handled this entry, together with others that wait. If false, the caller must fsync the segment. */
        public boolean commit() {
            if (outcome != Outcome.DURABLE) {
                runRoundFor(this);
            }
            return outcome == Outcome.DURABLE;
        }
    }

    public WriteAheadLog(Disk disk, Path root, LogDirectoryOptions options, DiskReserve reserve, Fsyncs fsyncs) {
        this.disk = disk;
        this.root = root;
        this.fsyncs = fsyncs;
        this.hasRoomFor = bytes -> !options.keepsReserve() || reserve.admits(bytes, false);
        this.current = new WriteAheadFile(disk, root, 0);
        this.other = new WriteAheadFile(disk, root, 1);
    }

    /**
     * Accepts entries from now on.
     *
     * @param background fsyncs the segments of a full file; it gets up to {@link #RECLAIMS_AT_ONCE} tasks for each
     */
    public void start(int maxFileBytes, Executor background) {
        started = new Started(maxFileBytes, background);
    }

    /** Whether it is started, has not failed, and has a file that is not full. */
    public boolean takesEntries() {
        return started != null && failure == null && !(isCurrentFull && unreclaimed != null);
    }

    /** Queues a segment's bytes from this position on for the next round. The bytes before it must already be durable. */
    public Entry add(SegmentStamp stamp, int position, Reach reach) {
        Entry entry = new Entry(stamp, position, reach);
        waiting.add(entry);
        return entry;
    }

    /** Call before a round. While several batches are in flight, it {@link Fsyncs#gather waits a little} for the next ones. */
    public void gather() {
        Entry first = waiting.peek();
        if (first != null && (isBusy || first.reach.expectsMore())) {
            fsyncs.gather();
        }
    }

    private synchronized void runRoundFor(Entry entry) {
        if (entry.outcome == Outcome.WAITING) {
            round();
        }
        StorageException failed = failure;
        if (entry.outcome == Outcome.REFUSED && failed != null) {
            throw new StorageException(root + ": the write-ahead log has failed", failed);
        }
    }

    private void round() {
        prepareBuffer();
        int entries = 0;
        for (Entry next = waiting.poll(); next != null; next = waiting.poll()) {
            next.outcome = Outcome.REFUSED;
            entries++;
            next.reach.extend();
            int length = next.reach.activeBytes() - next.position;
            int bytes = WriteAheadEntry.HEADER_BYTES + length;
            if (length <= MAX_ENTRY_BYTES && bytes <= buffer.capacity()) {
                if (bytes > buffer.remaining()) {
                    writeBuffer();
                }
                copy(next, length);
            }
        }
        writeBuffer();
        forceWritten();
        isBusy = entries > 1 || !waiting.isEmpty();
    }

    private void prepareBuffer() {
        if (fileBytes == 0) {
            fileBytes = (int) Math.min(Objects.requireNonNull(started).maxFileBytes(), shareOfDisk());
            buffer = ByteBuffer.allocateDirect(Math.min(BUFFER_BYTES, fileBytes));
        }
        buffer.clear();
        buffered.clear();
        written.clear();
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

    /** Copies an entry into the buffer. It stays refused if its segment is truncated, deleted or unreadable. */
    private void copy(Entry entry, int length) {
        int at = buffer.position();
        try {
            if (!entry.stamp.read(buffer.slice(at + WriteAheadEntry.HEADER_BYTES, length), entry.position)) {
                return;
            }
        } catch (IOException | StorageException unreadable) {
            return;
        }
        WriteAheadEntry.seal(buffer, at, entry.stamp.id(), entry.position, length);
        buffer.position(at + WriteAheadEntry.HEADER_BYTES + length);
        buffered.add(entry);
    }

    private void writeBuffer() {
        if (!buffered.isEmpty() && makeRoom(buffer.flip().remaining())) {
            try {
                current.write(buffer);
                written.addAll(buffered);
            } catch (IOException failed) {
                if (!DiskErrors.isShortage(failed)) {
                    failure = new StorageException(root + ": writing the write-ahead log failed", failed);
                }
            }
        }
        buffer.clear();
        buffered.clear();
    }

    private boolean makeRoom(int bytes) {
        if (isCurrentFull || bytes > fileBytes - current.position()) {
            forceWritten();
            isCurrentFull = true;
            if (unreclaimed != null || failure != null) {
                return false;
            }
            switchFiles();
        }
        int growth = current.growth(bytes);
        return failure == null && (growth == 0 || hasRoomFor.test(growth));
    }

    private void forceWritten() {
        if (!written.isEmpty() && failure == null) {
            try {
                current.fillAhead(fileBytes, hasRoomFor);
                current.force();
                for (Entry entry : written) {
                    current.holds(entry.stamp);
                    entry.outcome = Outcome.DURABLE;
                }
            } catch (IOException failed) {
                failure = new StorageException(root + ": writing the write-ahead log failed", failed);
            } catch (ForceFailedException failed) {
                failure = failed;
            }
        }
        written.clear();
    }

    private void switchFiles() {
        WriteAheadFile full = current;
        current = other;
        other = full;
        isCurrentFull = false;
        List<SegmentStamp> stamps = full.rewind();
        if (!stamps.isEmpty()) {
            unreclaimed = new Unreclaimed(new ConcurrentLinkedQueue<>(stamps), new AtomicInteger(stamps.size()));
        }
        for (int task = 0; task < Math.min(RECLAIMS_AT_ONCE, stamps.size()); task++) {
            Objects.requireNonNull(started).background().execute(this::reclaim);
        }
    }

    /**
     * Fsyncs the full file's segments, so that it can be reused. Concurrent callers share the work. A later call resumes after a failure,
     * unless an fsync has failed.
     */
    public void reclaim() {
        Unreclaimed full = unreclaimed;
        while (full != null && failure == null) {
            SegmentStamp stamp = full.left().poll();
            if (stamp == null) {
                return;
            }
            forceOrPutBack(stamp, full);
            if (full.unforced().decrementAndGet() == 0) {
                unreclaimed = null;
            }
        }
    }

    private void forceOrPutBack(SegmentStamp stamp, Unreclaimed full) {
        try {
            stamp.forceSegment();
        } catch (ForceFailedException failed) {
            // The file may now have the only copy of acknowledged records.
            failure = failed;
            throw failed;
        } catch (IOException | StorageException failed) {
            full.left().add(stamp);
            throw new StorageException(root + ": forcing the segments of the write-ahead log failed", failed);
        }
    }

    /** Deletes all files. Every log must have been closed, and thereby flushed. */
    public void delete() throws IOException {
        for (Path file : WriteAheadFile.paths(root)) {
            disk.delete(file);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        current.close();
        other.close();
    }
}
