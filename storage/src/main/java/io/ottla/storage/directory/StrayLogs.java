package io.ottla.storage.directory;

import io.ottla.storage.LogContext;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs of a directory that no replica claims. They are renamed, so that they are not loaded as partitions. They are kept for a while,
 * because the metadata may be an old one from a backup, or the folders may have been copied here.
 *
 * <p>Methods may be called from any thread.
 */
public final class StrayLogs {
    private static final Logger LOG = LoggerFactory.getLogger(StrayLogs.class);
    private static final Pattern FILE_OF_A_LOG = Pattern.compile(
            "\\d{20}\\..+|.+\\.tmp|partition\\.metadata|leader-epoch-checkpoint|log-notes|arrival-times|moved-from");

    private final LogDirectory directory;
    private final LogContext context;

    StrayLogs(LogDirectory directory, LogContext context) {
        this.directory = directory;
        this.context = context;
    }

    /**
     * Turns a log that was found and is not open into a stray log. Its new name has the time, for {@link #deleteOlderThan}. A log without
     * records is deleted at once.
     */
    public void setAside(FoundLog unclaimed, long nowMs) {
        directory.takeOut(unclaimed);
        rename(
                unclaimed.partition(),
                unclaimed.path(),
                PartitionFolder.strayName(unclaimed.partition(), Instant.ofEpochMilli(nowMs)));
    }

    /**
     * Counts the logs that were set aside since this time among the {@link #cutTails}, so that the node warns of them. The metadata has
     * gone back, and may have forgotten their topics.
     */
    public void markAsCutSince(Instant time) {
        try {
            for (DirectoryEntry entry : context.disk().list(context.root())) {
                String name = entry.name();
                if (!PartitionFolder.isCutTail(name)
                        && PartitionFolder.straySince(name)
                                .filter(time::isBefore)
                                .isPresent()) {
                    Path marked = context.root().resolve(PartitionFolder.asCutTail(name));
                    context.disk().rename(context.root().resolve(name), marked);
                    context.disk().syncDirectory(context.root());
                    context.cutTails().add(marked);
                    LOG.warn(
                            "{}: the metadata has gone back, and may have forgotten this log. It is now {}",
                            name,
                            marked);
                }
            }
        } catch (IOException failure) {
            throw new StorageException(context.root() + ": unclaimed logs cannot be renamed", failure);
        }
    }

    /** Turns an unfinished copy into a stray log, because its source is not on this node. */
    public void setAside(FoundFuture unclaimed, long nowMs) {
        directory.futures().forget(unclaimed);
        String name = unclaimed.path().getFileName().toString();
        TopicPartition partition =
                PartitionFolder.parse(name.substring(0, name.lastIndexOf('.'))).orElseThrow();
        rename(partition, unclaimed.path(), PartitionFolder.strayName(partition, Instant.ofEpochMilli(nowMs)));
    }

    /** Keeps a duplicate log, or one with an unknown topic id, as a stray log until an operator deletes it. */
    void keep(TopicPartition partition, Path folder) {
        rename(partition, folder, PartitionFolder.strayName(partition));
    }

    /** The folders with committed records that replicas have truncated (safety rule R12), in order. Reads no file. */
    public List<Path> cutTails() {
        return context.cutTails().stream().sorted().toList();
    }

    /** Drops the folders from {@link #cutTails} that were deleted or moved away. */
    public void forgetRemovedTails() {
        context.cutTails().removeIf(folder -> !context.disk().exists(folder));
    }

    /** The size of all stray logs. Lists their folders. */
    public long bytes() {
        long bytes = 0;
        try {
            for (DirectoryEntry entry : context.disk().list(context.root())) {
                if (entry.directory() && PartitionFolder.isStray(entry.name())) {
                    bytes += context.disk().list(context.root().resolve(entry.name())).stream()
                            .mapToLong(DirectoryEntry::bytes)
                            .sum();
                }
            }
        } catch (IOException failure) {
            LOG.debug("{}: a stray log was removed meanwhile, or cannot be listed", context.root(), failure);
        }
        return bytes;
    }

    /** Deletes the logs that have been unclaimed since before this time. */
    public void deleteOlderThan(long beforeMs) {
        try {
            for (DirectoryEntry entry : context.disk().list(context.root())) {
                Optional<Instant> since = PartitionFolder.straySince(entry.name());
                if (entry.directory() && since.isPresent() && since.get().toEpochMilli() < beforeMs) {
                    LOG.warn("{}: deleted the log, unclaimed since {}", entry.name(), since.get());
                    directory.deletedFolders().deleteNow(context.root().resolve(entry.name()));
                }
            }
        } catch (IOException failure) {
            throw new StorageException(context.root() + ": unclaimed logs cannot be deleted", failure);
        }
    }

    private void rename(TopicPartition partition, Path folder, String name) {
        try {
            // A folder without records is deleted. Records that were never flushed were never promised to be durable.
            if (isEmpty(folder)) {
                directory.deletedFolders().deleteNow(folder);
                return;
            }
            LOG.warn(
                    "{}: no replica claims this log of {}. It is kept as {} {}. {}",
                    folder,
                    partition,
                    name,
                    PartitionFolder.straySince(name).isPresent()
                            ? "until ottla.unclaimed.logs.retention.ms has passed"
                            : "until you delete it",
                    PartitionFolder.HOW_TO_READ_STRAY);
            context.disk().rename(folder, context.root().resolve(name));
            context.disk().syncDirectory(context.root());
        } catch (IOException failure) {
            throw new StorageException(folder + ": the partition cannot be renamed", failure);
        }
    }

    /** Whether the folder has no records, and no foreign files. */
    boolean isEmpty(Path folder) throws IOException {
        return context.disk().list(folder).stream().allMatch(StrayLogs::isOwnAndWithoutRecords);
    }

    private static boolean isOwnAndWithoutRecords(DirectoryEntry entry) {
        boolean hasRecords = entry.name().contains(SegmentFiles.LOG) && entry.bytes() > 0;
        return !entry.directory()
                && !hasRecords
                && FILE_OF_A_LOG.matcher(entry.name()).matches();
    }
}
