package io.ottla.storage.cleaning;

/** The thread that owns a log, as seen from a cleaner thread. Each call blocks until the owner has executed it. */
public interface CompactionOwner {
    /** Runs {@code PartitionLog.replaceSegments} on the owner's thread. Returns false if the compaction is cancelled. */
    boolean replace(CompactedSegment compacted);

    /** Runs {@code PartitionLog.finishCompaction} on the owner's thread. */
    void finish(LogCompaction compaction, long endOffset);
}
