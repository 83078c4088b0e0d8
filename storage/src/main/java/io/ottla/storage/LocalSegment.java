package io.ottla.storage;

/**
 * A segment on the disk, as the rules of tiered storage see it. Times are wall times.
 *
 * @param nextOffset the first offset after it
 * @param newestMs its largest timestamp or, if that is later, the arrival of its last late record; {@code writtenMs} without timestamps
 * @param begunMs when its first record was written; for a segment from before the log was opened, an estimate
 * @param writtenMs when its last record was written
 */
public record LocalSegment(long baseOffset, long nextOffset, long bytes, long newestMs, long begunMs, long writtenMs) {}
