package io.ottla.storage;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A log directory in which one file is replaced: a segment, an index, a snapshot of producers or a checkpoint. The log is opened,
 * read, appended to, truncated and dumped. The first byte chooses the file. Its bit 64 leaves the checksums uncorrected, and its bit
 * 128 makes the last shutdown a crash.
 *
 * <p>Findings: an exception other than {@link StorageException}, or than those that {@link LogDump} states; offsets out of order.
 */
public final class LogFilesTarget implements FuzzTarget {
    private static final int UNCORRECTED = 64;
    private static final int CRASHED = 128;
    private static final int SNAPSHOT_CHECKSUM_AT = 2;

    private final Map<Path, byte[]> intact = new TreeMap<>();

    /** Writes a log of several segments and epochs, with an aborted transaction. */
    public LogFilesTarget() {
        InMemoryDisk disk = new InMemoryDisk();
        try (LogDirectory directory = SampleLog.directory(disk)) {
            PartitionLog log = SampleLog.open(directory);
            SampleLog.batches().forEach(batch -> log.appendAsLeader(batch, AppendContext.client(1, SampleLog.NOW)));
            log.appendAsLeader(SampleLog.abort(), AppendContext.coordinator(1, SampleLog.NOW));
            IntStream.range(0, 3).forEach(batch -> append(log, 2));
            log.updateHighWatermark(Long.MAX_VALUE);
        }
        disk.files().stream().forEach(file -> intact.put(file, disk.content(file)));
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        List<byte[]> contents = List.copyOf(intact.values());
        for (int file = 0; file < contents.size(); file++) {
            seeds.add(FuzzTarget.input(file, contents.get(file)));
            seeds.add(FuzzTarget.input(file | CRASHED, contents.get(file)));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        int choice = FuzzTarget.choice(input);
        Path replaced = List.copyOf(intact.keySet()).get(choice % UNCORRECTED % intact.size());
        byte[] content = FuzzTarget.content(input);
        if ((choice & UNCORRECTED) == 0) {
            correctChecksums(replaced.toString(), content);
        }
        InMemoryDisk disk = diskWith(replaced, content);
        SampleLog.dump(disk, replaced);
        if ((choice & CRASHED) != 0) {
            disk.delete(SampleLog.ROOT.resolve(".kafka_cleanshutdown"));
            if (!replaced.toString().contains("recovery-point")) {
                disk.delete(SampleLog.ROOT.resolve("recovery-point-offset-checkpoint"));
            }
        }
        try (LogDirectory directory = SampleLog.directory(disk)) {
            use(SampleLog.open(directory));
            return true;
        } catch (StorageException refused) {
            return false;
        }
    }

    private InMemoryDisk diskWith(Path replaced, byte[] content) throws IOException {
        InMemoryDisk disk = new InMemoryDisk();
        for (Map.Entry<Path, byte[]> file : intact.entrySet()) {
            disk.createDirectories(file.getKey().getParent());
            disk.open(file.getKey(), Disk.Mode.CREATE).close();
            disk.setContent(
                    file.getKey(),
                    file.getKey().equals(replaced) ? content : file.getValue().clone());
        }
        return disk;
    }

    private static void use(PartitionLog log) {
        SampleLog.read(log);
        append(log, 3);
        log.truncateTo(log.view().logStartOffset() + 5);
        SampleLog.read(log);
        log.deleteExpired(SampleLog.NOW);
    }

    private static void append(PartitionLog log, int epoch) {
        log.appendAsLeader(
                MemoryRecords.withRecords(Compression.NONE, SampleLog.records()),
                AppendContext.client(epoch, SampleLog.NOW));
    }

    private static void correctChecksums(String name, byte[] content) {
        int checkedFrom = SNAPSHOT_CHECKSUM_AT + Integer.BYTES;
        if (name.endsWith(SegmentFiles.LOG)) {
            SampleLog.correctChecksums(content);
        } else if (name.endsWith(SegmentFiles.SNAPSHOT) && content.length > checkedFrom) {
            CRC32C checksum = new CRC32C();
            checksum.update(content, checkedFrom, content.length - checkedFrom);
            ByteBuffer.wrap(content).putInt(SNAPSHOT_CHECKSUM_AT, (int) checksum.getValue());
        }
    }

    /** A segment of 16 KiB decompresses to much more. */
    @Override
    public long maxAllocatedBytes() {
        return 128L << 20;
    }
}
