package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.metadata.MirroredPartition.Cut;
import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.Optional;

/** Decides what a mismatch between the source's log and the mirror's means (safety rules L3, L5 and L12). */
final class Alignment {
    private Alignment() {}

    static Trouble diverging(FollowerState.OwnLog log, EpochEndOffset theirs, long sourceEnd) {
        if (theirs.epoch() >= 0 && theirs.endOffset() >= 0) {
            FollowerState.Remedy remedy = FollowerState.onDivergence(log, theirs);
            if (remedy instanceof FollowerState.Remedy.CutTo cut) {
                return diverged(log, cut.offset(), sourceEnd);
            } else if (remedy instanceof FollowerState.Remedy.RestartAt restart) {
                return diverged(log, restart.offset(), sourceEnd);
            }
        }
        return unexplained(log, sourceEnd);
    }

    /** With {@code firstContact}, the mirror has never copied anything, so the records below the source's start do not count as lost. */
    static Trouble outOfRange(FollowerState.OwnLog log, SourceAnswer.OutOfRange range, boolean firstContact) {
        long start = range.logStartOffset();
        long end = range.highWatermark();
        if (start < 0 || end < start) {
            return unexplained(log, -1);
        }
        if (log.endOffset() < start) {
            return new Trouble(
                    Trouble.Kind.GAP,
                    "The source deleted offsets " + log.endOffset() + " to " + (start - 1) + " before they were copied."
                            + " Accept the loss to drop " + older(log, range) + " and continue, or fail over.",
                    end,
                    Optional.of(new Cut(Cut.Kind.SKIP, start, firstContact ? 0 : start - log.endOffset())));
        }
        return log.endOffset() > end ? diverged(log, end, end) : unexplained(log, end);
    }

    private static String older(FollowerState.OwnLog log, SourceAnswer.OutOfRange range) {
        return range.ownRetention() && log.startOffset() < log.endOffset()
                ? "the " + (log.endOffset() - log.startOffset()) + " older offsets, which only the mirror has,"
                : "the older records";
    }

    /** Turns a truncation into a full copy. In a compacted log, the truncated records may have replaced older values of their keys. */
    static Trouble ofCompactedLog(Trouble found) {
        return found.remedy()
                .filter(cut -> cut.kind() == Cut.Kind.TRUNCATE)
                .map(cut -> new Trouble(
                        found.kind(),
                        found.reason() + " The topic is compacted, so accepting copies the whole partition again.",
                        found.sourceEndOffset(),
                        Optional.of(new Cut(Cut.Kind.REBUILD, cut.offset(), cut.lostRecords()))))
                .orElse(found);
    }

    static Trouble stale(long sourceEnd) {
        return new Trouble(
                Trouble.Kind.STALE,
                "The mirror was behind for longer than delete.retention.ms and may have missed tombstones."
                        + " Accept the loss to copy the partition again. If a copy takes that long,"
                        + " first raise delete.retention.ms at the source.",
                sourceEnd,
                Optional.of(new Cut(Cut.Kind.REBUILD, 0, 0)));
    }

    private static Trouble diverged(FollowerState.OwnLog log, long offset, long sourceEnd) {
        return new Trouble(
                Trouble.Kind.DIVERGED,
                "The source no longer has the records at offsets " + offset + " to " + (log.endOffset() - 1)
                        + ". Accept the loss to truncate the mirror, or fail over to keep them.",
                sourceEnd,
                Optional.of(new Cut(Cut.Kind.TRUNCATE, offset, log.endOffset() - offset)));
    }

    private static Trouble unexplained(FollowerState.OwnLog log, long sourceEnd) {
        return new Trouble(
                Trouble.Kind.FAILED,
                "The source refuses offset " + log.endOffset() + " of epoch " + log.lastEpoch()
                        + " and names no usable offset. Check whether its topic was recreated or restored.",
                sourceEnd,
                Optional.empty());
    }
}
