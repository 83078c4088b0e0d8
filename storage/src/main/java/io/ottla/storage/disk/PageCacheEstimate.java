package io.ottla.storage.disk;

/**
 * Estimates which part of a segment is in the page cache: the tail that this process wrote and the range last read
 * ahead. Usable from any thread; a lost update only causes an extra read.
 */
public final class PageCacheEstimate {
    private static final long NOTHING = -1;

    private final PageCache cache;
    private volatile long writtenFrom = NOTHING;
    private volatile long writtenAt;
    // The start in the upper half, the end in the lower one.
    private volatile long readRange;
    private volatile long readAt;

    public PageCacheEstimate(PageCache cache) {
        this.cache = cache;
    }

    /** This range was written, at the end of the file. Only the segment's writer calls this. */
    public void written(int from, int to) {
        writtenAt = cache.passed(to - from);
        if (writtenFrom == NOTHING || from < writtenFrom) {
            writtenFrom = from;
        }
    }

    /** This range was read. */
    public void read(long from, long to) {
        readAt = cache.passed(to - from);
        readRange = from << Integer.SIZE | to;
    }

    /** Whether the range is likely in memory, of a file of so many bytes. */
    public boolean covers(long from, long to, int size) {
        long begin = writtenFrom;
        if (begin != NOTHING && from >= begin && cache.keeps(writtenAt, size - from)) {
            return true;
        }
        long range = readRange;
        return from >= range >>> Integer.SIZE && to <= (int) range && cache.keeps(readAt, 0);
    }
}
