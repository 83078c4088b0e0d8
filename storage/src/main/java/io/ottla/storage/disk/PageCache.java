package io.ottla.storage.disk;

import com.sun.management.OperatingSystemMXBean;
import io.ottla.limits.heap.HeapAccount;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates how long data stays in the page cache: until this log directory has read or written another quarter of the machine's memory. Any
 * thread.
 */
public final class PageCache {
    private final AtomicLong passedBytes = new AtomicLong();
    private final long keptBytes;

    public PageCache(long keptBytes) {
        this.keptBytes = keptBytes;
    }

    public static PageCache ofThisMachine() {
        return of(ManagementFactory.getOperatingSystemMXBean());
    }

    /** The heap stands in for the machine's memory where the JVM does not report that. */
    static PageCache of(PlatformManagedObject system) {
        long memory = system instanceof OperatingSystemMXBean machine
                ? machine.getTotalMemorySize()
                : HeapAccount.OF_PROCESS.heapBytes();
        return new PageCache(memory / 4);
    }

    /** Adds bytes that were written or read, and returns the running total. */
    long passed(long bytes) {
        return passedBytes.addAndGet(bytes);
    }

    /** Whether data that entered the cache at this running total is probably still there. */
    boolean keeps(long passedThen) {
        return passedBytes.get() - passedThen <= keptBytes;
    }

    /** Whether data that entered the cache at this running total is more than halfway to its eviction. */
    boolean isHalfGone(long passedThen) {
        return passedBytes.get() - passedThen > keptBytes / 2;
    }
}
