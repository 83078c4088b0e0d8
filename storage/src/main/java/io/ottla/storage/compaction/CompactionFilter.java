package io.ottla.storage.compaction;

import io.ottla.storage.batch.BatchRewrite;
import io.ottla.storage.batch.StoredRecords;
import io.ottla.storage.producer.LastOfProducer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Decides record by record what a compacted log keeps. A tombstone, or a marker whose transaction has no record left, gets a delete horizon
 * on its first pass, and is removed once the horizon has passed (KIP-534).
 *
 * <p>An emptied batch stays, as its header alone, where it is the last of a segment or of an active producer. While a replica is out of sync,
 * the first batch of each leader epoch stays too. A new copy of the log would otherwise begin that epoch too late, and take the absent
 * replica's uncommitted tail for its own. Batches come in the order of the log.
 */
public final class CompactionFilter {
    private final long nowMs;
    private final long horizonMs;
    private final long firstDirty;
    private final OffsetMap map;
    private final TransactionTracker transactions;
    private final Map<Long, LastOfProducer> producers;
    private final boolean expires;
    private boolean lastOfSegment;
    private boolean firstOfEpoch;
    private int epoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
    private long recordsRead;
    private long recordsWithoutKey;

    /**
     * Creates a filter that keeps records according to the key map.
     *
     * @param horizonMs the delete horizon for tombstones and markers that have none yet
     * @param firstDirty the tombstones from here on stay, even with a horizon that another replica has given them. A new replica may
     *     begin its copy before this compaction has removed what they delete
     * @param expires whether all replicas are in sync, so that tombstones and markers are removed once their horizon has passed
     */
    public CompactionFilter(
            long nowMs,
            long horizonMs,
            long firstDirty,
            boolean expires,
            OffsetMap map,
            TransactionTracker transactions,
            Map<Long, LastOfProducer> producers) {
        this.nowMs = nowMs;
        this.horizonMs = horizonMs;
        this.firstDirty = firstDirty;
        this.expires = expires;
        this.map = map;
        this.transactions = transactions;
        this.producers = producers;
    }

    /** Says whether the batch that comes next is the last of its segment. */
    public void nextIsLastOfSegment(boolean isLast) {
        lastOfSegment = isLast;
    }

    /** The number of records read so far. */
    public long recordsRead() {
        return recordsRead;
    }

    /** Records dropped because they have no key, which a compacted topic does not accept. */
    public long recordsWithoutKey() {
        return recordsWithoutKey;
    }

    /** Writes what is kept of the next batch, whose bytes the buffer holds from index 0. */
    public void filter(RecordBatch batch, ByteBuffer bytes, StoredRecords records, ByteBufferOutputStream out) {
        firstOfEpoch = batch.partitionLeaderEpoch() != epoch;
        epoch = batch.partitionLeaderEpoch();
        boolean obsolete = transactions.isObsolete(batch);
        if (obsolete && (!batch.isControlBatch() || isBeyondHorizon(batch))) {
            keepHeader(batch, out);
            return;
        }
        BatchRewrite rewrite = new BatchRewrite(records, bytes, record -> keeps(batch, record));
        if (rewrite.isEmpty()) {
            keepHeader(batch, out);
        } else if (batch.deleteHorizonMs().isEmpty() && (obsolete || rewrite.keepsTombstone())) {
            rewrite.write(OptionalLong.of(horizonMs), out);
        } else {
            rewrite.write(batch.deleteHorizonMs(), out);
        }
    }

    private void keepHeader(RecordBatch emptied, ByteBufferOutputStream out) {
        if (lastOfSegment || (firstOfEpoch && !expires) || isLastOfProducer(emptied)) {
            BatchRewrite.writeEmpty(emptied, out);
        }
    }

    private boolean keeps(RecordBatch batch, StoredRecords record) {
        recordsRead++;
        if (batch.isControlBatch() || record.offset() > map.latestOffset()) {
            return true;
        }
        if (!record.hasKey()) {
            recordsWithoutKey++;
            return false;
        }
        return record.offset() >= map.firstKept(record.key())
                && (record.hasValue() || record.offset() >= firstDirty || !isBeyondHorizon(batch));
    }

    private boolean isLastOfProducer(RecordBatch batch) {
        LastOfProducer last = batch.hasProducerId() ? producers.get(batch.producerId()) : null;
        return last != null && last.isIn(batch);
    }

    private boolean isBeyondHorizon(RecordBatch batch) {
        return expires && batch.deleteHorizonMs().orElse(Long.MAX_VALUE) <= nowMs;
    }
}
