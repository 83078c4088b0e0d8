package io.ottla.storage.cleaning;

import io.ottla.storage.LogContext;
import io.ottla.storage.batch.StoredRecords;
import io.ottla.storage.compaction.CompactionFilter;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.compaction.TransactionTracker;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Writes the records that compaction keeps from adjacent segments into one new, fsynced segment. Batches keep their offsets, producers,
 * epochs and codec. The last batch stays at least as a header, so that the segment ends where the next begins. One thread.
 */
final class SegmentRewrite {
    private final LogContext context;
    private final Path directory;
    private final String suffix;
    private final LogConfig config;
    private final SegmentScan scan;
    private final IoThrottle pace;
    private final CompactionFilter filter;
    private final TransactionTracker transactions;
    private final StoredRecords records;
    private ByteBuffer kept;

    SegmentRewrite(
            LogContext context,
            Path directory,
            String suffix,
            LogConfig config,
            SegmentScan scan,
            IoThrottle pace,
            CompactionFilter filter,
            TransactionTracker transactions,
            StoredRecords records,
            int bufferBytes) {
        this.context = context;
        this.directory = directory;
        this.suffix = suffix;
        this.config = config;
        this.scan = scan;
        this.pace = pace;
        this.filter = filter;
        this.transactions = transactions;
        this.records = records;
        this.kept = ByteBuffer.allocate(bufferBytes);
    }

    /** Writes the segments into one, which starts where the first of them does. */
    Segment rewrite(List<SegmentView> group) throws IOException {
        SegmentView first = group.get(0);
        long writtenMs = group.stream()
                .mapToLong(each -> each.segment().writtenMs())
                .max()
                .orElse(0);
        Segment out = Segment.createBeside(context.handles(), directory, first.baseOffset(), suffix, writtenMs);
        boolean done = false;
        try {
            for (SegmentView segment : group) {
                boolean lastSegment = segment == group.get(group.size() - 1);
                scan.scan(segment, segment.baseOffset(), (bytes, batch, isLast) -> {
                    filter.nextIsLastOfSegment(lastSegment && isLast);
                    keep(batch, bytes, out);
                    return true;
                });
            }
            write(out);
            for (AbortedTransaction aborted : transactions.takeKeptAborts()) {
                out.aborted().append(aborted);
            }
            out.flushIndexes();
            force(out);
            done = true;
            return out;
        } finally {
            out.evict();
            if (!done) {
                CompactedSegment.delete(context.disk(), directory, out.baseOffset(), suffix);
            }
        }
    }

    private void keep(RecordBatch batch, ByteBuffer bytes, Segment out) throws IOException {
        if (kept.position() > 0 && kept.remaining() < batch.sizeInBytes()) {
            write(out);
        }
        ByteBufferOutputStream growing = new ByteBufferOutputStream(kept);
        filter.filter(batch, bytes, records, growing);
        kept = growing.buffer();
    }

    private void write(Segment out) throws IOException {
        kept.flip();
        pace.moved(kept.remaining());
        if (context.options().keepsReserve() && !context.reserve().admits(kept.remaining(), true)) {
            throw new IOException(DiskErrors.NO_SPACE_LEFT + ", beside the journal's reserve");
        }
        out.write(kept);
        out.written(kept, config.indexIntervalBytes(), out.writtenMs());
        kept.clear();
    }

    private void force(Segment out) throws IOException {
        for (String kind : SegmentFiles.OF_COMPACTION) {
            Path file = SegmentFiles.path(directory, out.baseOffset(), kind + suffix);
            if (context.disk().exists(file)) {
                force(file);
            }
        }
        context.disk().syncDirectory(directory);
    }

    private void force(Path file) throws IOException {
        try (FileChannel channel = context.disk().open(file, Disk.Mode.READ_WRITE)) {
            Io.force(channel, file);
        }
    }
}
