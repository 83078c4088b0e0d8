package io.ottla.actors.partition.state.mirror;

/**
 * How far a mirrored partition is, as its leader sees it.
 *
 * @param lagRecords offsets between the local high watermark and the source's last known one
 * @param lagBytes estimated from the average size of the copied records
 * @param syncedAtMs the mirror has everything that the source had at this wall time; 0 if unknown
 * @param copiedRecords in this leader epoch
 * @param copiedBytes in this leader epoch
 */
public record MirrorProgress(long lagRecords, long lagBytes, long syncedAtMs, long copiedRecords, long copiedBytes) {}
