package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.EpochEndOffset;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a follower's log with the leader's: the next fetch offset, and where to truncate if the logs diverge
 * (KIP-101, KIP-279, KIP-595).
 *
 * <p>Pure, and without memory: everything follows from the log.
 */
public final class FollowerState {
    private FollowerState() {}

    /** A follower's log, as far as it decides. */
    public interface OwnLog {
        /** The first offset. */
        long startOffset();

        /** The offset that the next record gets. */
        long endOffset();

        /** The epoch of the last record, -1 without records. */
        int lastEpoch();

        /** Where an epoch, or the largest below it, ends. */
        EpochEndOffset endOf(int epoch);
    }

    /** What is to be done to the log before the next fetch. */
    public sealed interface Remedy {
        /** Nothing from this offset on may stay. */
        record CutTo(long offset) implements Remedy {}

        /** Nothing at all may stay; the log goes on at this offset. */
        record RestartAt(long offset) implements Remedy {}

        /** Nothing is to be done. */
        record Nothing() implements Remedy {}
    }

    /**
     * The leader says that the logs differ.
     *
     * @param leaders the largest epoch in the leader's log at or below that of the follower's last record, and where it ends there
     */
    public static Remedy onDivergence(OwnLog log, EpochEndOffset leaders) {
        if (leaders.endOffset() < 0) {
            return new Remedy.RestartAt(log.startOffset());
        }
        EpochEndOffset own = log.endOf(leaders.epoch());
        // An epoch that is in neither log as a whole leads to an earlier one: the next answer says how far back.
        long common = own.endOffset() < 0 ? leaders.endOffset() : Math.min(own.endOffset(), leaders.endOffset());
        return cut(log, Math.min(common, log.endOffset()));
    }

    /**
     * The offset asked for is not in the leader's log.
     *
     * @param leaderStart the first offset of the leader's log
     * @param leaderEnd where it ends
     */
    public static Remedy onOutOfRange(OwnLog log, long leaderStart, long leaderEnd) {
        if (log.endOffset() < leaderStart) {
            return new Remedy.RestartAt(leaderStart);
        }
        return log.endOffset() > leaderEnd ? cut(log, leaderEnd) : new Remedy.Nothing();
    }

    /** The leader epoch of the last unclean election, if this replica's log may be from before it; otherwise 0. */
    public static int missedElection(PartitionImage partition, int nodeId) {
        return Losses.isCountedOn(partition, nodeId) ? 0 : partition.uncleanEpoch();
    }

    /**
     * Whether the leader has deleted all that it could compare the log's uncommitted tail with. The tail may then lack the marker of a
     * transaction, which would stay open here. An unclean election may also have given up what lies below the watermark.
     */
    public static boolean mayDivergeUnseen(OwnLog log, long highWatermark, long leaderStart, int missedElection) {
        boolean isConfirmed = highWatermark >= leaderStart && log.lastEpoch() >= missedElection;
        return log.endOffset() == leaderStart && log.startOffset() < leaderStart && !isConfirmed;
    }

    /**
     * Whether an empty log may start above offsets that were given out anew after an unclean election. It has no epoch that would tell its
     * leader. As leader it would delete those records.
     */
    public static boolean mayStartTooLate(OwnLog log, int missedElection) {
        return missedElection > 0 && log.startOffset() > 0 && log.startOffset() == log.endOffset();
    }

    /**
     * The offset from which a leader's batches contradict its own log. That shows when it asks for the same cut twice in a row,
     * because it has sent all that lies above the cut itself.
     *
     * @param last what the log was last aligned by, under this leader
     */
    public static OptionalLong contradictedFrom(@Nullable Remedy last, Remedy next) {
        return next.equals(last) && next instanceof Remedy.CutTo cut
                ? OptionalLong.of(cut.offset())
                : OptionalLong.empty();
    }

    /**
     * Up to where a follower's records may be committed (safety rule R12). A clean election keeps all committed records, so what its leader
     * lacks was not. After an unclean one the watermark does not tell: a follower's lags, and a crash sets it back to the last checkpoint.
     *
     * @param uncleanEpoch the last leader epoch whose leader was not known to be complete
     */
    public static long committedTo(OwnLog log, long highWatermark, int uncleanEpoch) {
        return log.lastEpoch() < uncleanEpoch ? log.endOffset() : highWatermark;
    }

    private static Remedy cut(OwnLog log, long offset) {
        if (offset < log.startOffset()) {
            return new Remedy.RestartAt(offset);
        }
        return offset < log.endOffset() ? new Remedy.CutTo(offset) : new Remedy.Nothing();
    }
}
