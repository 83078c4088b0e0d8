package io.ottla.records.search;

/** The offsets of a partition from {@code from} up to, but without, {@code until}. */
public record Range(long from, long until) {
    /** How many offsets it has. */
    public long size() {
        return Math.max(0, until - from);
    }
}
