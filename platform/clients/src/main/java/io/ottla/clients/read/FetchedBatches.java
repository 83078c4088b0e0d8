package io.ottla.clients.read;

import io.ottla.limits.records.BatchRecords;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/** What one fetch has brought of a partition. It passes over markers, and over the aborted transactions that the broker has named. */
final class FetchedBatches implements AutoCloseable {
    final int bytes;

    private final TopicPartition partition;
    private final BufferSupplier buffers;
    private final Iterator<? extends RecordBatch> batches;
    private final Queue<AbortedTransaction> aborted =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> aborting = new HashSet<>();
    private @Nullable RecordBatch batch;
    private @Nullable BatchRecords records;
    private long position;
    private int epoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;

    FetchedBatches(
            TopicPartition partition, FetchResponseData.PartitionData answer, long from, BufferSupplier buffers) {
        this.partition = partition;
        this.buffers = buffers;
        this.position = from;
        this.bytes = FetchResponse.recordsSize(answer);
        this.batches = FetchResponse.recordsOrFail(answer).batches().iterator();
        if (answer.abortedTransactions() != null) {
            aborted.addAll(answer.abortedTransactions());
        }
    }

    /** No record before this offset is left. */
    long position() {
        return position;
    }

    /** The leader epoch of the offset before the position; negative if the position has not moved. */
    int epoch() {
        return epoch;
    }

    /** Stands at the first record that was not read; null after the last. */
    @Nullable
    BatchRecords peek() {
        while (true) {
            if (records != null && records.offset() >= position) {
                return records;
            }
            if (records == null || !records.next()) {
                close();
                if (batch != null) {
                    // Compaction may have removed the batch's last records.
                    passTo(batch.nextOffset());
                }
                if (!batches.hasNext()) {
                    return null;
                }
                open(batches.next());
            }
        }
    }

    /** The records before this offset have been read. */
    void passTo(long offset) {
        if (batch != null && offset > position) {
            position = offset;
            epoch = batch.partitionLeaderEpoch();
        }
    }

    private void open(RecordBatch next) {
        next.ensureValid();
        while (!aborted.isEmpty() && aborted.element().firstOffset() <= next.lastOffset()) {
            aborting.add(aborted.remove().producerId());
        }
        boolean isAborted = next.isTransactional() && aborting.contains(next.producerId());
        if (isAborted && isAbortMarker(next)) {
            aborting.remove(next.producerId());
        }
        batch = next;
        if (!isAborted && !next.isControlBatch() && next.lastOffset() >= position) {
            records = new BatchRecords(partition, next, buffers);
        }
    }

    private boolean isAbortMarker(RecordBatch candidate) {
        if (!candidate.isControlBatch()) {
            return false;
        }
        try (BatchRecords marker = new BatchRecords(partition, candidate, buffers)) {
            byte[] key = marker.next() ? marker.read(Optional.empty()).key() : null;
            return key != null && ControlRecordType.parse(ByteBuffer.wrap(key)) == ControlRecordType.ABORT;
        }
    }

    @Override
    public void close() {
        if (records != null) {
            records.close();
            records = null;
        }
    }
}
