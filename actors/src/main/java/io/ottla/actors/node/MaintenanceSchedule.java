package io.ottla.actors.node;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.limits.heap.HeapAccount;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Schedules the node's housekeeping: retention every {@code log.retention.check.interval.ms}, checkpoints every
 * {@code log.flush.offset.checkpoint.interval.ms}, follower lag checks twice per {@code replica.lag.time.max.ms}, and
 * producer expiry every {@code producer.id.expiration.check.interval.ms}. All partitions share one monotonic clock, so
 * an idle partition needs no timer (safety rule R8).
 */
final class MaintenanceSchedule {
    private static final String PRODUCERS_INTERVAL = "producer.id.expiration.check.interval.ms";
    private static final String PRODUCERS_EXPIRY = "producer.id.expiration.ms";

    /** On a full disk, deleting records or lowering a retention must free space soon (safety rule R13). */
    private static final long RETENTION_WHILE_FULL_MS = 5_000;

    /** A heap that fills, or a shorter expiry, must free the memory of idle producers soon (safety rule P2). */
    private static final long PRODUCERS_WHILE_CROWDED_MS = 2_000;

    private final BrokerParts parts;
    private final LongSupplier elapsedMs;
    private long retentionDueMs;
    private long checkpointDueMs;
    private long followersDueMs;
    private long producersDueMs;
    private long producerExpiryMs;

    /** A schedule by a clock that never goes back, in milliseconds. */
    MaintenanceSchedule(BrokerParts parts, LongSupplier elapsedMs) {
        this.parts = parts;
        this.elapsedMs = elapsedMs;
        long now = elapsedMs.getAsLong();
        BrokerSettings settings = parts.settings().get();
        retentionDueMs = after(now, settings.getLong("log.initial.task.delay.ms"));
        checkpointDueMs = now + settings.getInt("log.flush.offset.checkpoint.interval.ms");
        followersDueMs = now + settings.getLong("replica.lag.time.max.ms") / 2;
        producersDueMs = now + settings.getInt(PRODUCERS_INTERVAL);
    }

    /** Adds without overflow: an interval of {@link Long#MAX_VALUE} means never. */
    private static long after(long now, long intervalMs) {
        return now + Math.min(intervalMs, Long.MAX_VALUE - now);
    }

    /** Marks the retention check as begun before it is sent, so that a replica which never handles it raises a warning. */
    private static void maintain(PartitionHandle replica, long timeMs) {
        if (replica.view() != null) {
            replica.work().retention().began();
        }
        replica.tell(new Partition.Maintain(timeMs));
    }

    /** Does what is due. */
    void run(LocalReplicas replicas) {
        long now = elapsedMs.getAsLong();
        BrokerSettings settings = parts.settings().get();
        long time = parts.clock().millis();
        parts.partitions().fullDisks().measure(now);
        parts.disks().tend();
        if (!parts.partitions().fullDisks().directories().isEmpty()) {
            retentionDueMs = Math.min(retentionDueMs, now + RETENTION_WHILE_FULL_MS);
        }
        if (now >= retentionDueMs) {
            retentionDueMs = after(now, settings.getLong("log.retention.check.interval.ms"));
            List<PartitionHandle> due = List.copyOf(replicas.all());
            CompletionStage<?> _ = parts.partitions()
                    .unfinishedJobs()
                    .refresh()
                    .thenRun(() -> due.forEach(replica -> maintain(replica, time)));
            parts.disks().retryDeletions();
            long keepMs = settings.getLong("ottla.unclaimed.logs.retention.ms");
            if (keepMs >= 0) {
                parts.disks().deleteUnclaimedSince(time - keepMs);
            }
        }
        long silenceMs = settings.getInt(PRODUCERS_EXPIRY);
        if (silenceMs < producerExpiryMs || HeapAccount.OF_PROCESS.pressure() > 0) {
            producersDueMs = Math.min(producersDueMs, now + PRODUCERS_WHILE_CROWDED_MS);
        }
        producerExpiryMs = silenceMs;
        if (now >= producersDueMs) {
            producersDueMs = now + settings.getInt(PRODUCERS_INTERVAL);
            replicas.all().forEach(replica -> replica.tell(new Partition.ExpireProducers(time, silenceMs)));
        }
        if (now >= followersDueMs) {
            followersDueMs = now + settings.getLong("replica.lag.time.max.ms") / 2;
            replicas.checkFollowers();
        }
        if (now >= checkpointDueMs) {
            checkpointDueMs = now + settings.getInt("log.flush.offset.checkpoint.interval.ms");
            parts.disks().checkpoint();
        }
    }
}
