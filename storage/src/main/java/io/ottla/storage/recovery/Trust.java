package io.ottla.storage.recovery;

/**
 * How far a log is known to have reached before this start.
 *
 * @param logStart the records below were deleted on purpose
 * @param flushedTo a power failure cannot explain damage below this offset; {@code Long.MAX_VALUE} after a clean shutdown
 * @param committedTo the records below may have been acknowledged
 * @param reachedTo a checkpoint shows that the log has had the offsets below
 * @param lastHoleEnd where the last hole in the notes ends; 0 without one
 */
public record Trust(long logStart, long flushedTo, long committedTo, long reachedTo, long lastHoleEnd) {
    /** Where a range lies relative to the log's checkpoints. */
    public enum Place {
        /** All of it was flushed. */
        FLUSHED,
        /** Its first record was flushed, and its end was not or is unknown. */
        PARTLY_FLUSHED,
        /** None of it was flushed, and its first record was committed. */
        COMMITTED,
        /** None of it was flushed or is known to be committed. */
        UNFLUSHED,
        /** An earlier range has ended the log. */
        BEHIND_END,
        /** The whole log ends below its start offset. */
        BELOW_START
    }

    /** Combines the checkpoints of a log. A missing entry is 0. */
    public static Trust of(
            boolean clean, long logStart, long recoveryPoint, long highWatermark, long cleanedTo, long lastHoleEnd) {
        // Compaction flushes what it reads, so its checkpoint counts if the recovery point was lost or lowered.
        long flushedTo = clean ? Long.MAX_VALUE : Math.max(recoveryPoint, cleanedTo);
        // A flush leaves the recovery point one below its end while the indexes are not fsynced.
        long reachedTo = Math.max(recoveryPoint + 1, Math.max(highWatermark, cleanedTo));
        boolean lostCheckpoint = clean && recoveryPoint == 0;
        return new Trust(logStart, flushedTo, highWatermark, lostCheckpoint ? Long.MAX_VALUE : reachedTo, lastHoleEnd);
    }

    /**
     * Whether the last batch of a log may have a wrong base offset or leader epoch. No checksum covers those, and no later batch can
     * contradict them. A follower fetches the batch again.
     */
    public boolean doubts(boolean followsGap, boolean hasUnknownEpoch, long endOffset) {
        return (followsGap && endOffset > reachedTo) || (hasUnknownEpoch && endOffset > flushedTo);
    }

    Place placeOf(Range range) {
        if (range.to() <= flushedTo && range.to() != Range.OPEN_END) {
            return Place.FLUSHED;
        } else if (range.from() < flushedTo) {
            return Place.PARTLY_FLUSHED;
        }
        return range.from() < committedTo ? Place.COMMITTED : Place.UNFLUSHED;
    }
}
