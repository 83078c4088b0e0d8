package io.ottla.storage.loading;

import io.ottla.storage.LogContext;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.FailedForce;
import io.ottla.storage.earlier.TemporaryNames;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.writeahead.SegmentStamp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups the files of a partition's folder into segments, and deletes the leftovers of interrupted work. */
public final class SegmentInventory {
    private static final String LOST_INDEX = SegmentFiles.TRANSACTION_INDEX + SegmentFiles.LOST;

    private final LogContext context;
    private final Path directory;
    private final TreeMap<Long, Map<String, Long>> bytesByKind = new TreeMap<>();
    private final SortedSet<Long> snapshots = new TreeSet<>();
    private final Map<Long, Long> modifiedMs = new HashMap<>();
    private final TreeSet<Long> lostIndexes = new TreeSet<>();
    private boolean hasSwap;

    private SegmentInventory(LogContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    public static SegmentInventory read(LogContext context, Path directory) throws IOException {
        List<DirectoryEntry> files = SegmentFiles.list(context.disk(), directory);
        if (files.stream().map(DirectoryEntry::name).anyMatch(SwapRecovery::isOfCompaction)) {
            new SwapRecovery(context.disk(), directory).run();
            files = SegmentFiles.list(context.disk(), directory);
        }
        SegmentInventory inventory = new SegmentInventory(context, directory);
        for (DirectoryEntry entry : files) {
            boolean temporary =
                    entry.name().endsWith(AtomicFile.TEMPORARY) && !TemporaryNames.NOTES.contains(entry.name());
            Optional<SegmentStamp.Found> stamp = SegmentStamp.parse(directory, entry.name());
            if (stamp.isPresent()) {
                SegmentStamp.removeLeft(context.disk(), directory, stamp.get());
            } else if (FailedForce.isMark(entry.name())) {
                FailedForce.writeAgain(context.disk(), directory.resolve(entry.name()));
            } else if (temporary || entry.name().endsWith(SegmentFiles.DELETED)) {
                context.disk().delete(directory.resolve(entry.name()));
            } else {
                inventory.add(entry);
            }
        }
        inventory.deleteOrphans();
        return inventory;
    }

    /** Lists the files, and deletes or renames none. */
    public static SegmentInventory list(LogContext context, Path directory) throws IOException {
        SegmentInventory inventory = new SegmentInventory(context, directory);
        SegmentFiles.list(context.disk(), directory).forEach(inventory::add);
        return inventory;
    }

    /** Whether a {@code .swap} file of an interrupted compaction exists. */
    public boolean hasSwap() {
        return hasSwap;
    }

    /** The transaction indexes of the segments that begin at {@code [from, to)}, also of missing ones. They need not exist. */
    public List<Path> transactionIndexes(long from, long to) {
        return Stream.concat(
                        bytesByKind.subMap(from, to).keySet().stream()
                                .map(base -> SegmentFiles.path(directory, base, SegmentFiles.TRANSACTION_INDEX)),
                        lostIndexes.subSet(from, to).stream().map(this::lostIndex))
                .toList();
    }

    private Path lostIndex(long baseOffset) {
        return SegmentFiles.path(directory, baseOffset, LOST_INDEX);
    }

    /** Deletes the transaction indexes of missing segments, unless the log has a hole. */
    void deleteLostIndexes(List<Hole> holes) throws IOException {
        if (holes.isEmpty()) {
            for (long base : lostIndexes) {
                context.disk().delete(lostIndex(base));
            }
        }
    }

    public List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        bytesByKind.forEach((offset, bytes) -> {
            if (bytes.containsKey(SegmentFiles.LOG)) {
                segments.add(new Segment(
                        context.handles(), directory, offset, "", bytes, modifiedMs.getOrDefault(offset, 0L)));
            }
        });
        return segments;
    }

    public SortedSet<Long> snapshots() {
        return snapshots;
    }

    /** Whether both indexes are there and consist of whole entries. */
    boolean hasIndexes(long baseOffset) {
        Map<String, Long> bytes = bytesByKind.getOrDefault(baseOffset, Map.of());
        return isWhole(bytes.get(SegmentFiles.OFFSET_INDEX), 8) && isWhole(bytes.get(SegmentFiles.TIME_INDEX), 12);
    }

    private static boolean isWhole(@Nullable Long bytes, int entryBytes) {
        return bytes != null && bytes % entryBytes == 0;
    }

    private void add(DirectoryEntry entry) {
        hasSwap |= entry.name().endsWith(SegmentFiles.SWAP);
        SegmentFiles.offset(entry.name(), LOST_INDEX).ifPresent(lostIndexes::add);
        for (String kind : SegmentFiles.ALL_KINDS) {
            OptionalLong offset = SegmentFiles.offset(entry.name(), kind);
            if (offset.isPresent() && kind.equals(SegmentFiles.SNAPSHOT)) {
                snapshots.add(offset.getAsLong());
            } else if (offset.isPresent()) {
                bytesByKind
                        .computeIfAbsent(offset.getAsLong(), _ -> new HashMap<>())
                        .put(kind, entry.bytes());
                if (kind.equals(SegmentFiles.LOG)) {
                    modifiedMs.put(offset.getAsLong(), entry.modifiedMs());
                }
            }
        }
    }

    private void deleteOrphans() throws IOException {
        for (Map.Entry<Long, Map<String, Long>> segment : List.copyOf(bytesByKind.entrySet())) {
            if (!segment.getValue().containsKey(SegmentFiles.LOG)) {
                for (String kind : segment.getValue().keySet()) {
                    Path file = SegmentFiles.path(directory, segment.getKey(), kind);
                    if (kind.equals(SegmentFiles.TRANSACTION_INDEX)) {
                        // Without the rename, a later segment with this base offset would trust the index.
                        context.disk().rename(file, lostIndex(segment.getKey()));
                        lostIndexes.add(segment.getKey());
                    } else {
                        context.disk().delete(file);
                    }
                }
                bytesByKind.remove(segment.getKey());
            }
        }
    }
}
