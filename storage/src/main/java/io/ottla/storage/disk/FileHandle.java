package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A file that is opened when needed and closed again when it has not been used for a while. Any thread. */
public final class FileHandle {
    /** Of a log that is written every few minutes the file stays open, and costs no force beyond those that its topic asks for. */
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

    /** As {@link #tryAcquire}, where only a broken machine could have deleted the file. */
    public OpenFile acquire() {
        return tryAcquire().orElseThrow(() -> new StorageException(path + ": the file no longer exists"));
    }

    /** As {@link #acquire}, and refuses a file that the node may only read. */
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

    /** Forces what was written through this handle and not forced since, if the file is open. Throws {@link ForceFailedException}. */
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

    /** Closes the file as soon as nobody uses it; the next use opens it again. */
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

    /** Refuses further use: the file is about to be deleted or renamed. Who holds it now can go on reading. */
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

    /** Whether the file is open, and was found unused so often that it is time to force and close it; to be asked once a sweep. */
    boolean isLongIdle() {
        OpenFile file = current.get();
        return file != null && file.idleSweeps() >= SWEEPS_BEFORE_FORCE;
    }

    /** Closes the file if it was not used since the last call, and returns whether it is closed. With {@code unforcedToo} false, a file stays open that has not been forced since it was written. */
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

    /** Adds to the file's name; who reads through this handle notices nothing. A file that does not exist gives up its name, too: another may get it. */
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
