package io.ottla.storage;

/** The thread that owns a log, as seen from a cleaner thread. Each call blocks until the owner has executed it. */
public interface CompactionOwner {
    /** Runs {@link PartitionLog#replaceSegments} on the owner's thread. Returns false if the compaction is cancelled. */
    boolean replace(CompactedSegment compacted);

    /** Runs {@link PartitionLog#finishCompaction} on the owner's thread. */
    void finish(LogCompaction compaction, long endOffset);
}
