package io.ottla.actors.node;

import io.ottla.actors.controller.BrokerLink.ReplicaDirectory;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.MovePace;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.storage.directory.FoundFuture;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Starts the moves of replicas between this node's log directories (KIP-113). Part of {@link NodeActor}, on its thread. */
final class ReplicaMoves {
    private final BrokerParts parts;
    private final MovePace pace;
    private final MovePace balancerPace;

    /** The replicas here whose last move was the balancer's. */
    private final Set<PartitionHandle> balanced = new HashSet<>();

    ReplicaMoves(BrokerParts parts) {
        this.parts = parts;
        this.pace = new MovePace(parts.disks().moves(), this::bytesPerSecond);
        this.balancerPace = new MovePace(
                parts.disks().moves(),
                () -> Math.min(
                        bytesPerSecond(),
                        parts.partitions().moveRates().incoming(parts.settings().get())));
    }

    private long bytesPerSecond() {
        return parts.settings().get().getLong("replica.alter.log.dirs.io.max.bytes.per.second");
    }

    /** Begins moves under the balancer's throttle. */
    void balance(List<ReplicaDirectory> wanted, MetadataImage image) {
        wanted.forEach(one -> begin(new TopicPartition(one.topic(), one.partition()), one.path(), image, balancerPace));
    }

    boolean isOfBalancer(PartitionHandle replica) {
        return balanced.contains(replica);
    }

    /** Begins these moves; completes with what became of each. */
    CompletionStage<Map<TopicPartition, Errors>> begin(Map<TopicPartition, String> wanted, MetadataImage image) {
        Map<TopicPartition, CompletableFuture<Errors>> begun = new HashMap<>();
        wanted.forEach((partition, path) -> begun.put(partition, begin(partition, path, image, pace)));
        return CompletableFuture.allOf(begun.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<TopicPartition, Errors> outcome = new HashMap<>();
                    begun.forEach((partition, stage) -> outcome.put(partition, stage.join()));
                    return outcome;
                });
    }

    /** Goes on with a move that the last stop of the node interrupted. */
    void resume(PartitionHandle replica) {
        parts.disks()
                .unfinishedMove(replica.id())
                .ifPresent(left -> replica.tell(
                        new Partition.Move(left.getKey().home(), pace, Optional.of(left.getValue()), _ -> {})));
    }

    /**
     * Forgets a replica that leaves, and deletes the copy of its unfinished move. A later replica of the partition must not resume that
     * copy.
     */
    void forget(PartitionHandle replica) {
        balanced.remove(replica);
        parts.disks().unfinishedMove(replica.id()).ifPresent(ReplicaMoves::discard);
    }

    private static void discard(Map.Entry<DiskOfNode, FoundFuture> left) {
        DiskOfNode disk = left.getKey();
        disk.threads().disk().execute(disk.directory().futures().discard(left.getValue()));
    }

    private CompletableFuture<Errors> begin(
            TopicPartition partition, String path, MetadataImage image, MovePace speed) {
        Optional<Path> wanted = absolute(path);
        Optional<DiskOfNode> disk = wanted.flatMap(parts.disks()::find);
        if (disk.isEmpty()) {
            boolean absent = wanted.filter(parts.disks()::isAbsent).isPresent();
            return done(absent ? Errors.KAFKA_STORAGE_ERROR : Errors.LOG_DIR_NOT_FOUND);
        }
        if (disk.get().hasFailed()) {
            return done(Errors.KAFKA_STORAGE_ERROR);
        }
        if (image.topics()
                .topic(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()))
                .isEmpty()) {
            return done(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionHandle replica = parts.partitions().find(partition);
        boolean isThere = replica != null && disk.get().directory().path().equals(replica.directory());
        if (!isThere && disk.get().isCordoned(parts.settings().get())) {
            return done(Errors.INVALID_REPLICA_ASSIGNMENT);
        }
        if (replica == null) {
            parts.disks().prefer(partition, disk.get());
            return done(Errors.REPLICA_NOT_AVAILABLE);
        }
        // Delete the copy that an interrupted move has left in any other directory.
        parts.disks()
                .unfinishedMove(replica.id())
                .filter(left -> left.getKey() != disk.get())
                .ifPresent(ReplicaMoves::discard);
        if (speed == balancerPace) {
            balanced.add(replica);
        } else {
            balanced.remove(replica);
        }
        CompletableFuture<Errors> begun = new CompletableFuture<>();
        replica.tell(new Partition.Move(disk.get().home(), speed, Optional.empty(), begun::complete));
        return begun;
    }

    /** Accepts only absolute paths, as Kafka does. */
    private static Optional<Path> absolute(String path) {
        try {
            return Optional.of(Path.of(path)).filter(Path::isAbsolute);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private static CompletableFuture<Errors> done(Errors error) {
        return CompletableFuture.completedFuture(error);
    }
}
