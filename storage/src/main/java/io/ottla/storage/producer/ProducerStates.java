package io.ottla.storage.producer;

import io.ottla.limits.heap.CompactTable;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.producer.SequenceCheck.Accepted;
import io.ottla.storage.producer.SequenceCheck.Duplicate;
import io.ottla.storage.producer.SequenceCheck.Refused;
import io.ottla.storage.producer.SequenceCheck.Repeated;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * All producers of one partition, and the transactions that hold back its last stable offset. The caller checks a batch before the write, and
 * appends it here afterwards. Pure. One thread.
 *
 * <p>The state is a replay until it is told the time. A replay forgets its oldest producers beyond a number, as if they had expired.
 */
public final class ProducerStates {
    private static final SequenceCheck ACCEPTED = new Accepted();

    /** The most that a producer with one batch takes on the heap. */
    public static final int PRODUCER_BYTES = 128;

    private static final int BATCH_BYTES = 24;

    private final int maxReplayed;

    /** The producer that has been idle longest comes first. */
    private CompactTable<ProducerEntry> producers = new CompactTable<>();

    private long batches;
    private final OpenTransactions transactions = new OpenTransactions();
    private long loadedMs;
    private long nowMs;

    /** Creates an empty state, whose replay remembers at most this many producers. */
    public ProducerStates(int maxReplayed) {
        this.maxReplayed = maxReplayed;
    }

    /** Sets the wall-clock time of the appends that follow. */
    public void setTime(long timeMs) {
        loadedMs = loadedMs == 0 ? timeMs : loadedMs;
        nowMs = timeMs;
    }

    /** The wall-clock time from the last {@link #setTime}. */
    public long nowMs() {
        return nowMs;
    }

    /** How many producers the log remembers. */
    public int size() {
        return producers.size();
    }

    /** About what the producers take on the heap. */
    public long heapBytes() {
        return (long) (PRODUCER_BYTES - BATCH_BYTES) * size() + BATCH_BYTES * batches;
    }

    /** What the next batch of this known producer adds to {@link #heapBytes}. */
    public int growth(long producerId) {
        ProducerEntry entry = find(producerId);
        return entry != null && entry.size() >= RecentBatches.CAPACITY ? 0 : BATCH_BYTES;
    }

    /** When the producer of the oldest open transaction wrote last, wall clock; {@link Long#MAX_VALUE} if none is open. */
    public long oldestTransactionMs() {
        OptionalLong producerId = transactions.oldestProducer();
        ProducerEntry entry = producerId.isEmpty() ? null : find(producerId.getAsLong());
        if (entry == null) {
            return Long.MAX_VALUE;
        }
        return entry.seenMs == 0 ? Math.min(entry.lastTimestampMs, loadedMs) : entry.seenMs;
    }

    /** Whether the producer has state here. */
    public boolean knows(long producerId) {
        return find(producerId) != null;
    }

    /** Whether a leader may append this batch. Only a client's sequence numbers are checked. */
    public SequenceCheck check(SequencedBatch batch, AppendOrigin origin) {
        ProducerEntry entry = find(batch.producerId());
        if (entry == null) {
            return origin == AppendOrigin.TRANSACTION_2_CLIENT && batch.firstSequence() != 0
                    ? refusedFirst(batch)
                    : ACCEPTED;
        }
        if (origin.isClient() && batch.epoch() == entry.epoch) {
            OptionalInt same = entry.find(batch.firstSequence(), batch.lastSequence());
            if (same.isPresent()) {
                return duplicate(entry, same.getAsInt());
            }
            if (entry.storedEarlier(batch.firstSequence(), batch.lastSequence())) {
                return new Repeated(entry.startOffset());
            }
        }
        if (batch.epoch() < entry.epoch) {
            return refusedEpoch(batch.producerId(), batch.epoch(), entry);
        }
        if (entry.inTransaction() && batch.epoch() > entry.epoch) {
            // One marker would end both transactions (safety rule G4).
            return new Refused(
                    Rejection.INVALID_TXN_STATE,
                    "producer " + batch.producerId() + " writes in epoch " + batch.epoch()
                            + " while its transaction of epoch " + entry.epoch + " is open");
        }
        if (origin.isClient() && !inSequence(batch, entry)) {
            return new Refused(
                    Rejection.OUT_OF_ORDER_SEQUENCE,
                    "producer " + batch.producerId() + " epoch " + batch.epoch() + " sends sequence number "
                            + batch.firstSequence() + ", its last in epoch " + entry.epoch + " is "
                            + entry.lastSequence());
        }
        if (entry.inTransaction() && !batch.transactional()) {
            return new Refused(
                    Rejection.INVALID_TXN_STATE,
                    "producer " + batch.producerId() + " writes outside of its open transaction");
        }
        return ACCEPTED;
    }

    /** Whether a leader may append this marker. A repeated marker without an open transaction is harmless, and is accepted. */
    public SequenceCheck check(TransactionMarker marker, AppendOrigin origin) {
        ProducerEntry entry = find(marker.producerId());
        if (entry == null) {
            return ACCEPTED;
        }
        boolean mustBeNext = origin == AppendOrigin.NEXT_EPOCH_MARKER && entry.inTransaction();
        if (marker.producerEpoch() < entry.epoch || (mustBeNext && marker.producerEpoch() == entry.epoch)) {
            return refusedEpoch(marker.producerId(), marker.producerEpoch(), entry);
        }
        if (marker.coordinatorEpoch() < entry.coordinatorEpoch) {
            return new Refused(
                    Rejection.TRANSACTION_COORDINATOR_FENCED,
                    "coordinator epoch " + marker.coordinatorEpoch() + " is below " + entry.coordinatorEpoch
                            + ", the last one to end a transaction of producer " + marker.producerId());
        }
        return ACCEPTED;
    }

    /** Notes a batch that is in the log now. */
    public void append(SequencedBatch batch) {
        ProducerEntry entry = entry(batch.producerId());
        boolean opens = batch.transactional() && !entry.inTransaction();
        batches -= entry.size();
        entry.append(batch);
        batches += entry.size();
        if (opens) {
            transactions.opened(batch.producerId(), batch.baseOffset());
        }
    }

    /** What appending this marker will add to the index of aborted transactions. */
    public Optional<AbortedTransaction> abortedBy(TransactionMarker marker) {
        ProducerEntry entry = find(marker.producerId());
        if (marker.committed() || entry == null || !entry.inTransaction()) {
            return Optional.empty();
        }
        long stable = transactions.firstOpenExcept(marker.producerId()).orElse(marker.offset() + 1);
        return Optional.of(
                new AbortedTransaction(marker.producerId(), entry.transactionStart, marker.offset(), stable));
    }

    /** Notes a marker that is in the log now. */
    public void append(TransactionMarker marker) {
        ProducerEntry entry = entry(marker.producerId());
        if (entry.inTransaction()) {
            transactions.ended(entry.transactionStart, marker.offset());
            entry.transactionStart = ProducerEntry.NO_TRANSACTION;
        }
        batches -= entry.size();
        entry.enterEpoch(marker.producerEpoch());
        batches += entry.size();
        entry.coordinatorEpoch = marker.coordinatorEpoch();
        entry.lastTimestampMs = marker.timestampMs();
    }

    /** Ends an open transaction of which compaction has left neither a record nor the marker. */
    public void forgetTransaction(long producerId) {
        ProducerEntry entry = entry(producerId);
        transactions.forget(entry.transactionStart);
        entry.transactionStart = ProducerEntry.NO_TRANSACTION;
    }

    /** First offset of a transaction whose end is not yet below the high watermark; nothing from there on is stable. */
    public OptionalLong firstUnstableOffset(long highWatermark) {
        return transactions.firstUnstable(highWatermark);
    }

    /** Forgets idle producers without an open transaction. A recent append keeps a producer even if its timestamps are old. */
    public void expire(long nowMs, long expirationMs) {
        producers.removeWhile(
                entry -> nowMs - entry.seenMs >= expirationMs,
                entry -> nowMs - entry.lastTimestampMs >= expirationMs && release(entry));
    }

    /** Whether a producer has an open transaction that it began in this epoch. */
    public boolean inTransaction(long producerId, short epoch) {
        ProducerEntry entry = find(producerId);
        return entry != null && entry.inTransaction() && entry.epoch == epoch;
    }

    /** Whether no producer is known. */
    public boolean isEmpty() {
        return size() == 0;
    }

    /** All producers. */
    public List<ProducerStateSummary> summaries() {
        return producers.all().stream().map(ProducerEntry::summary).toList();
    }

    /** The first offset of each open transaction, by producer. */
    public Map<Long, Long> openTransactions() {
        Map<Long, Long> open = new HashMap<>();
        producers.all().stream()
                .filter(ProducerEntry::inTransaction)
                .forEach(entry -> open.put(entry.producerId, entry.transactionStart));
        return open;
    }

    /** The last entry of each producer, by producer id. Compaction must keep those batches. */
    public Map<Long, LastOfProducer> last() {
        Map<Long, LastOfProducer> last = new HashMap<>();
        producers.all().forEach(entry -> last.put(entry.producerId, entry.last()));
        return last;
    }

    /** All producers in the format of Kafka's snapshot files. */
    public ByteBuffer snapshot() {
        return ProducerSnapshot.write(producers.all());
    }

    /** Loads a snapshot file into an empty state. Returns false, and changes nothing, if the file is damaged. */
    public boolean restore(ByteBuffer snapshot) {
        Optional<CompactTable<ProducerEntry>> entries = ProducerSnapshot.read(snapshot);
        entries.ifPresent(this::restore);
        return entries.isPresent();
    }

    private void restore(CompactTable<ProducerEntry> entries) {
        producers = entries;
        for (ProducerEntry entry : entries.all()) {
            batches += entry.size();
            if (entry.inTransaction()) {
                transactions.opened(entry.producerId, entry.transactionStart);
            }
        }
    }

    private @Nullable ProducerEntry find(long producerId) {
        return producers.find(new ProducerEntry(producerId));
    }

    private ProducerEntry entry(long producerId) {
        ProducerEntry entry = find(producerId);
        if (entry == null) {
            if (nowMs == 0 && producers.size() >= maxReplayed) {
                forgetOldest();
            }
            entry = new ProducerEntry(producerId);
            producers.add(entry);
        } else {
            producers.moveToEnd(entry);
        }
        entry.seenMs = nowMs;
        return entry;
    }

    /** Forgets the longest idle producer without an open transaction. Returns false if there is none. */
    public boolean forgetOldest() {
        int before = size();
        producers.removeWhile(entry -> size() == before, this::release);
        return size() < before;
    }

    /**
     * Forgets the producers outside transactions that have not written for so long. A record's timestamp proves no silence, so a
     * producer that was loaded from disk counts from then.
     */
    public void forgetSilent(long silenceMs) {
        producers.removeWhile(entry -> nowMs - Math.max(entry.seenMs, loadedMs) >= silenceMs, this::release);
    }

    /** Uncounts a producer that is about to be forgotten. Returns false for one in a transaction, which must stay. */
    private boolean release(ProducerEntry entry) {
        batches -= entry.inTransaction() ? 0 : entry.size();
        return !entry.inTransaction();
    }

    /** The producer's first batch has failed and will be retried. Accepting this later batch would make that retry out of order. */
    private static SequenceCheck refusedFirst(SequencedBatch batch) {
        return new Refused(
                Rejection.OUT_OF_ORDER_SEQUENCE,
                "producer " + batch.producerId() + " epoch " + batch.epoch() + " begins here with sequence number "
                        + batch.firstSequence() + ", expected 0");
    }

    private static SequenceCheck duplicate(RecentBatches recent, int slot) {
        long last = recent.lastOffset(slot);
        return new Duplicate(last - recent.offsetDelta(slot), last, recent.timestamp(slot));
    }

    private static SequenceCheck refusedEpoch(long producerId, short epoch, ProducerEntry entry) {
        return new Refused(
                Rejection.INVALID_PRODUCER_EPOCH,
                "epoch " + epoch + " of producer " + producerId + " is below " + entry.epoch + ", the last one seen");
    }

    private static boolean inSequence(SequencedBatch batch, ProducerEntry entry) {
        if (entry.epoch < 0) {
            return true;
        }
        if (batch.epoch() != entry.epoch) {
            return batch.firstSequence() == 0;
        }
        int last = entry.lastSequence();
        return batch.firstSequence() == (last == Integer.MAX_VALUE ? 0 : last + 1);
    }
}
