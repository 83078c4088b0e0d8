package io.ottla.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.dump.LogDump;
import io.ottla.storage.partition.PartitionLog;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** What the targets of the log share: batches of every kind, and the reads of a broker and of {@code log dump}. */
final class SampleLog {
    static final Path ROOT = Path.of("/logs");
    static final long NOW = 1_700_000_000_000L;
    private static final LogConfig CONFIG =
            LogConfig.builder().segmentBytes(700).indexIntervalBytes(100).build();
    private static final int LENGTH_AT = 8;
    private static final int CHECKSUM_AT = 17;
    private static final int CHECKED_FROM = 21;

    private SampleLog() {}

    static LogDirectory directory(Disk disk) {
        return LogDirectory.open(disk, ROOT, LogDirectoryOptions.DEFAULT);
    }

    static PartitionLog open(LogDirectory directory) {
        return directory.openLog(new TopicPartition("orders", 0), new Uuid(7, 42), CONFIG, NOW);
    }

    /** Batches that a client may send in this order; producer 2 leaves a transaction open. */
    static List<MemoryRecords> batches() {
        List<MemoryRecords> batches = new ArrayList<>();
        batches.add(MemoryRecords.withIdempotentRecords(Compression.NONE, 1, (short) 0, 0, records()));
        batches.add(MemoryRecords.withTransactionalRecords(Compression.NONE, 2, (short) 0, 0, records()));
        for (CompressionType type : CompressionType.values()) {
            batches.add(MemoryRecords.withRecords(Compression.of(type).build(), records()));
        }
        return batches;
    }

    static MemoryRecords abort() {
        return MemoryRecords.withEndTransactionMarker(
                NOW, 2, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
    }

    static SimpleRecord[] records() {
        Header[] headers = {new RecordHeader("trace", new byte[] {1})};
        return new SimpleRecord[] {
            new SimpleRecord(NOW, "key".getBytes(UTF_8), "value".getBytes(UTF_8), headers),
            new SimpleRecord(NOW + 1, "key".getBytes(UTF_8), null)
        };
    }

    /** Gives every batch the checksum of its content, so that the fuzzer gets past it. */
    static void correctChecksums(byte[] batches) {
        ByteBuffer bytes = ByteBuffer.wrap(batches);
        for (int at = 0; at + CHECKED_FROM < batches.length; ) {
            long end = (long) at + LENGTH_AT + Integer.BYTES + bytes.getInt(at + LENGTH_AT);
            if (end <= at + CHECKED_FROM || end > batches.length) {
                return;
            }
            CRC32C checksum = new CRC32C();
            checksum.update(batches, at + CHECKED_FROM, (int) end - at - CHECKED_FROM);
            bytes.putInt(at + CHECKSUM_AT, (int) checksum.getValue());
            at = (int) end;
        }
    }

    /** Reads at the start, in the middle and at the end, and looks up times, epochs and aborted transactions. */
    static void read(PartitionLog log) {
        log.updateHighWatermark(Long.MAX_VALUE);
        LogView view = log.view();
        long start = view.logStartOffset();
        long end = view.logEndOffset();
        assertThat(start).as("log start offset").isBetween(0L, end);
        for (long offset : new long[] {start, start + 3, start + (end - start) / 2, end - 1}) {
            if (view.read(offset, 300, end, true) instanceof ReadResult.Read read) {
                try {
                    read.slice().copyTo(ByteBuffer.allocate(read.slice().length()));
                    view.abortedTransactions(offset, read.slice(), end);
                } finally {
                    read.slice().release();
                }
            }
            view.epochOf(offset);
        }
        view.endOffsetForEpoch(1);
        view.offsetForTimestamp(NOW + 1);
        view.maxTimestamp();
        log.producers();
    }

    /** Returns false if the dump refuses the file, by the exceptions that it states. */
    static boolean dump(Disk disk, Path file) {
        try {
            new LogDump(disk, true).dump(file, Writer.nullWriter());
            return true;
        } catch (IOException refused) {
            return false;
        } catch (IllegalArgumentException otherKind) {
            assertThat(otherKind).hasMessageContaining("neither a file of a log");
            return false;
        }
    }
}
