package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.storage.config.LogConfig;
import java.util.OptionalLong;

/** Tracks how far a mirror is behind. It uses the local clock only, so the source's clock may be wrong. */
final class SourceLag {
    /** An idle partition hears from its source every few seconds, so shorter delays cannot be measured. */
    private static final long RESOLUTION_MS = 10_000;

    private static final long MIN_STORE_INTERVAL_MS = 60_000;

    private long syncedAtMs;
    private long sourceEnd;
    private long sourceEndAtMs;

    /** An earlier high watermark of the source. It is kept until the mirror reaches it, because a busy source's newest one is never reached. */
    private long goal;

    private long goalAtMs;
    private long copiedRecords;
    private long copiedBytes;

    /** Whether {@link #syncedAtMs} really is the last time in sync. The time in the metadata may be as old as the mirror. */
    private boolean timeIsKnown;

    private boolean stopIsStored;
    private OptionalLong sourceTombstonesMs = OptionalLong.empty();

    /** {@code handedOverMs} is the last time in sync that this replica knew in the previous leader epoch, or 0. */
    SourceLag(MirroredPartition stored, long handedOverMs) {
        boolean continues =
                handedOverMs > 0 && stored.syncedAtMs() > 0 && stored.cut().isEmpty();
        syncedAtMs = continues ? Math.max(handedOverMs, stored.syncedAtMs()) : stored.syncedAtMs();
        sourceEnd = stored.trouble().map(Trouble::sourceEndOffset).orElse(-1L);
        // If the stored trouble has a source offset, an earlier leader stored an exact time together with it.
        timeIsKnown = continues || sourceEnd >= 0;
    }

    long sourceEnd() {
        return sourceEnd;
    }

    /** An empty log counts as synced: it holds no key whose tombstone it could miss. */
    void sourceSeen(SourceAnswer.Batches answer, boolean logIsEmpty, long nowMs) {
        sourceEnd = answer.highWatermark();
        sourceEndAtMs = nowMs;
        sourceTombstonesMs = answer.tombstonesMs();
        if (logIsEmpty) {
            syncedAtMs = nowMs;
            timeIsKnown = true;
        }
    }

    void committed(long highWatermark) {
        if (highWatermark >= Math.min(goal, sourceEnd)) {
            long reachedMs = highWatermark >= sourceEnd ? sourceEndAtMs : goalAtMs;
            syncedAtMs = Math.max(syncedAtMs, reachedMs);
            timeIsKnown |= reachedMs > 0;
            goal = sourceEnd;
            goalAtMs = sourceEndAtMs;
        }
    }

    void copied(long records, long bytes) {
        copiedRecords += records;
        copiedBytes += bytes;
    }

    /** Whether either side compacts. The mirror's own settings may be older than the source's. */
    boolean isCompacted(LogConfig config) {
        return config.isCompacted() || sourceTombstonesMs.isPresent();
    }

    /** Whether the source may have removed a tombstone that the mirror has not copied (safety rule L12). */
    boolean mayMissTombstones(LogConfig config, long nowMs) {
        long keptMs = Math.min(
                config.isCompacted() ? config.deleteRetentionMs() : Long.MAX_VALUE,
                sourceTombstonesMs.orElse(Long.MAX_VALUE));
        return nowMs - syncedAtMs > Math.max(RESOLUTION_MS, keptMs);
    }

    /**
     * Updates the time in sync for the metadata: initially, whenever copying stops, and for compacted topics four times per
     * {@code delete.retention.ms}.
     */
    MirroredPartition store(MirroredPartition state, LogConfig config, boolean stopped) {
        long newerMs = syncedAtMs - state.syncedAtMs();
        boolean due = state.syncedAtMs() == 0
                || (stopped && !stopIsStored && newerMs > 0)
                || (config.isCompacted() && newerMs > Math.max(MIN_STORE_INTERVAL_MS, config.deleteRetentionMs() / 4));
        stopIsStored = stopped;
        return due ? state.withSyncedAt(syncedAtMs) : state;
    }

    MirrorProgress progress(int leaderEpoch, long highWatermark) {
        long lag = sourceEndAtMs == 0 ? -1 : Math.max(0, sourceEnd - highWatermark);
        long recordBytes = copiedBytes / Math.max(1, copiedRecords);
        return new MirrorProgress(
                leaderEpoch,
                lag,
                lag < 0 ? -1 : lag * recordBytes,
                timeIsKnown ? syncedAtMs : 0,
                copiedRecords,
                copiedBytes);
    }
}
