package io.ottla.connect.worker;

/**
 * Detects that a thread makes no progress while the JVM collects again and again. In a full heap, each thread that allocates waits
 * for a collection of its own, behind those of all other threads. Allocates nothing. Not thread-safe.
 */
final class CollectorStall {
    /** One long pause may come from a machine that was suspended. */
    private static final int COLLECTIONS = 6;

    private static final long COLLECTED_MS = 2_000;

    private long lastProgress = -1;
    private long collectionsThen;
    private long collectedMsThen;

    /** Takes the thread's count of steps, and the collectors' totals. */
    boolean isStalled(long progress, long collections, long collectedMs) {
        if (progress != lastProgress) {
            lastProgress = progress;
            collectionsThen = collections;
            collectedMsThen = collectedMs;
        }
        return collections - collectionsThen >= COLLECTIONS && collectedMs - collectedMsThen >= COLLECTED_MS;
    }
}
