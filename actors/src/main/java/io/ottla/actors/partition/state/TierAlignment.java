package io.ottla.actors.partition.state;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.FollowerState.Remedy;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.TieredView;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStateSummary;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides what a replica must do so that its log continues tiered storage without a gap or a conflict (safety rules T7 to T9). Pure and
 * stateless.
 */
public final class TierAlignment {
    private TierAlignment() {}

    /** What must happen before the replica takes its role. */
    public enum Need {
        NOTHING,
        /** The replica waits, because a mirror's truncation has not been applied to the store yet. */
        WAIT,
        /** The log is emptied, and restarts at the tier pointer's start. */
        RESTART,
        /** The log is replaced by an empty one at the store's end. */
        REBUILD,
        /** The log's records must be compared with those of an {@link Adoption adopted} store. */
        COMPARE,
        /** Transactions with records in the store may lack their markers in the log, or have markers with the opposite outcome. */
        MARKERS,
        /** A rebuild would save a follower from copying what the store has. */
        SHORTCUT
    }

    /**
     * What a new leader needs.
     *
     * @param producers the producers that the log knows; none for a mirror, which gets its markers from its source
     */
    public static Need ofLeader(LogView log, TierPointer tier, List<ProducerStateSummary> producers) {
        Optional<TieredView> tiered = log.tiered();
        if (tiered.isEmpty()) {
            return Need.NOTHING;
        }
        Need afterCut = afterCut(log, tier);
        if (afterCut != Need.NOTHING) {
            return afterCut;
        }
        if (!tier.hasRecords()) {
            return log.logEndOffset() < tier.start() ? Need.RESTART : Need.NOTHING;
        }
        if (!tiered.get().agrees()) {
            return Need.REBUILD;
        }
        return hasOpenBelow(producers, tier.end()) ? Need.MARKERS : Need.NOTHING;
    }

    /** What a follower needs before it fetches. The leader's answers show every other mismatch. */
    public static Need ofFollower(LogView log, TierPointer tier, boolean skipsToTail) {
        if (log.tiered().isEmpty()) {
            return Need.NOTHING;
        }
        Need afterCut = afterCut(log, tier);
        long end = log.logEndOffset();
        if (afterCut != Need.NOTHING || !tier.hasRecords() || end > tier.end()) {
            return afterCut;
        }
        if (end <= tier.start()) {
            return skipsToTail ? Need.SHORTCUT : Need.NOTHING;
        }
        // An empty log without epochs knows nothing of the producers before it.
        boolean blank = end == log.localStartOffset() && log.epochOf(end - 1).isEmpty() && tier.lastEpoch() >= 0;
        return blank ? Need.REBUILD : Need.NOTHING;
    }

    /**
     * Whether a replica may have only the tail of its leader's log, because tiering was switched off after it had trimmed or skipped the
     * rest. It must not count as in sync before it knows the leader's log start.
     */
    public static boolean mayLackStart(LogView log, TierPointer tier, PartitionImage partition, int nodeId) {
        return tier.history() > 0 && partition.emptied().contains(nodeId) && lacksStart(log, tier, 0);
    }

    /** Whether a log has records and ends before the store does. Such a log is never trimmed, so on a full disk only a rebuild frees space. */
    public static boolean isOvertaken(LogView log, TierPointer tier) {
        return log.tiered().isPresent()
                && tier.hasRecords()
                && log.sizeInBytes() > 0
                && log.logEndOffset() < tier.end();
    }

    /** Whether records from the leader's log start on are neither in this log nor in the store. */
    public static boolean lacksStart(LogView log, TierPointer tier, long leaderStart) {
        return log.localStartOffset() > Math.max(leaderStart, tier.next());
    }

    /** What a replica needs after a mirror's truncation of the store. It may have trimmed records that the store has now dropped too. */
    private static Need afterCut(LogView log, TierPointer tier) {
        if (tier.cut().isPresent()) {
            return Need.WAIT;
        }
        long localStart = log.localStartOffset();
        if (localStart <= tier.next() || localStart > tier.highestEnd()) {
            return Need.NOTHING;
        }
        return tier.hasRecords() ? Need.REBUILD : Need.RESTART;
    }

    /** Whether a follower must rebuild instead of applying the remedy, which would lose the producer state that the store has. */
    public static boolean replaces(Remedy remedy, LogView log, TierPointer tier) {
        long offset = -1;
        if (remedy instanceof Remedy.RestartAt restart) {
            offset = restart.offset();
        } else if (remedy instanceof Remedy.CutTo cut && cut.offset() < log.localStartOffset()) {
            offset = cut.offset();
        }
        return log.tiered().isPresent() && offset > tier.start() && offset <= tier.end();
    }

    /** The first offset of the log whose record the store lacks: the store has another leader epoch there, or has ended. */
    public static long firstUnstored(LogView log, TierPointer tier, Handover handover) {
        long from = Math.max(tier.start(), log.localStartOffset());
        List<EpochStart> own = log.tiered().orElseThrow().epochs(from, log.logEndOffset());
        return LongStream.concat(
                        LongStream.of(from),
                        Stream.concat(own.stream(), handover.epochs().stream()).mapToLong(EpochStart::offset))
                .filter(offset -> offset >= from
                        && offset < tier.end()
                        && epochAt(own, offset) != epochAt(handover.epochs(), offset))
                .min()
                .orElse(Math.max(from, tier.end()));
    }

    private static int epochAt(List<EpochStart> epochs, long offset) {
        return epochs.stream()
                .filter(one -> one.offset() <= offset)
                .mapToInt(EpochStart::epoch)
                .max()
                .orElse(-1);
    }

    /**
     * Whether a transaction that is open at the store's end has ended differently in this log (safety rule T8). Only a leader from an unclean
     * election can have such a marker.
     *
     * @param aborted the log's aborted transactions that reach the store's end
     */
    public static boolean contradicts(
            List<AbortedTransaction> aborted, List<ProducerStateSummary> producers, Handover atEnd) {
        Set<Long> inStore = crossing(atEnd.aborted(), atEnd.offset());
        producers.stream()
                .filter(one -> isOpenBelow(one, atEnd.offset()))
                .forEach(open -> inStore.remove(open.producerId()));
        return !inStore.equals(crossing(aborted, atEnd.offset()));
    }

    private static Set<Long> crossing(List<AbortedTransaction> aborted, long offset) {
        return aborted.stream()
                .filter(one -> one.firstOffset() < offset && one.lastOffset() >= offset)
                .map(AbortedTransaction::producerId)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The markers that end the log's open transactions as they ended in the store (safety rule T8). */
    public static List<TransactionEnd> markers(List<ProducerStateSummary> producers, Handover atEnd) {
        return producers.stream()
                .filter(one -> isOpenBelow(one, atEnd.offset()))
                .map(one -> new TransactionEnd(
                        new TransactionalProducer(one.producerId(), one.producerEpoch()),
                        Math.max(0, one.coordinatorEpoch()),
                        atEnd.aborted().stream()
                                .noneMatch(aborted -> aborted.producerId() == one.producerId()
                                        && aborted.lastOffset() >= atEnd.offset()),
                        false))
                .toList();
    }

    /** Whether a transaction that began below this offset is open. */
    public static boolean hasOpenBelow(List<ProducerStateSummary> producers, long offset) {
        return producers.stream().anyMatch(one -> isOpenBelow(one, offset));
    }

    private static boolean isOpenBelow(ProducerStateSummary producer, long offset) {
        return producer.transactionStartOffset() >= 0 && producer.transactionStartOffset() < offset;
    }
}
