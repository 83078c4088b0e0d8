package io.ottla.storage.directory;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskWatch;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Names the folders of the logs that are new in a log directory. Any thread. */
final class NewFolders {
    private final Disk disk;
    private final Path path;
    private final StrayLogs strays;
    private final Set<TopicPartition> denied;

    /** {@code denied} has the partitions whose folders could not be read at the start. */
    NewFolders(Disk disk, Path path, StrayLogs strays, Set<TopicPartition> denied) {
        this.disk = disk;
        this.path = path;
        this.strays = strays;
        this.denied = denied;
    }

    /** Puts a folder at a path. */
    interface FolderMaker {
        void make(Path folder) throws IOException;
    }

    /** Gives a partition a folder that no other topic has. A volume that ignores case takes {@code Orders-0} for {@code orders-0}. */
    synchronized Path make(TopicPartition partition, Uuid topicId, FolderMaker maker) throws IOException {
        Path folder = path.resolve(PartitionFolder.name(partition));
        for (int taken = 1; disk.exists(folder) && !isSpelledSo(folder); taken++) {
            folder = path.resolve(PartitionFolder.name(partition, taken));
        }
        Path free = folder;
        if (disk.exists(free)) {
            clear(free, partition, topicId);
        }
        DiskWatch.whileClientsWait(() -> maker.make(free));
        return free;
    }

    private boolean isSpelledSo(Path folder) throws IOException {
        return disk.names(path).contains(String.valueOf(folder.getFileName()));
    }

    /** The folder is left from a failed creation, or was put here while the node ran. That of another topic is set aside. */
    private void clear(Path folder, TopicPartition partition, Uuid topicId) throws IOException {
        if (denied.contains(partition)) {
            // Its topic id is unknown, so it may hold the records of an earlier topic of this name.
            throw new StorageException(
                    folder + ": permission denied; make the node's user its owner, and restart the node");
        }
        if (!PartitionMetadataFile.read(disk, folder).orElse(topicId).equals(topicId)) {
            strays.keep(partition, folder);
        }
    }
}
