package io.ottla.storage.writeahead;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.checkpoint.DirectoryCheckpoints;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.ReadFailedException;
import io.ottla.storage.disk.SideBySide;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the entries of a {@link WriteAheadLog} back into the segments, before anything else reads them (safety rule R14). It may be
 * interrupted at any point and repeated.
 *
 * <p>Entries need no order, and old ones do no harm: each has bytes that its segment had, and a {@link SegmentStamp} that says so. An entry
 * is written even if the segment seems to have its bytes, because after a failed fsync they may be only in the page cache. Log recovery
 * treats the bytes of a damaged entry as damage of that log.
 *
 * <p>An entry without a stamp is never written back, because its segment may have been truncated or deleted. But a copy of the directory may
 * have dropped the stamp. So the files are set aside if a log ends below its recovery point, and such an entry ends at that point.
 */
public final class WriteAheadReplay {
    private static final Logger LOG = LoggerFactory.getLogger(WriteAheadReplay.class);

    private static final int BLOCK_BYTES = 4_096;
    private static final int SEGMENTS_IN_A_LINE = 1_000;

    private final Disk disk;
    private final Path root;
    /** A copy of a log's folder has its stamps too, and nothing tells which folder is the original. */
    private final Map<Long, List<SegmentStamp.Found>> stamps = new HashMap<>();

    /** A log adds an entry only when all earlier bytes are durable. So records missing before an entry are damage, not a torn write. */
    private final Map<TopicPartition, Long> durableBelow = new HashMap<>();

    /** The last offsets of the batches in entries without a stamp. */
    private final Set<Long> unstampedEnds = new HashSet<>();

    private final Map<TopicPartition, Path> unstampedLogs = new LinkedHashMap<>();

    private WriteAheadReplay(Disk disk, Path root) {
        this.disk = disk;
        this.root = root;
    }

    /**
     * Replays and deletes the write-ahead log of a locked directory. It also removes the stamps of a crashed process that wrote no entry,
     * because each log would take two fsyncs for its own.
     *
     * @param threads how many segments are fsynced at once
     */
    public static void run(Disk disk, Path root, DirectoryCheckpoints checkpoints, int threads) throws IOException {
        List<Path> files =
                WriteAheadFile.paths(root).stream().filter(disk::exists).toList();
        boolean hasCrashed = disk.exists(root) && !disk.exists(root.resolve(DirectoryCheckpoints.CLEAN_SHUTDOWN));
        if (files.isEmpty() && !hasCrashed) {
            return;
        }
        WriteAheadReplay replay = new WriteAheadReplay(disk, root);
        replay.findStamps(partition -> !files.isEmpty() && checkpoints.recoveryPoint(partition) > 0);
        List<SegmentStamp.Found> stamps =
                replay.stamps.values().stream().flatMap(List::stream).toList();
        if (files.isEmpty() && stamps.isEmpty()) {
            return;
        }
        LOG.info("{}: replaying {} files of the write-ahead log into {} segments", root, files.size(), stamps.size());
        for (Path file : files) {
            replay.byStamp(WriteAheadEntry.allIn(replay.read(file))).forEach(replay::writeBack);
        }
        replay.forceOnce(stamps, threads);
        checkpoints.raiseRecoveryPoints(replay.durableBelow);
        List<TopicPartition> shortLogs = replay.findShortLogs(checkpoints);
        if (!shortLogs.isEmpty()) {
            replay.setAside(files, shortLogs);
        }
        for (Path file : files) {
            disk.delete(file);
        }
        disk.syncDirectory(root);
        for (SegmentStamp.Found stamp : stamps) {
            disk.delete(stamp.file());
        }
        LOG.info("{}: replayed the write-ahead log for {} segments", root, stamps.size());
    }

    private void forceOnce(List<SegmentStamp.Found> found, int threads) {
        List<Path> segments = found.stream()
                .map(SegmentStamp.Found::segment)
                .distinct()
                .sorted()
                .filter(disk::exists)
                .toList();
        AtomicInteger forced = new AtomicInteger();
        SideBySide.forEach(segments, threads, segment -> {
            try (FileChannel channel = disk.open(segment, Disk.Mode.READ_WRITE)) {
                Io.force(channel, segment);
            } catch (IOException failure) {
                throw notWrittenBack(segment, failure);
            }
            int count = forced.incrementAndGet();
            if (count % SEGMENTS_IN_A_LINE == 0) {
                LOG.info("{}: forced {} of {} segments", root, count, segments.size());
            }
        });
    }

    /** {@code mustBeListed} tells the logs whose folders must be readable. */
    private void findStamps(Predicate<TopicPartition> mustBeListed) throws IOException {
        for (DirectoryEntry entry : disk.list(root)) {
            Optional<TopicPartition> partition = PartitionFolder.parse(entry.name());
            if (entry.directory() && partition.isPresent()) {
                List<SegmentStamp.Found> found =
                        stampsIn(root.resolve(entry.name()), mustBeListed.test(partition.get()));
                found.forEach(stamp -> stamps.computeIfAbsent(stamp.id(), id -> new ArrayList<>())
                        .add(stamp));
                if (found.isEmpty()) {
                    unstampedLogs.put(partition.get(), root.resolve(entry.name()));
                }
            }
        }
    }

    /** A folder that the node may not list stops the replay only if it is known to hold a log. */
    private List<SegmentStamp.Found> stampsIn(Path folder, boolean isKnown) throws IOException {
        try {
            return SegmentStamp.in(disk, folder);
        } catch (AccessDeniedException denied) {
            if (isKnown) {
                throw denied;
            }
            return List.of();
        }
    }

    /**
     * The logs without a stamp that end below their recovery point. A log is read only if an unstamped batch ends at that point, because a
     * flush leaves the point at its last offset or one above.
     */
    private List<TopicPartition> findShortLogs(DirectoryCheckpoints checkpoints) {
        return unstampedLogs.entrySet().stream()
                .filter(log -> {
                    long point = checkpoints.recoveryPoint(log.getKey());
                    return point > 0
                            && (unstampedEnds.contains(point) || unstampedEnds.contains(point - 1))
                            && SegmentFiles.intactEnd(disk, log.getValue()).orElse(point) < point;
                })
                .map(Map.Entry::getKey)
                .toList();
    }

    private void setAside(List<Path> files, List<TopicPartition> shortLogs) throws IOException {
        Path folder = root.resolve(PartitionFolder.cutTailName(shortLogs.get(0), Instant.now()));
        LOG.warn(
                "{}: the logs {} lack their newest records. The write-ahead log may have them, but their *.stamp files"
                        + " are missing, as after a copy without *.tmp. It is kept in {} until"
                        + " ottla.unclaimed.logs.retention.ms has passed; ottla log dump --records prints its files",
                root,
                shortLogs,
                folder);
        disk.createPrivateDirectory(folder);
        disk.syncDirectory(root);
        for (Path file : files) {
            disk.rename(file, folder.resolve(file.getFileName()));
        }
        disk.syncDirectory(folder);
    }

    /** Blocks that cannot be read count as zeros (safety rule R11). */
    private ByteBuffer read(Path file) throws IOException {
        try (FileChannel channel = disk.open(file, Disk.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(channel.size(), WriteAheadLog.FILE_BYTES));
            int unreadable = 0;
            for (int at = 0; at < content.limit(); at += BLOCK_BYTES) {
                try {
                    Io.readUpTo(channel, content.slice(at, Math.min(BLOCK_BYTES, content.limit() - at)), at);
                } catch (ReadFailedException failure) {
                    unreadable++;
                }
            }
            if (unreadable > 0) {
                LOG.error(
                        "{}: {} blocks cannot be read; if the power has failed, logs may lack their newest records",
                        file,
                        unreadable);
            }
            return content;
        }
    }

    private Map<SegmentStamp.Found, List<WriteAheadEntry>> byStamp(List<WriteAheadEntry> all) {
        Map<SegmentStamp.Found, List<WriteAheadEntry>> entries = new LinkedHashMap<>();
        for (WriteAheadEntry entry : all) {
            List<SegmentStamp.Found> found = stamps.getOrDefault(entry.stamp(), List.of());
            found.forEach(stamp ->
                    entries.computeIfAbsent(stamp, _ -> new ArrayList<>()).add(entry));
            if (found.isEmpty()) {
                entry.batches().forEach(batch -> unstampedEnds.add(BatchHeader.lastOffset(batch, 0)));
            }
        }
        return entries;
    }

    /** Skips a missing segment: retention has deleted it, or recovery will find a hole. */
    private void writeBack(SegmentStamp.Found stamp, List<WriteAheadEntry> entries) {
        if (!disk.exists(stamp.segment())) {
            return;
        }
        try (FileChannel segment = disk.open(stamp.segment(), Disk.Mode.READ_WRITE)) {
            for (WriteAheadEntry entry : entries) {
                int length = Math.min(entry.bytes().limit(), Math.max(0, stamp.limit() - entry.position()));
                Io.writeFully(segment, entry.bytes().slice(0, length), entry.position());
                if (length >= BatchHeader.BYTES) {
                    durableBelow.merge(stamp.partition(), BatchHeader.baseOffset(entry.bytes(), 0), Math::max);
                }
            }
        } catch (IOException failure) {
            throw notWrittenBack(stamp.segment(), failure);
        }
    }

    private static StorageException notWrittenBack(Path segment, IOException failure) {
        return new StorageException(
                segment
                        + ": acknowledged records cannot be written back from the write-ahead log. Make room or allow writing, and keep the files write-ahead-*",
                failure);
    }
}
