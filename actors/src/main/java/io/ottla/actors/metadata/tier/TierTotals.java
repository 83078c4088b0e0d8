package io.ottla.actors.metadata.tier;

/**
 * Sums over the entries of a manifest, so that retention and metrics need no store. An entry's time is its largest timestamp, or
 * when it was written where its records have none.
 *
 * @param newestMs the latest time of all entries
 * @param oldestEnd the offset after the first entry
 * @param oldestBytes the size of the first entry
 * @param oldestMs the time of the first entry
 */
public record TierTotals(long entries, long bytes, long newestMs, long oldestEnd, long oldestBytes, long oldestMs) {
    /** Without entries. */
    public static final TierTotals NONE = new TierTotals(0, 0, -1, 0, 0, -1);
}
