package io.ottla.storage.directory;

import io.ottla.storage.LogContext;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.SideBySide;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Classifies the folders of a log directory that is being opened, and finishes the deletions that were under way. */
final class FolderScan {
    private static final Logger LOG = LoggerFactory.getLogger(FolderScan.class);

    private static final int FOLDERS_PER_THREAD = 100;

    private final LogDirectory directory;
    private final LogContext context;
    private final boolean cleanBefore;
    private final List<FoundLog> logs = new ArrayList<>();
    private final List<Deletion> leftOver = new ArrayList<>();
    private final Set<TopicPartition> denied = new HashSet<>();
    private final Set<TopicPartition> neverFlushed = new HashSet<>();
    private int emptyFolders;

    FolderScan(LogDirectory directory, LogContext context, boolean cleanBefore) {
        this.directory = directory;
        this.context = context;
        this.cleanBefore = cleanBefore;
    }

    void run() throws IOException {
        List<DirectoryEntry> entries = context.disk().list(context.root());
        Map<String, FoundLog> intact = findIntact(entries);
        for (DirectoryEntry entry : entries) {
            FoundLog log = intact.get(entry.name());
            if (log != null) {
                logs.add(log);
            } else if (entry.directory()) {
                try {
                    findOrFinishOff(entry.name());
                } catch (AccessDeniedException failure) {
                    LOG.warn("{}: permission denied, so the folder {} is not used", failure.getFile(), entry.name());
                    PartitionFolder.parse(entry.name()).ifPresent(denied::add);
                }
            }
        }
        if (emptyFolders > 0) {
            LOG.info("{}: removed {} folders of new partitions that had no records", context.root(), emptyFolders);
        }
    }

    /** Reads the folders side by side. It changes nothing, and leaves each folder that is not a plain log to {@link #findOrFinishOff}. */
    private Map<String, FoundLog> findIntact(List<DirectoryEntry> entries) {
        Map<String, FoundLog> intact = new ConcurrentHashMap<>();
        int threads = Math.min(context.options().openingThreads(), entries.size() / FOLDERS_PER_THREAD);
        if (threads > 1) {
            SideBySide.forEach(
                    entries,
                    threads,
                    entry -> PartitionFolder.parse(entry.name())
                            .flatMap(log -> readIntact(log, entry.name()))
                            .ifPresent(log -> intact.put(entry.name(), log)));
        }
        return intact;
    }

    private Optional<FoundLog> readIntact(TopicPartition partition, String name) {
        Path folder = context.root().resolve(name);
        try {
            Optional<Uuid> topicId = PartitionMetadataFile.read(context.disk(), folder);
            return topicId.isEmpty() || lacksSegments(partition, folder)
                    ? Optional.empty()
                    : Optional.of(new FoundLog(partition, topicId.get(), folder));
        } catch (IOException | StorageException reportedBySecondLook) {
            return Optional.empty();
        }
    }

    List<FoundLog> logs() {
        return logs;
    }

    /** See {@link LogDirectory#neverFlushed}. */
    Set<TopicPartition> neverFlushed() {
        return Set.copyOf(neverFlushed);
    }

    /** See {@link LogDirectory#leftOver}. */
    List<Deletion> leftOver() {
        return List.copyOf(leftOver);
    }

    /** The partitions whose folders the node may not read. */
    Set<TopicPartition> denied() {
        return Set.copyOf(denied);
    }

    private void deleteOrLeave(Path folder) {
        try {
            directory.deletedFolders().deleteNow(folder);
        } catch (IOException failure) {
            leftOver.add(directory.deletedFolders().deletionOf(folder));
        }
    }

    private void findOrFinishOff(String name) throws IOException {
        Path folder = context.root().resolve(name);
        if (PartitionFolder.isDeleted(name)) {
            deleteOrLeave(folder);
            return;
        }
        if (PartitionFolder.isCutTail(name)) {
            context.cutTails().add(folder);
        }
        if (PartitionFolder.parseFuture(name).isPresent()) {
            directory
                    .futures()
                    .foundFolder(folder, PartitionFolder.parseFuture(name).getAsInt());
            return;
        }
        Optional<TopicPartition> partition = PartitionFolder.parse(name);
        if (partition.isEmpty()) {
            return;
        }
        Optional<Uuid> topicId = PartitionMetadataFile.read(context.disk(), folder);
        if (topicId.isEmpty()) {
            if (!cleanBefore
                    && context.checkpoints().recoveryPoint(partition.get()) == 0
                    && PartitionMetadataFile.isTorn(context.disk(), folder)) {
                neverFlushed.add(partition.get());
            }
            if (isNewAndEmpty(partition.get(), folder)) {
                emptyFolders++;
            } else {
                LOG.warn("{}: no intact {}, so its topic is unknown", folder, PartitionMetadataFile.NAME);
            }
        } else if (lacksSegments(partition.get(), folder)) {
            LOG.warn("{}: no segment is left, so the folder does not count as a log", folder);
        } else {
            logs.add(new FoundLog(partition.get(), topicId.get(), folder));
            return;
        }
        directory.strays().keep(partition.get(), folder);
    }

    /** Whether a power failure has come before the partition's first record. */
    private boolean isNewAndEmpty(TopicPartition partition, Path folder) throws IOException {
        return !cleanBefore
                && context.checkpoints().recoveryPoint(partition) == 0
                && directory.strays().isEmpty(folder);
    }

    /** Whether the folder has wrongly lost all segments. A log that crashed while it restarted at a later offset may have none. */
    private boolean lacksSegments(TopicPartition partition, Path folder) throws IOException {
        long start = context.checkpoints().logStart(partition);
        boolean wasEmptied = start > 0 && start >= context.checkpoints().recoveryPoint(partition);
        return !wasEmptied && context.disk().names(folder).stream().noneMatch(name -> name.contains(SegmentFiles.LOG));
    }
}
