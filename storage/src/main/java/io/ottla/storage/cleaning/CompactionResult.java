package io.ottla.storage.cleaning;

/**
 * The result of a compaction.
 *
 * @param isVoid whether a truncation, a segment deletion or a full disk ended it early; some segments may still have been replaced
 * @param endOffset everything below has been compacted
 * @param bytesBefore size of the segments replaced
 * @param bytesAfter size of the new segments
 * @param recordsRead records looked at
 * @param keys distinct keys among the dirty records
 * @param recordsWithoutKey records dropped because they have no key
 */
public record CompactionResult(
        boolean isVoid,
        long endOffset,
        long bytesBefore,
        long bytesAfter,
        long recordsRead,
        int keys,
        long recordsWithoutKey) {}
