package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A file that is opened when needed and closed again when it has not been used for a while. Any thread. */
public final class FileHandle {
    /** Idle sweeps before a written file is fsynced and closed. A log that is written every few minutes thus gets no extra fsync. */
    private static final int SWEEPS_BEFORE_FORCE = 10;

    private final FileHandles handles;
    private final FileSync sync = new FileSync();
    // Changes only under this handle's lock, together with the name of the file.
    private volatile Path path;
    private final AtomicReference<@Nullable OpenFile> current = new AtomicReference<>();
    private volatile boolean gone;

    public FileHandle(FileHandles handles, Path path) {
        this.handles = handles;
        this.path = path;
    }

    /** A channel of the caller's own, for reading. */
    public FileChannel openAside(Path known) throws IOException {
        return handles.disk().open(known, Disk.Mode.READ);
    }

    public Path path() {
        return path;
    }

    /** The open file, retained for the caller who must release it; empty when the file has been deleted. */
    public Optional<OpenFile> tryAcquire() {
        while (!gone) {
            OpenFile file = current.get();
            if (file != null) {
                if (file.tryRetain()) {
                    return Optional.of(file);
                }
                current.compareAndSet(file, null);
            } else {
                OpenFile opened = open();
                if (opened == null) {
                    return Optional.empty();
                }
                if (current.compareAndSet(null, opened)) {
                    handles.opened(this);
                    if (gone) {
                        evict();
                    }
                    return Optional.of(opened);
                }
                opened.release();
                opened.release();
            }
        }
        return Optional.empty();
    }

    /** Acquires a file that must exist. Throws {@link StorageException} if it was deleted. */
    public OpenFile acquire() {
        return tryAcquire().orElseThrow(() -> new StorageException(path + ": the file no longer exists"));
    }

    /** Acquires a file that must exist and be writable. Throws {@link StorageException} otherwise. */
    public OpenFile acquireToWrite() {
        OpenFile file = acquire();
        if (file.isReadOnly()) {
            // The permissions may have changed since the file was opened.
            file.release();
            evict();
            file = acquire();
        }
        if (file.isReadOnly()) {
            file.release();
            throw denied(new AccessDeniedException(path.toString()));
        }
        return file;
    }

    /** Fsyncs the file if it is open and has unflushed writes. Throws {@link ForceFailedException}. */
    void forceWritten() {
        OpenFile file = current.get();
        if (file == null || !file.isUnforced() || !file.tryRetain()) {
            return;
        }
        try {
            file.force();
        } catch (IOException failure) {
            throw new ForceFailedException(path + ": fsync failed", failure);
        } finally {
            file.release();
        }
    }

    /** Closes the file as soon as its last user releases it. The next use opens it again. */
    public void evict() {
        if (close()) {
            handles.closed(this);
        }
    }

    /** Returns whether the file was open. */
    private boolean close() {
        OpenFile file = current.getAndSet(null);
        if (file != null) {
            file.release();
        }
        return file != null;
    }

    /** Refuses further use, because the file is about to be deleted or renamed. Current holders can keep reading. */
    public void markGone() {
        gone = true;
        evict();
    }

    public boolean isGone() {
        return gone;
    }

    public boolean isOpen() {
        return current.get() != null;
    }

    /** Whether the file is open and has been idle for enough sweeps to be fsynced and closed. Call once per sweep. */
    boolean isLongIdle() {
        OpenFile file = current.get();
        return file != null && file.idleSweeps() >= SWEEPS_BEFORE_FORCE;
    }

    /** Closes the file if unused since the last call, and returns whether it is closed. An unflushed one needs {@code unforcedToo}. */
    boolean evictIfUnused(boolean unforcedToo) {
        OpenFile file = current.get();
        if (file == null) {
            return true;
        }
        if (file.clearUsed() || (!unforcedToo && file.isUnforced())) {
            return false;
        }
        close();
        return true;
    }

    /** Adds a suffix to the file's name, unnoticed by readers. The path changes even if no file exists, as another may take the name. */
    public synchronized void moveAside(String suffix) throws IOException {
        Path target = path.resolveSibling(path.getFileName() + suffix);
        if (handles.disk().exists(path)) {
            handles.disk().rename(path, target);
        }
        path = target;
    }

    private synchronized @Nullable OpenFile open() {
        try {
            return openAsAllowed();
        } catch (AccessDeniedException failure) {
            throw denied(failure);
        } catch (NoSuchFileException absent) {
            if (gone) {
                return null;
            }
            throw new StorageException(path + ": the file no longer exists", absent);
        } catch (IOException failure) {
            throw new StorageException(path + ": cannot be opened", failure);
        }
    }

    /** The file has one reference for this handle, and one for the caller. */
    private OpenFile openAsAllowed() throws IOException {
        try {
            return new OpenFile(handles.disk().open(path, Disk.Mode.READ_WRITE), false, sync, 2);
        } catch (AccessDeniedException notWritable) {
            return new OpenFile(handles.disk().open(path, Disk.Mode.READ), true, sync, 2);
        }
    }

    private StorageException denied(AccessDeniedException cause) {
        return new StorageException(path + ": permission denied; make the node's user the owner of this file", cause);
    }
}
