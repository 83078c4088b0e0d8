package io.ottla.actors.partition.state.mirror;

/**
 * How far a mirrored partition is, as its leader sees it.
 *
 * @param lagRecords offsets between the local high watermark and the source's last one; -1 until the source answers in this epoch
 * @param lagBytes estimated from the average size of the copied records; -1 like the offsets
 * @param syncedAtMs the last wall time at which the mirror had everything that the source had; 0 if unknown
 * @param copiedRecords in this leader epoch
 * @param copiedBytes in this leader epoch
 */
public record MirrorProgress(
        int leaderEpoch, long lagRecords, long lagBytes, long syncedAtMs, long copiedRecords, long copiedBytes) {}
