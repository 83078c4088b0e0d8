package io.ottla.storage.disk;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A guess of how long what was written or read stays in the page cache: until a quarter of the machine's memory has passed through this log directory
 * since. Any thread.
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
                : Runtime.getRuntime().maxMemory();
        return new PageCache(memory / 4);
    }

    /** So many bytes have been written or read. Returns how many that makes in all. */
    long passed(long bytes) {
        return passedBytes.addAndGet(bytes);
    }

    /** Whether what came after so many bytes in all is likely still there. */
    boolean keeps(long passedThen) {
        return passedBytes.get() - passedThen <= keptBytes;
    }

    /** Whether that has had half of its time in the cache. */
    boolean isHalfGone(long passedThen) {
        return passedBytes.get() - passedThen > keptBytes / 2;
    }
}
