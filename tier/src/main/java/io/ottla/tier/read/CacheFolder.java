package io.ottla.tier.read;

import io.ottla.actors.partition.state.DiskRoom;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.tiering.DetachedSegment;
import io.ottla.storage.tiering.DetachedSegments;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of the cache. Every method waits for the disk. */
public final class CacheFolder {
    private static final Logger LOG = LoggerFactory.getLogger(CacheFolder.class);
    private static final int SHARE_OF_DISK = 10;

    private final Disk disk;
    private final Path directory;
    private final long maxBytes;
    private final DetachedSegments segments;
    private final AtomicLong loadingBytes = new AtomicLong();
    private long capacity = -1;

    /** Touches no file. */
    public CacheFolder(Disk disk, Path directory, long maxBytes) {
        this.disk = disk;
        this.directory = directory;
        this.maxBytes = maxBytes;
        this.segments = new DetachedSegments(disk, directory);
    }

    /** The bytes that the cache may hold. The first call that succeeds locks and empties a folder for this node. */
    public synchronized long prepare() throws IOException {
        if (capacity < 0) {
            try {
                segments.claim();
                capacity = Math.min(maxBytes, disk.totalBytes(directory) / SHARE_OF_DISK);
            } catch (IOException failure) {
                throw unusable(failure);
            }
        }
        return capacity;
    }

    /** Prepares the folder at a node's start. After a failure each load tries again. */
    public void prepareOrWarn() {
        try {
            prepare();
        } catch (IOException failure) {
            LOG.warn("{}", failure.getMessage());
        }
    }

    /** Whether so little is free that the disk's logs may have stopped taking records. */
    boolean isNearlyFull() {
        try {
            return disk.usableBytes(directory) < DiskRoom.marginBytes(disk.totalBytes(directory));
        } catch (IOException failure) {
            LOG.debug("cannot measure {}", directory, failure);
            return false;
        }
    }

    /** A load that a reader waits for may take half of the disk's reserve, and any other load none of it (safety rule R13). */
    DetachedSegment load(Chunks chunks, Indexes indexes, boolean awaited) throws IOException {
        long takenBytes = loadingBytes.addAndGet(chunks.bytes());
        try {
            // Somebody may have deleted the folder.
            disk.createPrivateDirectory(directory);
            long reserve = DiskReserve.bytesOf(disk.totalBytes(directory));
            if (reserve > 0 && disk.usableBytes(directory) - takenBytes < (awaited ? reserve / 2 : reserve)) {
                throw new IOException("its disk is full");
            }
            return segments.create(
                    chunks.firstOffset(), chunks.nextOffset(), chunks.aborted(), file -> chunks.load(indexes, file));
        } catch (StoreException ofStore) {
            throw ofStore;
        } catch (IOException failure) {
            throw unusable(failure);
        } finally {
            loadingBytes.addAndGet(-chunks.bytes());
        }
    }

    private IOException unusable(IOException failure) {
        return new IOException(
                "cannot write to the cache " + directory + " (ottla.tier.cache.dir): " + failure, failure);
    }

    void delete(DetachedSegment segment) {
        try {
            segment.delete();
        } catch (IOException failure) {
            LOG.warn("{}: cannot delete a file of the cache: {}", directory, failure.toString());
        }
    }

    /** Leaves the node's folder to the next process. */
    public void close() {
        try {
            segments.close();
        } catch (IOException failure) {
            LOG.warn("{}", failure.getMessage());
        }
    }
}
