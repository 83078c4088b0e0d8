package io.ottla.storage.compaction;

/**
 * A sealed segment, as input for planning a compaction.
 *
 * @param baseOffset its first offset
 * @param nextOffset the first offset after it
 * @param bytes its size
 * @param indexBytes size of the larger of its two indexes
 * @param oldestMs timestamp of its first batch, negative where it has none
 * @param newestMs its largest timestamp or, if that is later, the arrival of its last late record; when it was written where records have none
 */
public record SegmentFacts(
        long baseOffset, long nextOffset, long bytes, long indexBytes, long oldestMs, long newestMs) {}
