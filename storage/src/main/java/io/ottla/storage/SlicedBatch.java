package io.ottla.storage;

/**
 * The header of a batch in a {@link LogSlice}.
 *
 * @param position where it begins, in bytes from the slice's start
 * @param size its bytes
 */
public record SlicedBatch(
        long baseOffset,
        long lastOffset,
        int recordCount,
        long producerId,
        boolean transactional,
        boolean control,
        int position,
        int size) {
    /** Whether some of its offsets have no record, as after compaction. */
    public boolean hasGaps() {
        return recordCount <= lastOffset - baseOffset;
    }
}
