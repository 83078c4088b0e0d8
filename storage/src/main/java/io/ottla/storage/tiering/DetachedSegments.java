package io.ottla.storage.tiering;

import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Segment;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Segments that belong to no log: the records that were loaded from tiered storage. Several nodes may name one directory, so each locks
 * a folder of its own in it. Any thread.
 */
public final class DetachedSegments implements AutoCloseable {
    private static final String SUFFIX = ".loaded";
    private static final String FOLDER = "process";
    private static final String LOCK_FILE = ".lock";
    private static final int MAX_FOLDERS = 1_000;
    private static final int MAX_OPEN_FILES = 256;

    private final Path root;
    private final FileHandles handles;
    /** Starts at a random number, so that file names differ from another process's even if the lock file was deleted. */
    private final AtomicLong created =
            new AtomicLong(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));

    private @Nullable Claim claim;
    private boolean closed;

    private record Claim(Path folder, AutoCloseable lock) {}

    /** Creates no file or folder yet. */
    public DetachedSegments(Disk disk, Path root) {
        this.root = root;
        this.handles = new FileHandles(disk, MAX_OPEN_FILES, PageCache.ofThisMachine());
    }

    /** Returns this process's folder. The first call locks it, and deletes the segments, but no other files, of ended processes. */
    public synchronized Path claim() throws IOException {
        if (closed) {
            throw new IOException("the node is stopping");
        }
        if (claim != null) {
            return claim.folder();
        }
        handles.disk().createPrivateDirectory(root);
        // Version 0.2.0 kept its segments directly in the root.
        clear(root);
        Claim own = null;
        for (int number = 1; number <= MAX_FOLDERS; number++) {
            Path folder = root.resolve(FOLDER + number);
            if (own != null && !handles.disk().exists(folder)) {
                break;
            }
            Claim free = lockAndClear(folder);
            if (own == null) {
                own = free;
                claim = free;
            } else if (free != null) {
                release(free);
            }
        }
        if (own == null) {
            throw new IOException("other processes use all " + MAX_FOLDERS + " folders in it");
        }
        return own.folder();
    }

    /** Returns null if another process has locked the folder, or another user owns it. */
    private @Nullable Claim lockAndClear(Path folder) throws IOException {
        handles.disk().createPrivateDirectory(folder);
        Claim free;
        try {
            free = new Claim(folder, handles.disk().lock(folder.resolve(LOCK_FILE)));
        } catch (LogDirLockedException | AccessDeniedException taken) {
            return null;
        }
        try {
            clear(folder);
            return free;
        } catch (IOException failure) {
            release(free);
            throw failure;
        }
    }

    private void clear(Path folder) throws IOException {
        for (DirectoryEntry entry : handles.disk().list(folder)) {
            if (entry.name().endsWith(SUFFIX)) {
                handles.disk().delete(folder.resolve(entry.name()));
            }
        }
    }

    private static void release(Claim held) throws IOException {
        try {
            held.lock().close();
        } catch (Exception failure) {
            throw new IOException("cannot unlock " + held.folder(), failure);
        }
    }

    /** Unlocks the folder, so that another process can use it. */
    @Override
    public synchronized void close() throws IOException {
        Claim held = claim;
        closed = true;
        claim = null;
        if (held != null) {
            release(held);
        }
    }

    /** Fills the file of a new segment. */
    public interface Source {
        /** Writes whole batches. */
        void writeTo(OutputStream file) throws IOException;
    }

    /**
     * Makes a segment with the records of {@code [firstOffset, nextOffset)}. After a failure no file is left.
     *
     * @param aborted the aborted transactions with records in that range
     */
    public DetachedSegment create(long firstOffset, long nextOffset, List<AbortedTransaction> aborted, Source source)
            throws IOException {
        Path directory = claim();
        String suffix = "." + created.incrementAndGet() + SUFFIX;
        Segment segment = new Segment(handles, directory, firstOffset, suffix, Map.of(), 0);
        // The folder may have been deleted from outside.
        handles.disk().createPrivateDirectory(directory);
        try (FileChannel channel =
                handles.disk().createPrivateFile(segment.log().path())) {
            source.writeTo(into(channel));
            return new DetachedSegment(handles.disk(), segment, channel, nextOffset, aborted);
        } catch (IOException | RuntimeException failure) {
            try {
                handles.disk().delete(segment.log().path());
            } catch (IOException another) {
                failure.addSuppressed(another);
            }
            throw failure;
        }
    }

    private static OutputStream into(FileChannel channel) {
        return new OutputStream() {
            private long position;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                Io.writeFully(channel, ByteBuffer.wrap(bytes, offset, length), position);
                position += length;
            }
        };
    }
}
