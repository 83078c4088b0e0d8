package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** The records of a partition that a fetch has acquired. The answer holds whole batches, so it may have others too. */
final class AcquiredRecords {
    final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();

    /** Acquired offsets that hold no record, as after compaction. */
    final List<Verdict> gaps = new ArrayList<>();

    private final String topic;
    private final int partition;
    private final List<ShareFetchResponseData.AcquiredRecords> ranges;
    private int range;
    private long nextOffset;

    /** Throws a {@link KafkaException} if a batch is damaged. */
    AcquiredRecords(String topic, ShareFetchResponseData.PartitionData answer) {
        this.topic = topic;
        this.partition = answer.partitionIndex();
        this.ranges = answer.acquiredRecords();
        for (RecordBatch batch : ShareFetchResponse.recordsOrFail(answer).batches()) {
            if (!batch.isControlBatch() && range < ranges.size()) {
                read(batch);
            }
        }
        skipTo(Long.MAX_VALUE);
    }

    private void read(RecordBatch batch) {
        batch.ensureValid();
        try (CloseableIterator<Record> all = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            while (range < ranges.size() && all.hasNext()) {
                Record record = all.next();
                skipTo(record.offset());
                if (range < ranges.size()
                        && record.offset() >= ranges.get(range).firstOffset()) {
                    records.add(copy(batch, record, ranges.get(range).deliveryCount()));
                    nextOffset = record.offset() + 1;
                }
            }
        }
    }

    /** Notes the acquired offsets below this one that had no record. */
    private void skipTo(long offset) {
        for (; range < ranges.size(); range++) {
            long first = Math.max(nextOffset, ranges.get(range).firstOffset());
            long last = Math.min(offset - 1, ranges.get(range).lastOffset());
            if (first <= last) {
                gaps.add(Verdict.gap(new Place(partition, first), last));
                nextOffset = last + 1;
            }
            if (offset <= ranges.get(range).lastOffset()) {
                return;
            }
        }
    }

    private ConsumerRecord<byte[], byte[]> copy(RecordBatch batch, Record record, short deliveryCount) {
        return new ConsumerRecord<>(
                topic,
                partition,
                record.offset(),
                record.timestamp(),
                batch.timestampType(),
                record.keySize(),
                record.valueSize(),
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                copy(record.headers()),
                Optional.empty(),
                Optional.of(deliveryCount));
    }

    /** A header would otherwise keep the whole answer in memory. */
    private static RecordHeaders copy(Header[] headers) {
        RecordHeaders copies = new RecordHeaders();
        for (Header header : headers) {
            copies.add(header.key(), header.value());
        }
        return copies;
    }
}
