package io.ottla.storage.repair;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.producer.TransactionMarker;
import io.ottla.storage.repair.HoleEvidence.Verdict;
import io.ottla.storage.repair.LostMarker.Outcome;
import io.ottla.storage.segment.Hole;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The batches that replace a hole in a salvage: the lost transaction markers, and an empty batch if no marker has the hole's last offset.
 * Readers and followers need a batch at that offset to pass the hole. Pure.
 */
final class HoleFilling {
    private final Hole hole;
    private final long timestampMs;
    private final LongToIntFunction epochs;
    private final NavigableMap<Long, TransactionMarker> markers = new TreeMap<>();
    private final List<LostMarker> transactions = new ArrayList<>();

    private record Open(ProducerStateSummary producer, Verdict verdict, boolean stated) {}

    /** {@code epochs} maps an offset to its leader epoch. */
    HoleFilling(Hole hole, long timestampMs, LongToIntFunction epochs) {
        this.hole = hole;
        this.timestampMs = timestampMs;
        this.epochs = epochs;
    }

    /**
     * Decides the transactions that are open before the hole, and ends them in {@code producers}.
     *
     * @param stated the operator's outcomes, by first offset; used only where the evidence is inconclusive
     * @param nextHole where the segment's next hole begins
     */
    void decide(ProducerStates producers, HoleEvidence evidence, Map<Long, Outcome> stated, long nextHole) {
        List<Open> open = new ArrayList<>();
        for (ProducerStateSummary producer : producers.summaries()) {
            long first = producer.transactionStartOffset();
            if (first >= 0) {
                Verdict found = evidence.judge(producer.producerId(), first);
                Outcome word = found.outcome() == Outcome.UNKNOWN ? stated.get(first) : null;
                open.add(new Open(producer, word == null ? found : new Verdict(word, hole.to() - 1), word != null));
            }
        }
        // Aborts from a transaction index are placed first, so that their markers keep their original offsets.
        open.sort(
                Comparator.comparing((Open one) -> one.stated() || one.verdict().outcome() != Outcome.ABORT)
                        .thenComparingLong(one -> one.verdict().lastOffset()));
        open.forEach(one -> place(one, nextHole));
        markers.values().forEach(producers::append);
        transactions.sort(Comparator.comparingLong(LostMarker::firstOffset));
    }

    private void place(Open open, long nextHole) {
        ProducerStateSummary producer = open.producer();
        Outcome outcome = open.verdict().outcome();
        if (outcome == Outcome.COMMIT || outcome == Outcome.ABORT) {
            long offset = Math.min(open.verdict().lastOffset(), hole.to() - 1);
            while (markers.containsKey(offset)) {
                offset--;
            }
            if (offset >= hole.from()) {
                markers.put(offset, marker(producer, outcome == Outcome.COMMIT, offset));
            } else if (open.verdict().lastOffset() >= nextHole) {
                return;
            } else {
                throw new IllegalArgumentException("the offsets " + hole.from() + " to " + (hole.to() - 1)
                        + " cannot have held so many markers; no offset is left for the transaction that begins at "
                        + producer.transactionStartOffset());
            }
        }
        if (outcome != Outcome.OPEN || open.stated()) {
            transactions.add(
                    new LostMarker(producer.producerId(), producer.transactionStartOffset(), outcome, open.stated()));
        }
    }

    private TransactionMarker marker(ProducerStateSummary producer, boolean committed, long offset) {
        int coordinatorEpoch = Math.max(0, producer.coordinatorEpoch());
        return new TransactionMarker(
                producer.producerId(), producer.producerEpoch(), coordinatorEpoch, committed, offset, timestampMs);
    }

    List<LostMarker> transactions() {
        return transactions;
    }

    List<ByteBuffer> batches() {
        List<ByteBuffer> batches = new ArrayList<>();
        markers.values().forEach(marker -> batches.add(batch(marker)));
        if (!markers.containsKey(hole.to() - 1)) {
            batches.add(empty(hole.to() - 1));
        }
        return batches;
    }

    private ByteBuffer batch(TransactionMarker marker) {
        ControlRecordType type = marker.committed() ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
        return MemoryRecords.withEndTransactionMarker(
                        marker.offset(),
                        timestampMs,
                        epochs.applyAsInt(marker.offset()),
                        marker.producerId(),
                        marker.producerEpoch(),
                        new EndTransactionMarker(type, marker.coordinatorEpoch()))
                .buffer();
    }

    private ByteBuffer empty(long offset) {
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.BYTES);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                BatchHeader.MAGIC,
                BatchHeader.NONE,
                (short) BatchHeader.NONE,
                BatchHeader.NONE,
                offset,
                offset,
                epochs.applyAsInt(offset),
                TimestampType.CREATE_TIME,
                timestampMs,
                false,
                false);
        return bytes.flip();
    }
}
