package io.ottla.connect.worker;

import io.ottla.parts.worker.Threads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;

/** Detects an exhausted heap before the JVM gives up. Not thread-safe. */
final class HeapGauge {
    private static final double FULL = 0.95;
    static final double FULL_BYTES = FULL * Runtime.getRuntime().maxMemory();
    private static final double THRASHING = 0.8;
    private static final long WINDOW_MS = 1_000;

    private final List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans();
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private long windowStartMs = Threads.nowMs();
    private long collectedMs;

    /** Whether live objects fill the heap, or fill its old generation while collections take most of the time. */
    boolean isExhausted() {
        long liveBytes = 0;
        boolean oldIsFull = false;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage live = pool.getCollectionUsage();
            if (live != null) {
                liveBytes += live.getUsed();
                // Young pools support no usage threshold.
                oldIsFull |=
                        pool.isUsageThresholdSupported() && live.getMax() > 0 && live.getUsed() > FULL * live.getMax();
            }
        }
        return liveBytes > FULL_BYTES || (isThrashing() && oldIsFull);
    }

    private boolean isThrashing() {
        long elapsedMs = Threads.nowMs() - windowStartMs;
        if (elapsedMs < WINDOW_MS) {
            return false;
        }
        long before = collectedMs;
        collectedMs = collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        windowStartMs += elapsedMs;
        return collectedMs - before > THRASHING * elapsedMs;
    }
}
