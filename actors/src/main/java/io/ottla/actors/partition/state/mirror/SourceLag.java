package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.storage.config.LogConfig;

/** Tracks how far a mirror is behind. It uses the local clock only, so the source's clock may be wrong. */
final class SourceLag {
    /** An idle partition hears from its source every few seconds, so shorter delays cannot be measured. */
    private static final long RESOLUTION_MS = 10_000;

    private static final long MIN_STORE_INTERVAL_MS = 60_000;

    private long syncedAtMs;
    private long sourceEnd;
    private long sourceEndAtMs;

    /** An earlier end of the source. It stays until it is reached, because a busy source's newest end never is. */
    private long goal;

    private long goalAtMs;
    private long copiedRecords;
    private long copiedBytes;

    SourceLag(MirroredPartition stored) {
        syncedAtMs = stored.syncedAtMs();
        sourceEnd = stored.trouble().map(Trouble::sourceEndOffset).orElse(-1L);
    }

    long sourceEnd() {
        return sourceEnd;
    }

    /** An empty log counts as synced: it holds no key whose tombstone it could miss. */
    void sourceSeen(long highWatermark, boolean logIsEmpty, long nowMs) {
        sourceEnd = highWatermark;
        sourceEndAtMs = nowMs;
        if (logIsEmpty) {
            syncedAtMs = nowMs;
        }
    }

    void committed(long highWatermark) {
        if (highWatermark >= Math.min(goal, sourceEnd)) {
            syncedAtMs = Math.max(syncedAtMs, highWatermark >= sourceEnd ? sourceEndAtMs : goalAtMs);
            goal = sourceEnd;
            goalAtMs = sourceEndAtMs;
        }
    }

    void copied(long records, long bytes) {
        copiedRecords += records;
        copiedBytes += bytes;
    }

    /** Whether the source may have removed a tombstone that the mirror has not copied (safety rule L12). */
    boolean mayMissTombstones(LogConfig config, long nowMs) {
        return config.isCompacted() && nowMs - syncedAtMs > Math.max(RESOLUTION_MS, config.deleteRetentionMs());
    }

    /** Updates the stored time once, and for compacted topics four times per {@code delete.retention.ms}. */
    MirroredPartition store(MirroredPartition state, LogConfig config) {
        long newerMs = syncedAtMs - state.syncedAtMs();
        boolean due = state.syncedAtMs() == 0
                || (config.isCompacted() && newerMs > Math.max(MIN_STORE_INTERVAL_MS, config.deleteRetentionMs() / 4));
        return due ? state.withSyncedAt(syncedAtMs) : state;
    }

    MirrorProgress progress(long highWatermark) {
        long lag = Math.max(0, sourceEnd - highWatermark);
        long recordBytes = copiedBytes / Math.max(1, copiedRecords);
        return new MirrorProgress(lag, lag * recordBytes, syncedAtMs, copiedRecords, copiedBytes);
    }
}
