package io.ottla.actors.partition.state;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.CopiedGaps;
import io.ottla.storage.config.LogConfig;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Decides which records a replica drops, and which of those it sets aside instead of deleting (safety rules R11 and R12). Pure and
 * stateless.
 */
public final class Losses {
    private Losses() {}

    /** What becomes of a damaged log when a leader epoch begins. */
    public enum OfDamage {
        /** The log may hold the last copy of a record, so it stays as it is. */
        NOTHING,
        /** There is no other replica. If the oldest segments are gone, the log starts at the next one. */
        LOST_START,
        /** An intact replica leads. The log is truncated before the damage, and the rest is copied again. */
        FROM_THE_DAMAGE_ON
    }

    /**
     * Whether the controller has seen an intact leader, and orders this replica to copy its log again. The metadata also lists a replica
     * that was lost or offline as emptied, whatever its leader holds. That is no order: such a replica must rejoin the ISR before it can
     * get one.
     *
     * @param wasCounted whether the previous metadata arrived while the log was open, and did not list the replica as emptied
     */
    public static boolean ordersCopy(PartitionImage partition, int nodeId, boolean wasCounted) {
        return wasCounted && partition.isToBeCopied(nodeId);
    }

    /** How much of a damaged log is dropped. {@code isCopied} means that its holes cannot be filled, and that a new copy is ordered. */
    public static OfDamage ofDamage(PartitionImage partition, boolean isCopied) {
        if (partition.replicas().size() == 1) {
            return OfDamage.LOST_START;
        }
        return isCopied ? OfDamage.FROM_THE_DAMAGE_ON : OfDamage.NOTHING;
    }

    /** Whether a recovery may drop what it cannot read: another replica leads, and this one is in neither the ISR nor the ELR. */
    public static boolean mayCutUnreadable(PartitionImage partition, int nodeId) {
        return partition.hasLeader() && !isCountedOn(partition, nodeId);
    }

    /** Whether a clean election may choose this replica. */
    static boolean isCountedOn(PartitionImage partition, int nodeId) {
        return partition.isr().contains(nodeId) || partition.elr().contains(nodeId);
    }

    /**
     * Whether a log that has just been opened may have missed tombstones and markers that are gone by now. Compaction keeps them while a
     * replica is out of sync. That does not protect a volume that is restored from a snapshot, because its replica had been in sync.
     *
     * @param idleMs how old its newest records are
     */
    public static boolean mayHaveMissedDeletions(PartitionImage partition, int nodeId, LogConfig config, long idleMs) {
        boolean trusted = isCountedOn(partition, nodeId) && !partition.crashed().contains(nodeId);
        return config.isCompacted() && !trusted && idleMs > config.deleteRetentionMs();
    }

    /** Whether this copy may lack keys: an unclean election may have dropped the newer records that superseded those in the copied gaps. */
    public static boolean mayLackKeys(PartitionImage partition, int nodeId, CopiedGaps open) {
        return partition.hasLeader()
                && partition.uncleanEpoch() > open.uncleanEpoch()
                && !isCountedOn(partition, nodeId);
    }

    /** Whether compaction has removed a record from these batches, which continue a log that ends at this offset. */
    public static boolean isCompacted(MemoryRecords batches, long endOffset) {
        return firstGap(batches, endOffset).isPresent();
    }

    /** The offset up to which these batches continue the log without a gap; empty if they have none. */
    public static OptionalLong firstGap(MemoryRecords batches, long endOffset) {
        long expected = endOffset;
        for (RecordBatch batch : batches.batches()) {
            Integer count = batch.countOrNull();
            if (batch.baseOffset() > expected || count == null || count < batch.nextOffset() - batch.baseOffset()) {
                return OptionalLong.of(expected);
            }
            expected = batch.nextOffset();
        }
        return OptionalLong.empty();
    }

    /**
     * The offset from which a rebuild sets records aside, or {@link Adoption#NOTHING_LOST}. A follower's uncommitted records are just
     * deleted.
     *
     * @param lostFrom the first offset of the log that the store lacks
     * @param committedTo up to where the log may have committed records
     */
    public static long keptByRebuild(long lostFrom, long committedTo, boolean leads) {
        return leads || lostFrom < committedTo ? lostFrom : Adoption.NOTHING_LOST;
    }
}
