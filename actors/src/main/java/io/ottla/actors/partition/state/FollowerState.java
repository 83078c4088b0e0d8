package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a follower's log with the leader's: the next fetch offset, and where to truncate if the logs diverge
 * (KIP-101, KIP-279, KIP-595).
 *
 * <p>Pure and stateless: every result follows from the arguments.
 */
public final class FollowerState {
    private FollowerState() {}

    /** What these decisions need to know of the follower's log. */
    public interface OwnLog {
        /** The first offset. */
        long startOffset();

        /** The offset that the next record gets. */
        long endOffset();

        /** The epoch of the last record, -1 without records. */
        int lastEpoch();

        /** The end offset of this leader epoch, or of the largest epoch below it. */
        EpochEndOffset endOf(int epoch);
    }

    /** What is to be done to the log before the next fetch. */
    public sealed interface Remedy {
        /** Truncate the log to this offset. */
        record CutTo(long offset) implements Remedy {}

        /** Delete all records, and continue the log at this offset. */
        record RestartAt(long offset) implements Remedy {}

        /** Nothing is to be done. */
        record Nothing() implements Remedy {}
    }

    /**
     * The remedy for a fetch response with a diverging epoch.
     *
     * @param leaders the largest epoch in the leader's log at or below that of the follower's last record, and where it ends there
     */
    public static Remedy onDivergence(OwnLog log, EpochEndOffset leaders) {
        if (leaders.endOffset() < 0) {
            return new Remedy.RestartAt(log.startOffset());
        }
        EpochEndOffset own = log.endOf(leaders.epoch());
        // If the logs do not share this epoch, they diverge earlier. The next fetch response then names an earlier
        // epoch.
        long common = own.endOffset() < 0 ? leaders.endOffset() : Math.min(own.endOffset(), leaders.endOffset());
        return cut(log, Math.min(common, log.endOffset()));
    }

    /**
     * The remedy for OFFSET_OUT_OF_RANGE: the fetch offset is not in the leader's log.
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
     * Whether the leader has deleted every record with which it could compare the follower's uncommitted tail. A divergent tail would then
     * go unnoticed. It may lack a transaction's marker, so that the transaction stays open on this replica. After an unclean election, the
     * records below the high watermark may differ too.
     */
    public static boolean mayDivergeUnseen(OwnLog log, long highWatermark, long leaderStart, int missedElection) {
        boolean isConfirmed = highWatermark >= leaderStart && log.lastEpoch() >= missedElection;
        return log.endOffset() == leaderStart && log.startOffset() < leaderStart && !isConfirmed;
    }

    /**
     * Whether an empty log may start above offsets that were assigned again after an unclean election. An empty log has no leader epoch
     * from which the leader could detect that. If this replica became leader, its log start would delete those records.
     */
    public static boolean mayStartTooLate(OwnLog log, int missedElection) {
        return missedElection > 0 && log.startOffset() > 0 && log.startOffset() == log.endOffset();
    }

    /**
     * The offset from which the leader's batches contradict the leader's own log; empty if they do not. The sign is that the leader asks
     * for the same truncation twice in a row, although it has itself sent all records above that offset.
     *
     * @param last the previous remedy under this leader, or null
     */
    public static OptionalLong contradictedFrom(@Nullable Remedy last, Remedy next) {
        return next.equals(last) && next instanceof Remedy.CutTo cut
                ? OptionalLong.of(cut.offset())
                : OptionalLong.empty();
    }

    /**
     * The offset below which a follower's records may be committed (safety rule R12). A clean election keeps all committed records, so
     * records that its leader lacks were not committed. After an unclean election any record may have been: a follower's high watermark
     * lags, and a crash sets it back to the last checkpoint.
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
