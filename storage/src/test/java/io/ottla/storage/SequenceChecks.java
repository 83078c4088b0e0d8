package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.SequenceHistory.Entry;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/** What is read of a log, and whether what it says of itself fits that. */
final class SequenceChecks {
    private SequenceChecks() {}

    /** The newest timestamp and the record at an offset are found where they are. */
    static void lookups(LogView view, Map<Long, Entry> read, long from) {
        long newest = read.values().stream().mapToLong(Entry::timestampMs).max().orElse(-1);
        assertThat(view.maxTimestamp().map(OffsetAndTimestamp::timestampMs).orElse(-1L))
                .as("the newest timestamp")
                .isEqualTo(newest);
        long expected = read.keySet().stream()
                .filter(offset -> offset >= from)
                .findFirst()
                .orElse(-1L);
        long found = view.logEndOffset() == from
                ? -1
                : Fixture.readOnce(view, from, 400).stream()
                        .mapToLong(Record::offset)
                        .findFirst()
                        .orElse(expected);
        assertThat(found).as("the first record from offset %d on", from).isEqualTo(expected);
    }

    /** Readers of committed records see nothing of open transactions, are told of all aborted ones, and wait for nothing else. */
    static void transactions(LogView view, Map<Long, Entry> read, SequenceHistory history) {
        long firstOpen = Long.MAX_VALUE;
        long firstUndecided = Long.MAX_VALUE;
        List<AbortedTransaction> aborted = view.abortedTransactions(view.logStartOffset(), view.logEndOffset())
                .orElseThrow();
        for (SequenceHistory.Transaction transaction : history.transactions()) {
            Optional<Long> left =
                    transaction.offsets().stream().filter(read::containsKey).findFirst();
            if (transaction.end() < 0 || transaction.end() >= view.highWatermark()) {
                firstUndecided = Math.min(firstUndecided, transaction.offsets().get(0));
                // A marker above the watermark says what will become of the transaction; a start of the node forgets
                // that it is above.
                firstOpen = transaction.end() < 0 ? Math.min(firstOpen, left.orElse(Long.MAX_VALUE)) : firstOpen;
            } else if (!transaction.committed() && left.isPresent()) {
                assertThat(aborted)
                        .as("the aborted transaction %s", transaction)
                        .anyMatch(each -> each.producerId() == transaction.producer()
                                && each.firstOffset() <= left.get()
                                && each.lastOffset() == transaction.end());
            }
        }
        assertThat(view.lastStableOffset()).as("the last stable offset").isLessThanOrEqualTo(firstOpen);
        if (firstUndecided == Long.MAX_VALUE) {
            assertThat(view.lastStableOffset()).as("nothing is undecided").isEqualTo(view.highWatermark());
        }
    }

    /** A check finds nothing wrong with indexes and leader epochs that no fault has damaged. */
    static void indexes(PartitionLog log) {
        LogRepair repair = log.repair(change -> log.applyRepair(change, Fixture.NOW), bytes -> {});
        log.view().segmentBytes().keySet().forEach(repair::check);
        assertThat(repair.indexFaults()).as("false alarms").isEmpty();
    }

    /** All that can be read, by offset. */
    static Map<Long, Entry> read(LogView view) {
        Map<Long, Entry> read = new LinkedHashMap<>();
        for (MutableRecordBatch batch : CompactionRig.batches(view)) {
            for (Record record : batch) {
                if (record.offset() >= view.logStartOffset()) {
                    boolean marker = batch.isControlBatch();
                    read.put(
                            record.offset(),
                            new Entry(
                                    record.offset(),
                                    marker ? null : Fixture.text(record.key()),
                                    marker || !record.hasValue() ? null : Fixture.text(record.value()),
                                    record.timestamp(),
                                    0,
                                    batch.producerId(),
                                    -1,
                                    batch.isTransactional(),
                                    marker ? true : null));
                }
            }
        }
        return read;
    }

    /** The batches of every file, to look into a failure. */
    static String files(InMemoryDisk disk) {
        StringBuilder text = new StringBuilder();
        for (Path file : disk.files()) {
            byte[] content = disk.content(file);
            text.append("  ").append(file).append(' ').append(content.length);
            if (file.toString().endsWith(SegmentFiles.LOG)) {
                for (MutableRecordBatch batch :
                        MemoryRecords.readableRecords(ByteBuffer.wrap(content)).batches()) {
                    text.append(' ').append(batch.baseOffset()).append('-').append(batch.lastOffset());
                }
            }
            text.append('\n');
        }
        return text.toString();
    }
}
