package io.ottla.storage.segment;

/**
 * Whole batches that follow each other in a file.
 *
 * @param nextOffset the offset after the last batch
 * @param checksum the CRC32C of all their bytes
 */
public record BatchRange(
        long firstOffset, long nextOffset, long position, int bytes, long maxTimestampMs, int checksum) {}
