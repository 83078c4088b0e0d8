package io.ottla.storage.disk;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A bounded cache of a log directory's open files. It evicts in second-chance order, so that using an open file needs no lock. An evicted
 * file that is still in use stays open until it is released. Any thread.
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
     * Closes the files that were unused since the last sweep, so that an idle log holds no open file. A file with unflushed writes is fsynced
     * first, after some more sweeps, because the write-back error of a closed file may never be reported.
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
