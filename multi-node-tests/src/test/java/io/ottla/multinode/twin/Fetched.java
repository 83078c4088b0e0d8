package io.ottla.multinode.twin;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * A batch as a consumer gets it.
 *
 * @param aborted whether the list of aborted transactions in its response tells a consumer to skip it
 */
record Fetched(RecordBatch batch, List<Record> records, boolean aborted) {
    /** The whole batches of a response. A wrong checksum throws. */
    static List<Fetched> of(FetchResponseData.PartitionData data) {
        Queue<FetchResponseData.AbortedTransaction> coming =
                new PriorityQueue<>(Comparator.comparingLong(FetchResponseData.AbortedTransaction::firstOffset));
        coming.addAll(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        Set<Long> aborting = new HashSet<>();
        List<Fetched> all = new ArrayList<>();
        for (RecordBatch batch :
                (data.records() == null ? MemoryRecords.EMPTY : (MemoryRecords) data.records()).batches()) {
            batch.ensureValid();
            List<Record> records = new ArrayList<>();
            batch.forEach(records::add);
            while (!coming.isEmpty() && coming.element().firstOffset() <= batch.lastOffset()) {
                aborting.add(coming.remove().producerId());
            }
            if (batch.isControlBatch()
                    && !records.isEmpty()
                    && ControlRecordType.parse(records.get(0).key()) == ControlRecordType.ABORT) {
                aborting.remove(batch.producerId());
            }
            boolean inTransaction = batch.isTransactional() && !batch.isControlBatch();
            all.add(new Fetched(batch, records, inTransaction && aborting.contains(batch.producerId())));
        }
        return all;
    }

    /** Whether it has a record from this offset on that is no marker. */
    boolean hasDataFrom(long offset) {
        return !batch.isControlBatch() && records.stream().anyMatch(record -> record.offset() >= offset);
    }

    /** Everything about it. */
    List<String> lines(Names names, TopicPartition partition) {
        List<String> lines = linesFrom(0, names, partition);
        lines.add(partition + " batch " + batch.baseOffset() + " bytes=" + batch.sizeInBytes() + " newest="
                + names.ofTime(batch.maxTimestamp()));
        return lines;
    }

    /** Its header, and its records from this offset on. */
    List<String> linesFrom(long offset, Names names, TopicPartition partition) {
        List<String> lines = new ArrayList<>();
        lines.add(partition + " batch " + batch.baseOffset() + ".." + batch.lastOffset()
                + " leader=" + names.ofEpoch(partition, batch.partitionLeaderEpoch())
                + " producer=" + names.ofProducer(batch.producerId()) + "/" + batch.producerEpoch() + "/"
                + batch.baseSequence()
                + " " + batch.compressionType() + " " + batch.timestampType()
                + (batch.isTransactional() ? " transactional" : "") + (aborted ? " aborted" : ""));
        for (Record record : records) {
            if (record.offset() >= offset) {
                lines.add(partition + " record " + record.offset() + " at " + names.ofTime(record.timestamp()) + " "
                        + content(record));
            }
        }
        return lines;
    }

    private String content(Record record) {
        if (batch.isControlBatch()) {
            return ControlRecordType.parse(record.key()).name();
        }
        StringBuilder content = new StringBuilder("key=" + digest(record.key()) + " value=" + digest(record.value()));
        for (Header header : record.headers()) {
            content.append(' ').append(header.key()).append('=').append(Arrays.toString(header.value()));
        }
        return content.toString();
    }

    private static String digest(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return "null";
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return bytes.remaining() + "#" + Long.toHexString(crc.getValue());
    }
}
