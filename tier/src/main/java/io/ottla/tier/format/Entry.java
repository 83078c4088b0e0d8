package io.ottla.tier.format;

import java.util.ArrayList;
import java.util.List;

/**
 * One upload: a segment of the leader, or the rest of one. Entries neither overlap nor leave holes (safety rule T2).
 *
 * @param newestMs from when its retention counts
 * @param stem what its keys begin with; after a restore that is in another cluster's folder
 * @param pieces how many objects hold its batches
 * @param checksum of its summary
 */
public record Entry(
        long firstOffset,
        long nextOffset,
        long bytes,
        long maxTimestampMs,
        long newestMs,
        String stem,
        int pieces,
        int checksum)
        implements Span {
    /** From when retention counts: the largest timestamp, or the arrival of a late record. Without timestamps it is the write. */
    public static long retainedFromMs(long maxTimestampMs, long lastLateMs, long writtenMs) {
        return maxTimestampMs >= 0 ? Math.max(maxTimestampMs, lastLateMs) : writtenMs;
    }

    /** The same with another time for retention. */
    public Entry withNewestMs(long timeMs) {
        return new Entry(firstOffset, nextOffset, bytes, maxTimestampMs, timeMs, stem, pieces, checksum);
    }

    /** All its objects. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        keys.add(Keys.summary(stem));
        for (int number = 0; number < pieces; number++) {
            keys.add(Keys.piece(stem, number));
        }
        return keys;
    }
}
