package io.ottla.actors.cleaning;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.time.ClusterClock;
import io.ottla.limits.heap.Allowance;
import io.ottla.limits.heap.HeapShare;
import io.ottla.storage.cleaning.CompactionResult;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the dirtiest log and compacts it; on a cleaner's thread. */
final class CleaningRound implements Supplier<Boolean> {
    private static final Logger LOG = LoggerFactory.getLogger(CleaningRound.class);
    private static final Allowance KEY_MAPS =
            new Allowance(HeapShare.COMPACTION_KEYS, HeapShare.COMPACTION_KEYS.bytes());

    /** Holds a key with the most versions. */
    private static final long LEAST_MAP_BYTES = 2 << 20;

    private final PartitionRegistry partitions;
    private final Supplier<MetadataImage> metadata;
    private final Claims claims;
    private final CleanerSettings settings;
    private final ClusterClock clock;
    private final BooleanSupplier stopped;

    CleaningRound(
            PartitionRegistry partitions,
            Supplier<MetadataImage> metadata,
            Claims claims,
            CleanerSettings settings,
            ClusterClock clock,
            BooleanSupplier stopped) {
        this.partitions = partitions;
        this.metadata = metadata;
        this.claims = claims;
        this.settings = settings;
        this.clock = clock;
        this.stopped = stopped;
    }

    /** Returns whether a log was due, so that it is worth to look for another at once. */
    @Override
    public Boolean get() {
        Optional<PartitionHandle> claimed = claims.claimDirtiest(partitions.all(), clock.millis(), settings.backoff());
        if (claimed.isEmpty()) {
            return false;
        }
        PartitionHandle replica = claimed.get();
        WorkWatch watch = replica.work().compaction();
        watch.began();
        try {
            compact(replica, watch);
            return true;
        } catch (CancellationException stopping) {
            return false;
        } catch (RuntimeException | Error failure) {
            // Errors too, such as a codec that cannot be loaded: this log would be chosen again, and no other ever.
            claims.failed(replica, failure, settings.backoff());
            return true;
        } finally {
            watch.ended();
            claims.release(replica);
        }
    }

    /**
     * Whether every replica has what a compaction reads that has begun. One that missed a tombstone or a marker for good would serve
     * deleted keys and aborted records.
     */
    private boolean allReplicasAreInSync(PartitionHandle replica) {
        return metadata.get()
                .topics()
                .topic(replica.id().topicId())
                .flatMap(topic -> topic.partition(replica.id().partition()))
                .filter(partition -> partition.isr().containsAll(partition.replicas()))
                .isPresent();
    }

    private void compact(PartitionHandle replica, WorkWatch watch) {
        ReplicaOwner owner = new ReplicaOwner(replica);
        LogCompaction compaction = owner.start(clock.millis()).orElse(null);
        if (compaction == null) {
            claims.wasVoid(replica, settings.backoff());
            return;
        }
        if (!allReplicasAreInSync(replica)) {
            compaction.keepDeletions();
        }
        compaction.stampFrom(clock.forStamps().millis());
        long startMs = clock.millis();
        CompactionResult result = run(compaction, owner, watch);
        if (compaction.foundDiskFull()) {
            claims.foundDiskFull(replica, settings.backoff());
        } else if (result.isVoid()) {
            LOG.info("{}: the log changed during compaction; retrying later", replica.id());
            claims.wasVoid(replica, settings.backoff());
        } else {
            claims.succeeded(replica);
            LOG.info(
                    "{}: compacted to offset {}, from {} to {} bytes, {} records read, {} new keys, {} ms",
                    replica.id(),
                    result.endOffset(),
                    result.bytesBefore(),
                    result.bytesAfter(),
                    result.recordsRead(),
                    result.keys(),
                    clock.millis() - startMs);
        }
    }

    /** A smaller key map only makes the compaction end earlier in the log. The next one goes on from there. */
    private CompactionResult run(LogCompaction compaction, ReplicaOwner owner, WorkWatch watch) {
        CompactionOptions most = settings.options();
        long mapBytes = KEY_MAPS.takeUpTo(most.mapBytes(), LEAST_MAP_BYTES);
        try {
            return compaction.run(
                    new CompactionOptions(mapBytes, most.mapLoadFactor(), most.bufferBytes()),
                    new CleaningPace(settings.bytesPerSecond(), stopped, watch),
                    owner);
        } finally {
            KEY_MAPS.giveBack(mapBytes);
        }
    }
}
