package io.ottla.tier.state;

import io.ottla.storage.LocalSegment;
import io.ottla.storage.config.TierConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides about the segments of one tiered replica at one moment: which are copied, trimmed and rolled.
 *
 * @param segments the active one last
 * @param trimLimit the store's end if the log continues the store, else 0
 */
public record LocalLog(List<LocalSegment> segments, TierConfig config, long trimLimit, long lastStableOffset) {
    /** No segment is to be rolled. */
    public static final long NO_ROLL = -1;

    private static final long ROUND_BYTES = 128 << 20;

    /** A round counts only from its commit, so a full disk and a flush need short rounds. */
    private static final long ROUND_BYTES_IN_A_HURRY = 8 << 20;

    /** The sealed segments. */
    public List<LocalSegment> sealed() {
        return segments.subList(0, segments.size() - 1);
    }

    /** The segment that is appended to. */
    public LocalSegment active() {
        return segments.get(segments.size() - 1);
    }

    /** The sealed segments with offsets from this one on, whose copy lag is over. {@code hurries} ends every lag. */
    public List<LocalSegment> awaitingCopy(long from, boolean hurries, long nowMs) {
        List<LocalSegment> due = new ArrayList<>();
        long behind = bytes();
        for (LocalSegment segment : sealed()) {
            behind -= segment.bytes();
            if (segment.nextOffset() > from && config.copies()) {
                boolean lagIsOver = hurries
                        || config.copyLagMs() == 0
                        || (config.copyLagMs() > 0 && ageMs(segment, nowMs) >= config.copyLagMs())
                        || (config.copyLagBytes() >= 0 && behind >= config.copyLagBytes());
                if (!lagIsOver) {
                    break;
                }
                due.add(segment);
            }
        }
        return due;
    }

    /** The age of the oldest segment with records from this offset on: at least 1, or 0 if there is none. */
    public long unstoredMs(long from, long nowMs) {
        return segments.stream()
                .filter(segment -> segment.bytes() > 0 && segment.nextOffset() > from)
                .findFirst()
                .map(segment -> Math.max(1, nowMs - segment.begunMs()))
                .orElse(0L);
    }

    /** Whether a segment may be copied: all its records are committed, and all its transactions decided (safety rule T2). */
    public boolean isStable(LocalSegment segment) {
        return segment.nextOffset() <= lastStableOffset;
    }

    /** The segments of the next round: the first stable ones of those that await their copy, until they reach a round's bytes. */
    public List<LocalSegment> nextRound(List<LocalSegment> awaiting, int maxSegments, boolean hurries) {
        List<LocalSegment> taken = new ArrayList<>();
        long bytesLeft = hurries ? ROUND_BYTES_IN_A_HURRY : ROUND_BYTES;
        for (LocalSegment segment : awaiting) {
            if (!isStable(segment) || taken.size() == maxSegments || bytesLeft <= 0) {
                break;
            }
            taken.add(segment);
            bytesLeft -= segment.bytes();
        }
        return taken;
    }

    /** The sealed segments that the store holds (safety rule T5). */
    public List<LocalSegment> trimmable() {
        return sealed().stream().takeWhile(one -> one.nextOffset() <= trimLimit).toList();
    }

    /** The offset below which local retention gives segments up; 0 for none. */
    public long trimBelow(long nowMs) {
        long surplus = bytes() - config.localRetentionBytes();
        long below = 0;
        for (LocalSegment segment : trimmable()) {
            boolean tooOld = config.localRetentionMs() >= 0 && ageMs(segment, nowMs) > config.localRetentionMs();
            if (!tooOld && (config.localRetentionBytes() < 0 || surplus < segment.bytes())) {
                break;
            }
            surplus -= segment.bytes();
            below = segment.nextOffset();
        }
        // Without copying, the disk keeps what retention keeps.
        return config.copies() ? below : 0;
    }

    /**
     * The base offset of the active segment if that is to be rolled, else {@link #NO_ROLL}.
     *
     * @param checkMs how often a segment that is still written may be rolled for breaching local retention
     */
    public long rollAt(long checkMs, long nowMs) {
        LocalSegment active = active();
        long existsMs = nowMs - active.begunMs();
        long retentionMs = config.localRetentionMs();
        boolean idle = retentionMs >= 0 && nowMs - active.writtenMs() > retentionMs;
        boolean breached =
                (retentionMs >= 0 && ageMs(active, nowMs) > retentionMs) || config.localRetentionBytes() == 0;
        boolean nothingWaits = trimmable().size() == segments.size() - 1;
        boolean due = existsMs >= config.rollMs() || (nothingWaits && (idle || (breached && existsMs >= checkMs)));
        return due && config.copies() && active.bytes() > 0 ? active.baseOffset() : NO_ROLL;
    }

    private long bytes() {
        return segments.stream().mapToLong(LocalSegment::bytes).sum();
    }

    /** The greater of the ages by timestamp and by file time, so that future timestamps cannot pin a segment. */
    private static long ageMs(LocalSegment segment, long nowMs) {
        return nowMs - Math.min(segment.newestMs(), segment.writtenMs());
    }
}
