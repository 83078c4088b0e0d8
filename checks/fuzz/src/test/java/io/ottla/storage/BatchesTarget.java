package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/**
 * The records of a Produce request, or of a response from a leader or the source of a link; the first byte says which.
 * Their checksums are corrected.
 *
 * <p>Findings: any exception of the append, whose refusal is a value; a produced batch that is accepted although Kafka's
 * consumer cannot read it; a failure of reads or recovery, other than a {@link StorageException} for a replicated batch, whose
 * records are not checked.
 */
public final class BatchesTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (MemoryRecords batch : SampleLog.batches()) {
            seeds.add(FuzzTarget.input(0, Utils.toArray(batch.buffer())));
            seeds.add(FuzzTarget.input(1, Utils.toArray(batch.buffer())));
        }
        seeds.add(FuzzTarget.input(1, Utils.toArray(SampleLog.abort().buffer())));
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        boolean produced = FuzzTarget.choice(input) % 2 == 0;
        byte[] content = FuzzTarget.content(input);
        SampleLog.correctChecksums(content);
        MemoryRecords records = MemoryRecords.readableRecords(ByteBuffer.wrap(content));
        InMemoryDisk disk = new InMemoryDisk();
        LogDirectory directory = SampleLog.directory(disk);
        PartitionLog log = SampleLog.open(directory);
        AppendResult result = produced
                ? log.appendAsLeader(records, AppendContext.client(1, SampleLog.NOW))
                : log.appendAsFollower(records, 1, SampleLog.NOW);
        if (!(result instanceof AppendResult.Appended)) {
            return false;
        }
        if (produced) {
            disk.files().stream()
                    .filter(file -> file.toString().endsWith(SegmentFiles.LOG))
                    .forEach(file -> consume(disk.content(file)));
        }
        FlushTicket ticket = log.prepareFlush(SampleLog.NOW);
        ticket.force();
        log.flushed(ticket);
        directory.checkpoint();
        disk.processGone();
        try {
            PartitionLog recovered = SampleLog.open(SampleLog.directory(disk));
            assertThat(recovered.view().logEndOffset())
                    .as("end offset after recovery")
                    .isEqualTo(log.view().logEndOffset());
            SampleLog.read(recovered);
        } catch (StorageException unreadable) {
            if (produced) {
                throw unreadable;
            }
        }
        return true;
    }

    private static void consume(byte[] segment) {
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
            batch.ensureValid();
            batch.forEach(record -> record.headers());
        }
    }

    /** Sixteen KiB decompress to much more. */
    @Override
    public long maxAllocatedBytes() {
        return 128L << 20;
    }
}
