package io.ottla.actors.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * What the controller stores about one partition of a mirror. The fetch position is not stored: it is the log's end
 * (safety rule L2).
 *
 * @param syncedAtMs the mirror has everything that the source had at this wall time; 0 if unknown
 * @param lostRecords how many offsets were skipped or truncated so far
 * @param trouble why nothing is copied
 * @param cut what every new leader does to its log first, until the followers have done it too (safety rule L5)
 * @param closingEpoch the first leader epoch of the failover, -1 before it
 * @param end where mirroring ended (safety rule L10)
 * @param frozen who has made the partition read-only, and where it ends
 * @param firstCopy whether it has yet to catch up with its source
 */
public record MirroredPartition(
        long syncedAtMs,
        long lostRecords,
        Optional<Trouble> trouble,
        Optional<Cut> cut,
        int closingEpoch,
        Optional<End> end,
        Frozen frozen,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean firstCopy) {
    /** How far the partition's epoch is raised above the source's (safety rule L4). */
    public static final int EPOCH_LEAD = 10;

    /** A partition that has not reached its source yet. */
    public static final MirroredPartition NEW =
            new MirroredPartition(0, 0, Optional.empty(), Optional.empty(), -1, Optional.empty(), Frozen.NO, false);

    /**
     * Why a partition copies nothing.
     *
     * @param sourceEndOffset the source's last known high watermark, or -1
     * @param remedy the cut that an operator must accept; without one, the partition retries
     */
    public record Trouble(Trouble.Kind kind, String reason, long sourceEndOffset, Optional<Cut> remedy) {
        /** The states that operators see. The names are stored. */
        public enum Kind {
            ALIGNING,
            SOURCE_LOST,
            SOURCE_CHANGED,
            FAILED,
            DIVERGED,
            GAP,
            STALE
        }
    }

    /** A change of the log after which it ends at {@code offset}. */
    public record Cut(Cut.Kind kind, long offset, long lostRecords) {
        /** The cause of a cut. The names are stored. */
        public enum Kind {
            /** The source has truncated its log. */
            TRUNCATE,
            /** The source's log starts after the mirror's end. */
            SKIP,
            /** A former source drops what its mirror never received. */
            REVERSE,
            /** A compacted partition is emptied and copied again. The offset only tells where it diverged. */
            REBUILD
        }
    }

    /**
     * The end of the records that both clusters have.
     *
     * @param stableOffset the start of the first transaction that was aborted after {@code offset}, else {@code offset}
     * @param lastEpoch the epoch of the last record before {@code offset}, or -1
     * @param leaderEpoch the epoch of the leader that reported it
     * @param aborted the transactions that the failover aborted, as {@code producerId:epoch}
     */
    public record End(long offset, long stableOffset, int lastEpoch, int leaderEpoch, List<String> aborted) {}

    /**
     * A freeze. It lasts until all its owners have taken it back.
     *
     * @param owners the ids of the clusters that promote their mirrors; the same in all partitions of a topic
     */
    public record Frozen(List<String> owners, Optional<End> end) {
        /** Not frozen. */
        public static final Frozen NO = new Frozen(List.of(), Optional.empty());
    }

    /** This partition with another freeze. */
    public MirroredPartition withFrozen(List<String> owners, Optional<End> reached) {
        return new MirroredPartition(
                syncedAtMs, lostRecords, trouble, cut, closingEpoch, end, new Frozen(owners, reached), firstCopy);
    }

    /** This partition, complete as of another time. */
    public MirroredPartition withSyncedAt(long wallMs) {
        return new MirroredPartition(wallMs, lostRecords, trouble, cut, closingEpoch, end, frozen, firstCopy);
    }

    /** This partition with another trouble, or none. */
    public MirroredPartition withTrouble(Optional<Trouble> changed) {
        return new MirroredPartition(syncedAtMs, lostRecords, changed, cut, closingEpoch, end, frozen, firstCopy);
    }

    /** This partition with a pending cut. The loss is counted before the log changes (safety rule L3). */
    public MirroredPartition withCut(Cut due) {
        long synced = due.kind() == Cut.Kind.REBUILD || due.kind() == Cut.Kind.SKIP ? 0 : syncedAtMs;
        return new MirroredPartition(
                synced,
                lostRecords + due.lostRecords(),
                Optional.empty(),
                Optional.of(due),
                closingEpoch,
                end,
                frozen,
                firstCopy);
    }

    /** This partition after its cut. */
    public MirroredPartition withoutCut() {
        return new MirroredPartition(
                syncedAtMs, lostRecords, Optional.empty(), Optional.empty(), closingEpoch, end, frozen, firstCopy);
    }

    /** This partition in a failover that begins with this epoch. */
    public MirroredPartition closingIn(int epoch) {
        Optional<Trouble> diverged = trouble.filter(found -> found.kind() == Trouble.Kind.DIVERGED);
        return new MirroredPartition(
                syncedAtMs, lostRecords, diverged, cut, epoch, Optional.empty(), frozen, firstCopy);
    }

    /** This partition with its final offset. */
    public MirroredPartition withEnd(End reached) {
        return new MirroredPartition(
                syncedAtMs,
                lostRecords,
                Optional.empty(),
                Optional.empty(),
                closingEpoch,
                Optional.of(reached),
                frozen,
                firstCopy);
    }

    /** This partition before or after its first catch-up. */
    public MirroredPartition withFirstCopy(boolean lasts) {
        return new MirroredPartition(syncedAtMs, lostRecords, trouble, cut, closingEpoch, end, frozen, lasts);
    }
}
