package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the room that a node needs to free space on a full disk (safety rule R13): for the metadata journal, checkpoints, rolls and deletions.
 * Users' records stop before the reserve. Markers, compaction and the records of the cluster's services may use three quarters of it.
 *
 * <p>Other programs may fill the disk too. For that case a file holds some blocks, and is deleted when no others are free. Thread-safe.
 */
public final class DiskReserve {
    /** The file that holds the last blocks. */
    public static final String FILE = ".reserve";

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final long MOST_BYTES = 128L << 20;
    private static final long MOST_FILE_BYTES = 4L << 20;
    private static final long MOST_UNMEASURED_BYTES = 64L << 20;

    /** Up to this many log directories can share a disk without using up the reserve between two measurements. */
    private static final int SHARERS = 8;

    private final Disk disk;
    private final Path directory;
    private final Path file;

    /** What may be appended before the disk is measured again. */
    private final AtomicLong unmeasured = new AtomicLong();

    /** The reserve of this log directory. */
    public DiskReserve(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.file = directory.resolve(FILE);
    }

    /** The reserve of a disk of this size. */
    public static long bytesOf(long totalBytes) {
        return Math.min(MOST_BYTES, totalBytes / 40);
    }

    /** Whether these bytes may be appended. If the disk cannot be measured, returns true and lets the write fail. */
    public boolean admits(int bytes, boolean mayUseReserve) {
        if (unmeasured.addAndGet(-bytes) >= 0) {
            return true;
        }
        try {
            long reserve = bytesOf(disk.totalBytes(directory));
            long left = disk.usableBytes(directory) - bytes;
            // The reserve is 0 on a file system that reports no size.
            unmeasured.set(
                    reserve == 0 ? MOST_UNMEASURED_BYTES : Math.min(MOST_UNMEASURED_BYTES, (left - reserve) / SHARERS));
            return reserve == 0 || left >= (mayUseReserve ? reserve / 4 : reserve);
        } catch (IOException failure) {
            LOG.debug("cannot measure {}", directory, failure);
            unmeasured.set(MOST_UNMEASURED_BYTES);
            return true;
        }
    }

    /** Deletes the reserve file if the disk is almost full, and recreates it once there is room. One thread at a time. */
    public void tend() {
        unmeasured.set(0);
        try {
            long total = disk.totalBytes(directory);
            long usable = disk.usableBytes(directory);
            int size = (int) Math.min(MOST_FILE_BYTES, total / 64);
            if (!releaseIfNeeded(usable, total) && usable > 2 * bytesOf(total) + size && !disk.exists(file)) {
                write(size);
            }
        } catch (IOException failure) {
            LOG.debug("cannot keep the reserve of {}", directory, failure);
        }
    }

    /** Deletes the reserve file if the disk is almost full. Opening a log directory needs free blocks at once. */
    public void releaseIfNeeded() {
        try {
            if (disk.exists(file)) {
                releaseIfNeeded(disk.usableBytes(directory), disk.totalBytes(directory));
            }
        } catch (IOException failure) {
            LOG.debug("cannot release the reserve of {}", directory, failure);
        }
    }

    private boolean releaseIfNeeded(long usableBytes, long totalBytes) throws IOException {
        boolean needed = usableBytes < Math.min(MOST_FILE_BYTES, bytesOf(totalBytes) / 8);
        if (needed && disk.exists(file)) {
            disk.delete(file);
            LOG.warn(
                    "the disk of {} is full to its last blocks; deleted {}, so that the node can free space",
                    directory,
                    file);
        }
        return needed;
    }

    /** Fills the file with random bytes, because zeros take no space on a compressing file system. */
    private void write(int size) throws IOException {
        byte[] noise = new byte[Math.min(size, 64 << 10)];
        SplittableRandom random = new SplittableRandom(size);
        try (FileChannel channel = disk.open(file, Disk.Mode.CREATE)) {
            for (long position = 0; position < size; ) {
                random.nextBytes(noise);
                position += channel.write(
                        ByteBuffer.wrap(noise, 0, (int) Math.min(noise.length, size - position)), position);
            }
        } catch (IOException failure) {
            disk.delete(file);
            throw failure;
        }
    }
}
