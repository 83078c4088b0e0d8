package io.ottla.actors.simulation.cluster;

import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.LogView;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The records that a replica's real log was last seen to hold, for the invariants. Each batch has one record, whose timestamp is its value. */
final class SeenLog {
    private final List<@Nullable Entry> entries = new ArrayList<>();
    private final boolean mayHaveGaps;
    private long startOffset;
    private long cuts;
    private boolean unread;

    /** Without gaps, the log must have a record at each offset from 0 on. */
    SeenLog(boolean mayHaveGaps) {
        this.mayHaveGaps = mayHaveGaps;
    }

    /** A record. */
    record Entry(int epoch, long value) {}

    long endOffset() {
        return entries.size();
    }

    Entry at(long offset) {
        return find(offset).orElseThrow();
    }

    /** Empty where the record was removed, and behind the end. */
    Optional<Entry> find(long offset) {
        return offset < startOffset || offset >= endOffset()
                ? Optional.empty()
                : Optional.ofNullable(entries.get((int) offset));
    }

    /** Whether the log reaches this offset, and has no other record there. */
    boolean agrees(long offset, Entry entry) {
        return offset < endOffset() && find(offset).map(entry::equals).orElse(true);
    }

    long startOffset() {
        return startOffset;
    }

    /** Whether a power failure may have taken some of these records. */
    boolean isUnread() {
        return unread;
    }

    /** How often it was read anew, because records may have gone. */
    long cuts() {
        return cuts;
    }

    boolean contains(SeenLog part) {
        return part.endOffset() <= endOffset()
                && LongStream.range(part.startOffset, part.endOffset())
                        .allMatch(offset -> part.find(offset)
                                .map(entry -> agrees(offset, entry))
                                .orElse(true));
    }

    void forget() {
        entries.clear();
        unread = false;
        cuts++;
    }

    /** Reads what the log has behind the known records. */
    void readOn(LogView log) {
        startOffset = log.logStartOffset();
        if (!skipTo(startOffset)) {
            throw new AssertionError("the log starts at offset " + startOffset);
        }
        while (endOffset() < log.logEndOffset()) {
            ByteBuffer batches = SimulatedFeed.bytes(log, endOffset(), Integer.MAX_VALUE);
            if (!(batches.hasRemaining() ? addWhole(batches) : skipTo(log.logEndOffset()))) {
                throw new AssertionError("the log serves a damaged batch at offset " + endOffset());
            }
        }
    }

    /** Reads what a crash has left of the segments in this folder, up to the first damage. */
    void readFiles(InMemoryDisk disk, Path folder) {
        if (mayHaveGaps) {
            // Only a recovery can tell which files of an interrupted compaction count.
            unread = true;
            return;
        }
        forget();
        for (Path file : disk.files()) {
            boolean segment = folder.equals(file.getParent()) && file.toString().endsWith(".log");
            if (segment && !addWhole(ByteBuffer.wrap(disk.content(file)))) {
                return;
            }
        }
    }

    /** Whether a stray log of this partition on the disk has the record. */
    static boolean isSetAside(InMemoryDisk disk, int partition, long offset, Entry entry) {
        return disk.files().stream()
                .filter(file -> file.toString().matches(".*-" + partition + "\\..*-stray/.*\\.log"))
                .anyMatch(file -> holds(ByteBuffer.wrap(disk.content(file)), offset, entry));
    }

    private static boolean holds(ByteBuffer batches, long offset, Entry entry) {
        for (int at = 0; isIntact(batches, at); at += BatchHeader.sizeInBytes(batches, at)) {
            if (BatchHeader.baseOffset(batches, at) == offset) {
                return entryAt(batches, at).equals(entry);
            }
        }
        return false;
    }

    private static Entry entryAt(ByteBuffer batches, int at) {
        return new Entry(BatchHeader.leaderEpoch(batches, at), BatchHeader.maxTimestamp(batches, at));
    }

    /** Returns whether all batches were intact and continued the log. */
    private boolean addWhole(ByteBuffer batches) {
        for (int at = 0; at < batches.limit(); at += BatchHeader.sizeInBytes(batches, at)) {
            if (!isIntact(batches, at)
                    || !skipTo(BatchHeader.baseOffset(batches, at))
                    || BatchHeader.baseOffset(batches, at) != endOffset()) {
                return false;
            }
            entries.add(BatchHeader.recordCount(batches, at) == 0 ? null : entryAt(batches, at));
        }
        return true;
    }

    /** Returns whether the log may lack all up to this offset. */
    private boolean skipTo(long offset) {
        while (mayHaveGaps && endOffset() < offset) {
            entries.add(null);
        }
        return endOffset() >= offset;
    }

    private static boolean isIntact(ByteBuffer batches, int at) {
        int left = batches.limit() - at;
        int size = left < BatchHeader.BYTES ? 0 : BatchHeader.sizeInBytes(batches, at);
        return size >= BatchHeader.BYTES
                && size <= left
                && BatchHeader.magic(batches, at) == BatchHeader.MAGIC
                && BatchHeader.computeCrc(batches, at, size) == BatchHeader.storedCrc(batches, at);
    }
}
