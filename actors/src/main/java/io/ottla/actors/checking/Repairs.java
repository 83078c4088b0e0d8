package io.ottla.actors.checking;

import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.retry.Backoff;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.segment.Hole;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the segments that readers have stumbled over, and fills holes from the other replicas. It blocks. One thread at a time. */
final class Repairs {
    private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);
    private static final Backoff RETRIES = new Backoff(1_000, 15_000);
    private static final long BYTES_PER_SECOND = 200L << 20;

    /** Readers may go on failing for a reason that no check finds. */
    private static final long AFTER_FALSE_ALARM_MS = 30_000;

    private static final long AFTER_DENIAL_MS = 2_000;

    /** Reading damaged files again takes at most this fraction of the time. */
    private static final int PAUSES_PER_RECHECK = 10;

    private final int nodeId;
    private final PartitionRegistry partitions;
    private final MetadataCache metadata;
    private final OtherReplicas others;
    private final CheckTools tools;
    private final Map<PartitionHandle, Long> calmUntilMs = new HashMap<>();
    private final Map<PartitionHandle, Retry> retries = new HashMap<>();
    private final Set<PartitionHandle> failedToCompact = new HashSet<>();

    private final Map<PartitionHandle, Lacking> lacking = new HashMap<>();

    /** This leader has served the records below the offset, and then failed to. */
    private record Lacking(int leader, long offset) {}

    private record Retry(long pauseMs, long dueMs, long recheckMs) {}

    Repairs(int nodeId, PartitionRegistry partitions, MetadataCache metadata, OtherReplicas others, CheckTools tools) {
        this.nodeId = nodeId;
        this.partitions = partitions;
        this.metadata = metadata;
        this.others = others;
        this.tools = tools;
    }

    /** What there is to do now; nothing as a rule. Does not block. */
    List<Runnable> find() {
        long nowMs = Uptime.ms();
        calmUntilMs.values().removeIf(untilMs -> nowMs >= untilMs);
        List.copyOf(retries.keySet()).stream()
                .filter(replica -> !needsOthers(replica))
                .forEach(this::forget);
        failedToCompact.removeIf(replica ->
                replica.view() == null || !replica.work().compaction().isFailing());
        List<Runnable> jobs = new ArrayList<>();
        for (PartitionHandle replica : partitions.all()) {
            if (!calmUntilMs.containsKey(replica)) {
                replica.work()
                        .takeSuspect()
                        .ifPresent(offset -> jobs.add(guarded(replica, () -> checkSuspect(replica, offset))));
            }
            if (replica.work().compaction().isFailing() && replica.view() != null && failedToCompact.add(replica)) {
                jobs.add(guarded(
                        replica,
                        () -> checkAll(replica, CheckTools.segments(replica).keySet())));
            }
            Retry retry = retries.get(replica);
            if (needsOthers(replica) && (retry == null || nowMs >= retry.dueMs())) {
                jobs.add(guarded(replica, () -> repair(replica)));
            }
        }
        return jobs;
    }

    private static boolean needsOthers(PartitionHandle replica) {
        return !CheckTools.holes(replica).isEmpty()
                || (replica.view() != null && replica.work().awaitsProofBelow() != ReplicaWork.NO_PROOF);
    }

    private void forget(PartitionHandle whole) {
        retries.remove(whole);
        lacking.remove(whole);
        whole.work().unfillable(false);
        whole.work().proofFailed(false);
        whole.work().wholeSource(ReplicaWork.NO_SOURCE);
    }

    private static Runnable guarded(PartitionHandle replica, Runnable job) {
        return () -> {
            try {
                job.run();
            } catch (StorageException failure) {
                LOG.warn("{}: cannot check or repair the log", replica.id().topicPartition(), failure);
            }
        };
    }

    private void checkSuspect(PartitionHandle replica, long offset) {
        List<Hole> before = CheckTools.holes(replica);
        calmUntilMs.put(replica, Uptime.ms() + AFTER_FALSE_ALARM_MS);
        try {
            tools.check(replica, offset, tools.pace(BYTES_PER_SECOND));
            tools.repair(replica, tools.pace(BYTES_PER_SECOND))
                    .ifPresent(repair -> checkAll(replica, repair.findUnreadableIndexes()));
        } catch (StorageException failure) {
            if (!DiskErrors.isDenied(failure)) {
                throw failure;
            }
            replica.work().reading().failed(failure);
            replica.work().suspect(offset);
            calmUntilMs.put(replica, Uptime.ms() + AFTER_DENIAL_MS);
            return;
        }
        replica.work().reading().succeeded();
        if (!CheckTools.holes(replica).equals(before)) {
            calmUntilMs.remove(replica);
        }
    }

    private void checkAll(PartitionHandle replica, Collection<Long> segments) {
        IoThrottle pace = tools.pace(BYTES_PER_SECOND);
        segments.forEach(base -> tools.check(replica, base, pace));
    }

    private void repair(PartitionHandle replica) {
        Retry last = retries.get(replica);
        long pauseMs = RETRIES.nextMs(last == null ? 0 : last.pauseMs());
        long beganMs = Uptime.ms();
        long recheckMs = last == null ? beganMs : last.recheckMs();
        retries.put(replica, new Retry(pauseMs, beganMs + pauseMs, recheckMs));
        if (beganMs >= recheckMs) {
            // The file may have been put back since the damage was noted.
            checkAll(replica, damagedSegments(replica));
            retries.put(
                    replica,
                    new Retry(pauseMs, beganMs + pauseMs, beganMs + PAUSES_PER_RECHECK * (Uptime.ms() - beganMs)));
        }
        if (replica.logConfig().filter(config -> !config.isCompacted()).isPresent()) {
            tools.repair(replica, tools.pace(BYTES_PER_SECOND)).ifPresent(repair -> fill(replica, repair));
        }
        if (replica.needsCopy()) {
            tools.repair(replica, tools.pace(BYTES_PER_SECOND)).ifPresent(repair -> proveLeader(replica, repair));
        }
    }

    /** The log may hold the last copy of records, so it asks to be copied only when its leader has served them all. */
    private void proveLeader(PartitionHandle replica, LogRepair repair) {
        int leader = replica.in(metadata.image()).map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER);
        if (leader == replica.work().wholeSource()) {
            return;
        }
        replica.work().wholeSource(ReplicaWork.NO_SOURCE);
        if (leader == nodeId || leader == PartitionImage.NO_LEADER) {
            return;
        }
        Lacking before = lacking.remove(replica);
        long from = before != null && before.leader() == leader ? before.offset() : 0;
        long below = CheckTools.holes(replica).isEmpty() ? replica.work().awaitsProofBelow() : Long.MAX_VALUE;
        if (below == ReplicaWork.NO_PROOF) {
            return;
        }
        OptionalLong lacks = repair.findLacking(offset -> read(leader, replica, offset, new HashSet<>()), from, below);
        replica.work().proofFailed(lacks.isPresent());
        lacks.ifPresentOrElse(
                offset -> lacking.put(replica, new Lacking(leader, offset)),
                () -> replica.work().wholeSource(leader));
    }

    private static List<Long> damagedSegments(PartitionHandle replica) {
        return Hole.DamagedBytes.in(CheckTools.holes(replica)).stream()
                .map(Hole.DamagedBytes::segment)
                .distinct()
                .toList();
    }

    private void fill(PartitionHandle replica, LogRepair repair) {
        boolean needsCopy = false;
        for (Hole hole : CheckTools.holes(replica)) {
            LogRepair.Outcome outcome = repair.fill(hole, sources(replica));
            needsCopy |= outcome == LogRepair.Outcome.NEEDS_COPY;
            if (outcome == LogRepair.Outcome.FILLED) {
                tools.checks().repaired.increment();
                LOG.info(
                        "{}: repaired the offsets {} to {} from other replicas",
                        replica.id().topicPartition(),
                        hole.from(),
                        hole.to() - 1);
            }
        }
        replica.work().unfillable(needsCopy);
    }

    /** A replica whose node does not answer is asked once. */
    private List<LogRepair.Source> sources(PartitionHandle replica) {
        MetadataImage image = metadata.image();
        Set<Integer> silent = new HashSet<>();
        return replica.in(image).map(PartitionImage::replicas).orElse(List.of()).stream()
                .filter(id -> id != nodeId && image.liveBroker(id).isPresent())
                .<LogRepair.Source>map(id -> offset -> read(id, replica, offset, silent))
                .toList();
    }

    private ByteBuffer read(int node, PartitionHandle replica, long offset, Set<Integer> silent) {
        try {
            return silent.contains(node)
                    ? ByteBuffer.allocate(0)
                    : tools.await(others.read(node, replica.id(), offset).toCompletableFuture());
        } catch (CompletionException unreachable) {
            silent.add(node);
            return ByteBuffer.allocate(0);
        }
    }
}
