package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.limits.records.BatchRecords;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The records of a partition that a fetch has acquired. The answer holds whole batches, so it may have others too. Records are
 * decompressed one at a time, because a small batch can stand for more than the heap holds.
 */
final class AcquiredRecords implements AutoCloseable {
    final int partition;

    private final String topic;
    private final List<ShareFetchResponseData.AcquiredRecords> ranges;
    private final Consumer<AcknowledgementBatch> acknowledgements;
    private final ObjLongConsumer<Place> unreadable;
    private Iterator<? extends RecordBatch> batches;
    private @Nullable BatchRecords inBatch;
    private int range;
    private long nextOffset;

    /** Whether a batch has failed since the last record. Its offsets are not gaps. */
    private boolean afterFailure;

    /**
     * The records of one partition's response.
     *
     * @param acknowledgements gets the acquired offsets that have no record, as after compaction, and those that are returned unread
     * @param unreadable gets the offsets of damaged batches
     */
    AcquiredRecords(
            String topic,
            ShareFetchResponseData.PartitionData answer,
            Consumer<AcknowledgementBatch> acknowledgements,
            ObjLongConsumer<Place> unreadable) {
        this.unreadable = unreadable;
        this.topic = topic;
        this.partition = answer.partitionIndex();
        this.ranges = answer.acquiredRecords();
        this.batches = ShareFetchResponse.recordsOrFail(answer).batches().iterator();
        this.acknowledgements = acknowledgements;
    }

    /**
     * The next record, or null after the last. Throws a {@link KafkaException} if a batch is damaged, and the next
     * call then goes on after that batch. An {@link io.ottla.limits.records.OversizedRecord} stands for a record that is too large.
     */
    @Nullable
    ConsumerRecord<byte[], byte[]> next() {
        try {
            return read();
        } catch (KafkaException damaged) {
            afterFailure = true;
            close();
            throw damaged;
        }
    }

    private @Nullable ConsumerRecord<byte[], byte[]> read() {
        while (!ranges.isEmpty() && nextOffset <= ranges.get(ranges.size() - 1).lastOffset()) {
            BatchRecords records = inBatch;
            if (records != null && records.next()) {
                passGaps(records.offset());
                if (range < ranges.size()
                        && records.offset() >= ranges.get(range).firstOffset()) {
                    nextOffset = records.offset() + 1;
                    return records.read(Optional.of(ranges.get(range).deliveryCount()));
                }
            } else if (hasBatch()) {
                open(batches.next());
            } else {
                passGaps(Long.MAX_VALUE);
            }
        }
        return null;
    }

    /** After a damaged length, no further batch can be found. */
    private boolean hasBatch() {
        try {
            return batches.hasNext();
        } catch (KafkaException damaged) {
            batches = Collections.emptyIterator();
            throw damaged;
        }
    }

    private void passGaps(long offset) {
        settle(
                offset,
                afterFailure
                        ? unreadable
                        : (first, last) -> acknowledgements.accept(AcknowledgementBatch.gap(first, last)));
        afterFailure = false;
    }

    private void open(RecordBatch next) {
        close();
        next.ensureValid();
        if (!next.isControlBatch()) {
            inBatch = new BatchRecords(new TopicPartition(topic, partition), next, BufferSupplier.NO_CACHING);
        }
    }

    /** Gives back the records that were not read. */
    void releaseRest() {
        settle(Long.MAX_VALUE, (first, last) -> acknowledgements.accept(AcknowledgementBatch.unused(first, last)));
        close();
    }

    /** Passes each range of acquired, unread offsets below this one to {@code unread}. */
    private void settle(long offset, ObjLongConsumer<Place> unread) {
        for (; range < ranges.size(); range++) {
            long first = Math.max(nextOffset, ranges.get(range).firstOffset());
            long last = Math.min(offset - 1, ranges.get(range).lastOffset());
            if (first <= last) {
                unread.accept(new Place(partition, first), last);
                nextOffset = last + 1;
            }
            if (offset <= ranges.get(range).lastOffset()) {
                return;
            }
        }
    }

    @Override
    public void close() {
        if (inBatch != null) {
            inBatch.close();
            inBatch = null;
        }
    }
}
