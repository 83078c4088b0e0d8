package io.ottla.storage;

/**
 * A segment on the disk, as the rules of tiered storage see it. Times are wall times.
 *
 * @param nextOffset the first offset after it
 * @param newestMs its largest timestamp, or {@code writtenMs} where its records have none
 * @param begunMs when its first record was written; for a segment from before the log was opened, an estimate
 * @param writtenMs when its last record was written
 */
public record LocalSegment(long baseOffset, long nextOffset, long bytes, long newestMs, long begunMs, long writtenMs) {}
