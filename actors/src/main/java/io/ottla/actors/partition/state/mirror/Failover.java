package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.storage.LogView;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStateSummary;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A leader's part of a failover: it aborts the open transactions and finds the end of mirroring (safety rule L9). */
final class Failover {
    /** All open transactions are aborted, but only this many are listed in the metadata. */
    private static final int MAX_LISTED = 50;

    private final MirrorLog log;
    private final int leaderEpoch;
    private final int closingEpoch;

    /** Where the log is known to differ from the source's. */
    private final long divergedAt;

    Failover(MirrorLog log, int leaderEpoch, MirroredPartition stored) {
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.closingEpoch = stored.closingEpoch();
        this.divergedAt = stored.trouble()
                .flatMap(MirroredPartition.Trouble::remedy)
                .map(MirroredPartition.Cut::offset)
                .or(() -> stored.end().map(End::offset))
                .orElse(Long.MAX_VALUE);
        log.startLeaderEpoch(leaderEpoch);
    }

    /** Appends the missing markers. Returns the end once they are committed. A full disk only delays it. */
    Optional<End> advance(long nowMs) {
        for (ProducerStateSummary producer : log.producers()) {
            if (producer.transactionStartOffset() >= 0) {
                abort(producer, nowMs);
            }
        }
        LogView view = log.view();
        if (view.lastStableOffset() < view.logEndOffset()) {
            return Optional.empty();
        }
        long copied = view.endOffsetForEpoch(closingEpoch - 1).endOffset();
        long end = Math.min(copied, divergedAt);
        // Reads the aborted transactions from the log, because earlier leaders may have appended some of the markers.
        return view.abortedTransactions(end, copied).map(aborted -> {
            long stable =
                    aborted.stream().mapToLong(AbortedTransaction::firstOffset).reduce(end, Math::min);
            return new End(end, stable, view.epochOf(end - 1).orElse(-1), leaderEpoch, producers(aborted, copied));
        });
    }

    /** The producers whose markers lie after the copied records, with their epochs before they were fenced. */
    private List<String> producers(List<AbortedTransaction> aborted, long copied) {
        Set<Long> ids = aborted.stream()
                .filter(transaction -> transaction.lastOffset() >= copied)
                .map(AbortedTransaction::producerId)
                .collect(Collectors.toSet());
        return log.producers().stream()
                .filter(producer -> ids.contains(producer.producerId()))
                .map(producer -> producer.producerId() + ":" + (producer.producerEpoch() - 1))
                .sorted()
                .limit(MAX_LISTED)
                .toList();
    }

    /** The marker has the producer's next epoch, which fences the producer. */
    private void abort(ProducerStateSummary producer, long nowMs) {
        short epoch = (short) Math.min(Short.MAX_VALUE, producer.producerEpoch() + 1);
        TransactionEnd end = new TransactionEnd(
                new TransactionalProducer(producer.producerId(), epoch),
                Math.max(0, producer.coordinatorEpoch()),
                false,
                false);
        log.appendMarker(MarkerBatch.of(end, nowMs), leaderEpoch);
    }
}
