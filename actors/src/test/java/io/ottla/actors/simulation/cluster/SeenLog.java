package io.ottla.actors.simulation.cluster;

import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.LogView;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The records that a replica's real log was last seen to hold, for the invariants. Logs begin at offset 0, each batch has one record,
 * and that record's timestamp is its value.
 */
final class SeenLog {
    private final List<Entry> entries = new ArrayList<>();
    private long cuts;

    /** A record. */
    record Entry(int epoch, long value) {}

    long endOffset() {
        return entries.size();
    }

    Entry at(long offset) {
        return entries.get((int) offset);
    }

    /** How often it was read anew, because records may have gone. */
    long cuts() {
        return cuts;
    }

    boolean contains(SeenLog part) {
        return part.endOffset() <= endOffset()
                && entries.subList(0, part.entries.size()).equals(part.entries);
    }

    void forget() {
        entries.clear();
        cuts++;
    }

    /** Reads what the log has behind the known records. */
    void readOn(LogView log) {
        while (endOffset() < log.logEndOffset()) {
            if (!addWhole(SimulatedFeed.bytes(log, endOffset(), Integer.MAX_VALUE))) {
                throw new AssertionError("the log serves a damaged batch at offset " + endOffset());
            }
        }
    }

    /** Reads what a crash has left of the segments in this folder, up to the first damage. */
    void readFiles(InMemoryDisk disk, Path folder) {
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
            if (!isIntact(batches, at) || BatchHeader.baseOffset(batches, at) != endOffset()) {
                return false;
            }
            entries.add(entryAt(batches, at));
        }
        return true;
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
