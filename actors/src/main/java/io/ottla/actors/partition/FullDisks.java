package io.ottla.actors.partition;

import io.ottla.actors.partition.state.DiskRoom;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which log directories of this node are full. The first refused write notifies all replicas in the directory, so that they leave
 * their ISRs (safety rule R7). Replicas of {@code ServiceTopics} may use the disk reserve, so they go on until one of their own writes is
 * refused (R13). Only full disks are measured. Thread-safe.
 */
public final class FullDisks {
    private static final Logger LOG = LoggerFactory.getLogger(FullDisks.class);

    private final Collection<PartitionHandle> replicas;

    /** Every directory that has been full. */
    private final ConcurrentMap<LogDirectory, Watched> disks = new ConcurrentHashMap<>();

    /** {@code replicas} is a live view of the node's replicas. */
    FullDisks(Collection<PartitionHandle> replicas) {
        this.replicas = replicas;
    }

    /** The directories that are full. */
    public List<Path> directories() {
        return disks.values().stream()
                .filter(disk -> disk.full)
                .map(disk -> disk.home.directory().path())
                .sorted()
                .toList();
    }

    /** The size of the stray logs in a full directory, as last measured. */
    public long strayBytes(Path directory) {
        return disks.values().stream()
                .filter(disk -> disk.home.directory().path().equals(directory))
                .mapToLong(disk -> disk.strayBytes)
                .sum();
    }

    /** Measures each full disk on its own thread. To be called about once a second, with the {@code Uptime}. */
    public void measure(long nowMs) {
        for (Watched disk : disks.values()) {
            if ((disk.full || disk.fullForServices) && disk.measuring.compareAndSet(false, true)) {
                disk.home.threads().disk().execute(() -> disk.measure(nowMs));
            }
        }
    }

    boolean hasRoom(LogDirectory directory, boolean ofService) {
        Watched disk = disks.get(directory);
        return disk == null || !(ofService ? disk.fullForServices : disk.full);
    }

    /** A write to this directory was refused for lack of space. */
    void refused(ReplicaLocation home, boolean ofService, long nowMs) {
        disks.computeIfAbsent(home.directory(), _ -> new Watched(home)).refused(ofService, nowMs);
    }

    private final class Watched {
        private final ReplicaLocation home;
        private final DiskRoom room = new DiskRoom();
        private final DiskRoom roomOfServices = new DiskRoom();
        private final AtomicBoolean measuring = new AtomicBoolean();
        private volatile boolean full;
        private volatile boolean fullForServices;
        private volatile long strayBytes;
        private boolean unreadable;

        Watched(ReplicaLocation home) {
            this.home = home;
        }

        synchronized void refused(boolean ofService, long nowMs) {
            if (ofService && roomOfServices.refused(nowMs)) {
                fullForServices = true;
                tellReplicas();
            }
            if (room.refused(nowMs)) {
                LOG.warn(
                        "the log directory {} is full: its replicas leave their ISRs where others have room;"
                                + " free some space or lower the retention",
                        home.directory().path());
                changed(true);
            }
        }

        void measure(long nowMs) {
            try {
                measured(home.directory().usableBytes(), home.directory().totalBytes(), nowMs);
                strayBytes = home.directory().strays().bytes();
                unreadable = false;
            } catch (StorageException failure) {
                if (!unreadable) {
                    LOG.warn("cannot measure the full log directory; it counts as full until that works", failure);
                }
                unreadable = true;
            } finally {
                measuring.set(false);
            }
        }

        private synchronized void measured(long usableBytes, long totalBytes, long nowMs) {
            // Service topics need only half of the reserve to be free, which is a quarter of the margin.
            if (roomOfServices.measured(4 * usableBytes, totalBytes, nowMs)) {
                fullForServices = false;
                tellReplicas();
            }
            if (room.measured(usableBytes, totalBytes, nowMs)) {
                LOG.info(
                        "the log directory {} has room again: {} bytes are free",
                        home.directory().path(),
                        usableBytes);
                changed(false);
            }
        }

        private void changed(boolean isFull) {
            full = isFull;
            tellReplicas();
        }

        private void tellReplicas() {
            for (PartitionHandle replica : replicas) {
                if (home.directory().path().equals(replica.directory())) {
                    replica.tell(new Partition.RoomChanged());
                }
            }
        }
    }
}
