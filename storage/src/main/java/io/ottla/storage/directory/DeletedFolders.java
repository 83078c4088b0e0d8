package io.ottla.storage.directory;

import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.PartitionFolder;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;

/** Removes folders from a log directory. A log's folder is renamed at once, and its files go once that rename is durable. Any thread. */
public final class DeletedFolders {
    private final Disk disk;
    private final Path path;
    private final AtomicLong renames = new AtomicLong();
    private final AtomicLong forcedRenames = new AtomicLong();

    DeletedFolders(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** Renames a log's folder, and returns the deletion of its files. */
    Deletion rename(TopicPartition partition, Path folder) {
        Path doomed = path.resolve(PartitionFolder.deletedName(partition));
        try {
            disk.rename(folder, doomed);
        } catch (IOException failure) {
            throw new StorageException(folder + ": the partition cannot be deleted", failure);
        }
        long number = renames.incrementAndGet();
        return new Deletion(doomed.toString(), 0, () -> {
            forceRenames(number);
            deletionOf(doomed).run();
        });
    }

    /** Returns once no power failure can bring back a folder that was deleted so far. */
    public void force() {
        forceRenames(renames.get());
    }

    /** Makes the renames of deleted folders durable, up to this one. The partitions of a deleted topic share the fsync. */
    private void forceRenames(long number) {
        synchronized (forcedRenames) {
            if (forcedRenames.get() < number) {
                long covered = renames.get();
                try {
                    disk.syncDirectory(path);
                } catch (IOException failure) {
                    throw new StorageException(path + ": a partition cannot be deleted", failure);
                }
                forcedRenames.set(covered);
            }
        }
    }

    Deletion deletionOf(Path doomed) {
        return new Deletion(doomed.toString(), 0, () -> {
            try {
                deleteNow(doomed);
            } catch (IOException failure) {
                throw new StorageException(doomed + ": cannot be deleted", failure);
            }
        });
    }

    /** Deletes subfolders too, but not what a symbolic link among the entries points to. A missing folder counts as deleted. */
    void deleteNow(Path folder) throws IOException {
        List<DirectoryEntry> entries;
        try {
            entries = disk.list(folder);
        } catch (NoSuchFileException removedByHand) {
            return;
        }
        for (DirectoryEntry entry : entries) {
            try {
                disk.delete(folder.resolve(entry.name()));
            } catch (DirectoryNotEmptyException subfolder) {
                deleteNow(folder.resolve(entry.name()));
            }
        }
        disk.delete(folder);
    }
}
