package io.ottla.storage.dump;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.writeahead.WriteAheadEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Prints the files of a partition's folder for {@code ottla log dump}, one line for each batch or entry. It only reads, so the log may be in
 * use. One thread.
 */
public final class LogDump {
    private final Disk disk;
    private final boolean records;

    /** A dump that shows the records of each batch, too, where {@code records} is set. */
    public LogDump(Disk disk, boolean records) {
        this.disk = disk;
        this.records = records;
    }

    /**
     * Prints a file according to its name: {@code .log}, {@code .index}, {@code .timeindex}, {@code .txnindex}, {@code .snapshot}, a
     * checkpoint or a write-ahead file. Throws {@link IOException} if it is unreadable, and {@link IllegalArgumentException} for other files.
     */
    public void dump(Path file, Appendable out) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(SegmentFiles.LOG)) {
            dumpLog(file, out);
        } else if (name.matches("write-ahead-\\d")) {
            dumpWriteAhead(file, out);
        } else {
            IndexDump.dump(name, Io.readFile(disk, file), out);
        }
    }

    private void dumpLog(Path file, Appendable out) throws IOException {
        try (FileChannel channel = disk.open(file, Disk.Mode.READ)) {
            int size = Math.toIntExact(channel.size());
            BatchCursor cursor = new BatchCursor(channel, 0, size, BatchCursor.SCAN_WINDOW);
            while (cursor.next()) {
                boolean intact = cursor.crcMatches();
                dumpHeader(cursor.headerBytes(), cursor.position(), intact, out);
                if (records && intact) {
                    RecordDump.dump(cursor.batchBytes(), out);
                }
            }
            if (!cursor.isIntact()) {
                out.append("no batch at position " + cursor.position() + ", " + (size - cursor.position())
                        + " bytes are left\n");
            }
        }
    }

    /** The entries of one segment have the same stamp. */
    private void dumpWriteAhead(Path file, Appendable out) throws IOException {
        for (WriteAheadEntry entry : WriteAheadEntry.allIn(Io.readFile(disk, file))) {
            int position = entry.position();
            for (ByteBuffer batch : entry.batches()) {
                out.append("stamp " + HexFormat.of().toHexDigits(entry.stamp()) + " ");
                dumpHeader(batch, position, true, out);
                position += batch.limit();
                if (records) {
                    RecordDump.dump(batch, out);
                }
            }
        }
    }

    private static void dumpHeader(ByteBuffer header, int position, boolean intact, Appendable out) throws IOException {
        out.append("offsets " + BatchHeader.baseOffset(header, 0) + ".." + BatchHeader.lastOffset(header, 0))
                .append(" position " + position + " size " + BatchHeader.sizeInBytes(header, 0))
                .append(" records " + BatchHeader.recordCount(header, 0))
                .append(" epoch " + BatchHeader.leaderEpoch(header, 0))
                .append(BatchHeader.isLogAppendTime(header, 0) ? " logAppendTime " : " maxTimestamp ")
                .append(Long.toString(BatchHeader.maxTimestamp(header, 0)))
                .append(" compression " + compressionName(BatchHeader.compressionId(header, 0)))
                .append(producer(header))
                .append(BatchHeader.isTransactional(header, 0) ? " transactional" : "")
                .append(BatchHeader.isControl(header, 0) ? " control" : "")
                .append(intact ? " crc ok\n" : " crc WRONG\n");
    }

    private static String producer(ByteBuffer header) {
        return BatchHeader.producerId(header, 0) < 0
                ? ""
                : " producer " + BatchHeader.producerId(header, 0) + " producerEpoch "
                        + BatchHeader.producerEpoch(header, 0) + " sequence " + BatchHeader.baseSequence(header, 0)
                        + ".."
                        + BatchHeader.lastSequence(header, 0);
    }

    private static String compressionName(int id) {
        return Optional.of(id)
                .filter(known -> known <= CompressionType.ZSTD.id)
                .map(known -> CompressionType.forId(known).name)
                .orElse("unknown(" + id + ")");
    }
}
