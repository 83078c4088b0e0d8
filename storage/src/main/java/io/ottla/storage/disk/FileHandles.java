package io.ottla.storage.disk;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The open files of a log directory: at most so many at a time, the ones unused longest closed first (second-chance order, so that using an open
 * file costs no lock). Files in use beyond the bound stay open until released. Any thread.
 */
public final class FileHandles {
    /** Bounds the cost of opening a file while nearly all open files have unflushed writes. */
    private static final int MAX_LOOKS_FOR_FLUSHED = 1_024;

    private final Disk disk;
    private final int maxOpenFiles;
    private final PageCache pageCache;
    private final Set<FileHandle> open = new LinkedHashSet<>();

    public FileHandles(Disk disk, int maxOpenFiles, PageCache pageCache) {
        this.disk = disk;
        this.maxOpenFiles = maxOpenFiles;
        this.pageCache = pageCache;
    }

    public PageCache pageCache() {
        return pageCache;
    }

    public Disk disk() {
        return disk;
    }

    synchronized void opened(FileHandle handle) {
        open.add(handle);
        // Flushed files go first: the write-back error of a closed file may never be reported.
        evictExcess(handle, Math.min(2 * open.size(), MAX_LOOKS_FOR_FLUSHED), false);
        // Two rounds, because each handle gets a second chance.
        evictExcess(handle, 2 * open.size(), true);
    }

    /** Forgets the handle, unless another thread has opened it again. */
    synchronized void closed(FileHandle handle) {
        if (!handle.isOpen()) {
            open.remove(handle);
        }
    }

    private void evictExcess(FileHandle spared, int maxLooks, boolean unforcedToo) {
        for (int looks = 0; open.size() > maxOpenFiles && looks < maxLooks; looks++) {
            FileHandle candidate = open.iterator().next();
            open.remove(candidate);
            if (candidate == spared || !candidate.evictIfUnused(unforcedToo)) {
                open.add(candidate);
            }
        }
    }

    /**
     * Closes what has not been used since the last sweep, so that an idle log holds no open file. One that was written and not forced is forced first,
     * after some more sweeps: of a file that is open the disk's errors are told, of a closed one they may never be.
     *
     * @throws ForceFailedException if the disk fails
     */
    public void sweepIdle() {
        longIdle().forEach(FileHandle::forceWritten);
        closeIdle();
    }

    private synchronized List<FileHandle> longIdle() {
        return open.stream().filter(FileHandle::isLongIdle).toList();
    }

    private synchronized void closeIdle() {
        for (Iterator<FileHandle> handles = open.iterator(); handles.hasNext(); ) {
            if (handles.next().evictIfUnused(false)) {
                handles.remove();
            }
        }
    }

    /** How many files this cache holds open. */
    public synchronized int openCount() {
        return (int) open.stream().filter(FileHandle::isOpen).count();
    }
}
