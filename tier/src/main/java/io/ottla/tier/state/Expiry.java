package io.ottla.tier.state;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.config.LogConfig;
import java.util.List;

/** Applies {@code retention.ms} and {@code retention.bytes} to the store and the disk together, from the oldest record on. */
public final class Expiry {
    private final LogConfig config;
    private final long keptFrom;
    private final long nowMs;
    private long surplusBytes;

    /** Begins at the oldest of so many bytes. No record from {@code keptFrom} on expires by its age. */
    public Expiry(LogConfig config, long totalBytes, long keptFrom, long nowMs) {
        this.config = config;
        this.keptFrom = keptFrom;
        this.nowMs = nowMs;
        this.surplusBytes = totalBytes - config.retentionBytes();
    }

    /** Whether the next entry or segment expires. After the first that does not, nothing more may be asked. */
    public boolean takes(long bytes, long newestMs, long nextOffset) {
        boolean tooOld = nextOffset <= keptFrom && config.retentionMs() >= 0 && nowMs - newestMs > config.retentionMs();
        boolean tooMuch = config.retentionBytes() >= 0 && surplusBytes >= bytes;
        surplusBytes -= bytes;
        return config.isDeleted() && (tooOld || tooMuch);
    }

    /** The local bytes that the store lacks. A segment that it has in part counts as nothing, so that no byte counts twice. */
    public static long localBytes(TierPointer tier, List<LocalSegment> segments) {
        return segments.stream().mapToLong(segment -> counted(tier, segment)).sum();
    }

    private static long counted(TierPointer tier, LocalSegment segment) {
        boolean inStore = tier.hasRecords() && segment.baseOffset() < tier.end();
        return inStore || segment.nextOffset() <= tier.start() ? 0 : segment.bytes();
    }

    /** The log start as far as the pointer tells, so without the store. The round that follows a move of it finds the rest. */
    public static long start(
            TierPointer tier,
            List<LocalSegment> segments,
            LogConfig config,
            long highWatermark,
            long keptFrom,
            long nowMs) {
        TierTotals totals = tier.totals();
        // Until the next round, the sums include entries below the start.
        boolean exact = tier.hasRecords() && tier.start() < totals.oldestEnd();
        long storedBytes = exact ? totals.bytes() : 0;
        Expiry expiry = new Expiry(config, storedBytes + localBytes(tier, segments), keptFrom, nowMs);
        long start = tier.start();
        if (exact) {
            if (!expiry.takes(totals.oldestBytes(), totals.oldestMs(), totals.oldestEnd())) {
                return start;
            }
            start = totals.oldestEnd();
            storedBytes -= totals.oldestBytes();
        }
        if (start < tier.end() && !expiry.takes(storedBytes, totals.newestMs(), tier.end())) {
            return start;
        }
        start = tier.next();
        for (LocalSegment segment : segments) {
            if (segment.nextOffset() > start) {
                boolean partly = tier.hasRecords() && segment.baseOffset() < tier.end();
                if (segment.nextOffset() > highWatermark
                        || segment.bytes() == 0
                        || !expiry.takes(
                                partly ? segment.bytes() : counted(tier, segment),
                                segment.newestMs(),
                                segment.nextOffset())) {
                    break;
                }
                start = segment.nextOffset();
            }
        }
        return start;
    }
}
