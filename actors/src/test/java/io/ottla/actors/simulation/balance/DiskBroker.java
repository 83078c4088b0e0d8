package io.ottla.actors.simulation.balance;

import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.actors.controller.LoadReport.ReplicaLoad;
import io.ottla.actors.controller.LoadReport.TopicLoad;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;

/** A broker as its disks and the bytes of its replicas. */
final class DiskBroker {
    final int id;
    final Optional<String> rack;
    final List<Disk> disks = new ArrayList<>();
    final Map<TopicIdPartition, Replica> replicas = new LinkedHashMap<>();
    final Map<TopicPartition, Disk> wishes = new HashMap<>();
    UUID incarnation = new UUID(0, 0);
    boolean up;

    /** What it reports as written to each partition in a second. */
    ToLongFunction<TopicIdPartition> rate = partition -> 0;

    /** A log directory on a volume of its own. */
    final class Disk {
        final String path = "/disk" + disks.size();
        final long totalBytes;
        long otherBytes;
        boolean failed;
        boolean holdsJournal;

        Disk(long totalBytes) {
            this.totalBytes = totalBytes;
        }

        long usedBytes() {
            long used = otherBytes;
            for (Replica replica : replicas.values()) {
                used += (replica.disk == this ? replica.bytes : 0) + (replica.movingTo == this ? replica.copied : 0);
            }
            return used;
        }

        double percent() {
            return 100.0 * usedBytes() / totalBytes;
        }
    }

    /** A replica's log, and its copy in another directory. */
    static final class Replica {
        Disk disk;
        long bytes;
        Disk movingTo;
        long copied;
        boolean movedByBalancer;
        boolean offline;
    }

    DiskBroker(int id, Optional<String> rack, long... diskBytes) {
        this.id = id;
        this.rack = rack;
        LongStream.of(diskBytes).forEach(bytes -> disks.add(new Disk(bytes)));
    }

    Disk disk(String path) {
        return disks.stream().filter(disk -> disk.path.equals(path)).findAny().orElseThrow();
    }

    /** Creates and deletes replicas as the metadata says. */
    void follow(MetadataImage image) {
        Set<TopicIdPartition> assigned = new LinkedHashSet<>();
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().stream()
                    .filter(partition -> partition.replicas().contains(id))
                    .forEach(one -> assigned.add(new TopicIdPartition(topic.id(), one.partition(), topic.name())));
        }
        replicas.keySet().retainAll(assigned);
        assigned.removeAll(replicas.keySet());
        for (TopicIdPartition partition : assigned) {
            Replica replica = new Replica();
            Disk wished = wishes.remove(partition.topicPartition());
            replica.disk = wished != null ? wished : disks.get(replicas.size() % disks.size());
            replicas.put(partition, replica);
        }
    }

    void place(ReplicaDirectory wanted) {
        TopicPartition partition = new TopicPartition(wanted.topic(), wanted.partition());
        Disk disk = disk(wanted.path());
        replicas.entrySet().stream()
                .filter(entry -> entry.getKey().topicPartition().equals(partition))
                .map(Map.Entry::getValue)
                .findAny()
                .ifPresentOrElse(
                        replica -> {
                            replica.movingTo = replica.disk == disk ? null : disk;
                            replica.copied = 0;
                            replica.movedByBalancer = true;
                        },
                        () -> wishes.put(partition, disk));
    }

    /** Copies so many bytes of each replica that moves between its directories. */
    void copyWithin(long bytes) {
        for (Replica replica : replicas.values()) {
            if (replica.movingTo != null) {
                replica.copied += bytes;
                if (replica.copied >= replica.bytes) {
                    replica.disk = replica.movingTo;
                    replica.movingTo = null;
                }
            }
        }
    }

    /** Its report, with the size that {@code bytes} gives each replica. */
    LoadReport report(long sequenceNr, ToLongFunction<TopicIdPartition> bytes) {
        return new LoadReport(
                id,
                incarnation,
                sequenceNr,
                disks.stream()
                        .map(disk -> new DirectoryLoad(
                                disk.path,
                                disk.totalBytes,
                                disk.totalBytes - disk.usedBytes(),
                                disk.failed,
                                false,
                                disk.holdsJournal))
                        .toList(),
                replicas.entrySet().stream()
                        .map(entry -> new TopicLoad(
                                entry.getKey().topicId(),
                                List.of(new ReplicaLoad(
                                        entry.getKey().partition(),
                                        disks.indexOf(entry.getValue().disk),
                                        disks.indexOf(entry.getValue().movingTo),
                                        entry.getValue().movedByBalancer,
                                        bytes.applyAsLong(entry.getKey()),
                                        rate.applyAsLong(entry.getKey()),
                                        entry.getValue().offline))))
                        .toList());
    }
}
