package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import java.io.IOException;
import java.util.List;

/** Decides how many of a log's oldest segments have expired. */
final class Retention {
    private Retention() {}

    /**
     * A segment as retention sees it.
     *
     * @param age called only if the age decides, because it may read the disk
     */
    record Candidate(long bytes, long nextOffset, Age age) {}

    /** A segment's largest timestamp or, if that is later, the arrival of its last late record. Without timestamps, its last write. */
    interface Age {
        long newestMs() throws IOException;
    }

    /**
     * How many segments, from the oldest on, are beyond retention; none that holds an offset at or above the high watermark.
     *
     * @param keptFrom no record from this offset on expires by its age
     */
    static int expired(
            List<Candidate> segments,
            LogConfig config,
            long logStartOffset,
            long highWatermark,
            long keptFrom,
            long nowMs)
            throws IOException {
        long surplusBytes = segments.stream().mapToLong(Candidate::bytes).sum() - config.retentionBytes();
        // The leader of a tiered log applies the limits to the store and the disk together, and moves the log start.
        boolean limited = config.isDeleted() && !config.tier().enabled();
        int count = 0;
        for (Candidate segment : segments) {
            boolean beforeStart = segment.nextOffset() <= logStartOffset;
            boolean tooMuch = limited && config.retentionBytes() >= 0 && surplusBytes - segment.bytes() >= 0;
            boolean ages = limited && segment.nextOffset() <= keptFrom;
            if (segment.nextOffset() > highWatermark
                    || segment.bytes() == 0
                    || !(beforeStart || tooMuch || (ages && isTooOld(segment, config, nowMs)))) {
                break;
            }
            surplusBytes -= segment.bytes();
            count++;
        }
        return count;
    }

    private static boolean isTooOld(Candidate segment, LogConfig config, long nowMs) throws IOException {
        return config.retentionMs() >= 0 && nowMs - segment.age().newestMs() > config.retentionMs();
    }
}
