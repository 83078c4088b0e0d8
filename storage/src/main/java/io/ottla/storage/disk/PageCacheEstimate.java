package io.ottla.storage.disk;

/**
 * Estimates which part of a segment is in the page cache: the tail that this process wrote lately and the range last read
 * ahead. Usable from any thread; a lost update only causes an extra read.
 */
public final class PageCacheEstimate {
    private static final long NOTHING = -1;

    private final PageCache cache;
    private volatile Mark older = Mark.NONE;
    private volatile Mark newer = Mark.NONE;
    // The start in the upper half, the end in the lower one.
    private volatile long readRange;
    private volatile long readAt;
    private volatile long doubted = NOTHING;

    /** The bytes from {@code position} on were written after the cache's running total had reached {@code passed}. */
    private record Mark(long position, long passed) {
        static final Mark NONE = new Mark(Long.MAX_VALUE, 0);
    }

    public PageCacheEstimate(PageCache cache) {
        this.cache = cache;
    }

    /** Records a write at the end of the file. Only the segment's writer calls this. */
    public void written(int from, int to) {
        long before = cache.passed(to - from) - (to - from);
        if (from < newer.position() || cache.isHalfGone(newer.passed())) {
            older = newer;
            newer = new Mark(from, before);
        }
    }

    /** Records that this range was read into the cache. */
    public void read(long from, long to) {
        readAt = cache.passed(to - from);
        readRange = from << Integer.SIZE | to;
        doubted = NOTHING;
    }

    /** Sending from this position failed, perhaps because of the disk. It counts as not cached until something is read ahead. */
    public void doubt(long position) {
        doubted = position;
    }

    /** Whether everything from this position on was written lately. */
    public boolean isRecent(long position) {
        return covers(newer, position) || covers(older, position);
    }

    private boolean covers(Mark mark, long position) {
        return position >= mark.position() && cache.keeps(mark.passed());
    }

    /** Whether the range is likely in memory. */
    public boolean covers(long from, long to) {
        long range = readRange;
        return from != doubted
                && (isRecent(from) || (from >= range >>> Integer.SIZE && to <= (int) range && cache.keeps(readAt)));
    }
}
