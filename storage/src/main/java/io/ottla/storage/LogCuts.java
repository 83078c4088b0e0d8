package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Segment;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The truncations of a replica's log that may remove acknowledged records. Such records are set aside in a stray log, with a warning (safety
 * rule R12). Used by the log's single writer.
 */
public final class LogCuts {
    private static final Logger LOG = LoggerFactory.getLogger(LogCuts.class);

    private final LogState log;

    public LogCuts(LogState log) {
        this.log = log;
    }

    /** Truncates the log to this offset. The removed records are set aside if any of them lies below {@code committedTo}. */
    public void truncateTo(long offset, long committedTo, long nowMs) {
        try {
            new LogTruncation(log, keepCommitted(offset, Math.max(offset, log.startOffset), committedTo, nowMs))
                    .truncateTo(offset);
        } catch (IOException failure) {
            throw log.failed("truncating to offset " + offset, failure);
        }
    }

    /**
     * Empties the log and restarts it at this offset. The records are set aside if the offset is below {@code committedTo}. Otherwise the
     * source's retention has only overtaken this log, and they are deleted.
     */
    public void restartAt(long offset, long committedTo, long nowMs) {
        try {
            new LogTruncation(log, keepCommitted(offset, log.startOffset, committedTo, nowMs)).restartAt(offset);
        } catch (IOException failure) {
            throw log.failed("truncating fully, to start at offset " + offset, failure);
        }
    }

    private @Nullable KeptRecords keepCommitted(long offset, long from, long committedTo, long nowMs)
            throws IOException {
        return Math.max(offset, from) < committedTo
                ? KeptRecords.ofCutTail(
                        log.context,
                        log.partition,
                        log.directory,
                        "its leader or source lacks records that may be committed, so the log loses the "
                                + (log.endOffset - from) + " offsets from " + from + " to " + (log.endOffset - 1),
                        nowMs)
                : null;
    }

    /**
     * Truncates a damaged log before its first hole, so that it can fetch the rest again (safety rule R11). A compacted log is emptied,
     * because the leader may have removed a tombstone whose key is still here. Does nothing to a log without holes.
     */
    public void cutDamage(long nowMs) {
        copiedFrom(log.view(), log.config).ifPresent(offset -> {
            try {
                LogTruncation truncation = new LogTruncation(
                        log,
                        keep(
                                "the damaged log is copied again, and gives up its records from offset " + offset
                                        + " on",
                                nowMs));
                if (offset == log.startOffset) {
                    truncation.restartAt(offset);
                } else {
                    truncation.truncateTo(offset);
                }
            } catch (IOException failure) {
                throw log.failed("cutting the damaged log at offset " + offset, failure);
            }
        });
    }

    /** Call before a follower appends batches with these gaps. Waits for an fsync if they raise {@link CopiedGaps#replacedBelow}. */
    public void noteGaps(CopiedGaps gaps) {
        if (gaps.replacedBelow() > Math.max(log.endOffset, log.notes.gaps().replacedBelow())) {
            log.setGaps(log.view().openGaps().map(open -> open.and(gaps)).orElse(gaps));
            log.publish();
        }
    }

    /** Stops waiting for the records that superseded the copied gaps. Called when this replica becomes the leader. */
    public void closeGaps() {
        log.view().openGaps().ifPresent(open -> {
            log.setGaps(new CopiedGaps(open.firstOffset(), log.endOffset, open.uncleanEpoch()));
            log.publish();
        });
    }

    /** Whether a truncation to this offset may lose keys, because a compaction here or at a leader has kept only their later records. */
    public boolean mayLoseKeys(long offset) {
        // The cleaner's checkpoint alone is not enough: it is written only when a compaction ends.
        long compactedTo =
                Math.max(log.view().replacedBelow(), log.context.checkpoints().cleanedTo(log.partition));
        return log.config.isCompacted() && offset > log.startOffset && offset < compactedTo;
    }

    /**
     * Sets the whole log aside, so that it is copied again.
     *
     * @param isLastCopy whether the log may have committed records that its leader lacks; the node then warns
     */
    public void setAside(String why, boolean isLastCopy, long nowMs) {
        try {
            KeptRecords kept = isLastCopy
                    ? KeptRecords.ofCutTail(log.context, log.partition, log.directory, why, nowMs)
                    : keep(why, nowMs);
            new LogTruncation(log, kept).restartAt(log.startOffset);
        } catch (IOException failure) {
            throw log.failed("setting the log aside", failure);
        }
    }

    /**
     * The time of the log's last write, or the timestamp of its newest record if that is earlier. A file's modification time is too recent
     * after a restore that did not preserve it, and in a replica that has not caught up.
     */
    public long newestMs() {
        int last = log.segments.size() - 1;
        Segment filled = log.segments.get(last > 0 && log.segments.active().size() == 0 ? last - 1 : last);
        try {
            return Math.min(log.segments.active().writtenMs(), filled.newestMs());
        } catch (IOException failure) {
            throw log.failed("reading the newest timestamp", failure);
        }
    }

    /** The offset at which {@link #cutDamage} truncates; empty for a log without holes. */
    public static Optional<Long> copiedFrom(LogView view, LogConfig config) {
        // A damaged file is moved aside as a whole, so that none of it has to be read.
        return view.holes().stream()
                .findFirst()
                .map(hole -> hole instanceof Hole.DamagedBytes bytes ? bytes.segment() : hole.from())
                .map(first ->
                        config.isCompacted() ? view.localStartOffset() : Math.max(first, view.localStartOffset()));
    }

    /** Moves the log start offset up to the first segment if the older segments are lost. For a log without another replica. */
    public void giveUpLostStart() {
        long first = log.segments.firstOffset();
        if (log.startOffset < first) {
            LOG.warn(
                    "{}: the segments with the offsets {} to {} are gone, and there is no other replica; the log starts at {}",
                    log.directory,
                    log.startOffset,
                    first - 1,
                    first);
            log.startAtFirstSegment();
        }
    }

    private KeptRecords keep(String why, long nowMs) throws IOException {
        return new KeptRecords(log.context, log.partition, log.directory, why, nowMs);
    }
}
