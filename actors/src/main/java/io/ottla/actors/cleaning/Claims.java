package io.ottla.actors.cleaning;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.storage.compaction.Cleanable;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which logs are being compacted, and which could not be. No log is given to two threads. One that did not succeed gets a {@link Retry}, and takes
 * turns with the others so that it does not keep them waiting. Any thread. Holds no more than the node has replicas, and forgets those that are gone.
 */
final class Claims {
    private static final Logger LOG = LoggerFactory.getLogger(Claims.class);
    private static final double NOT_DUE = -1;

    /** More than any urgency. */
    private static final double TURN = 3;

    /** A truncation or a deleted segment makes an attempt void now and then; so many in a row are a warning. */
    private static final int MANY_VOID_ATTEMPTS = 3;

    private final Set<PartitionHandle> busy = new HashSet<>();
    private final Map<PartitionHandle, Retry> retries = new HashMap<>();
    private final LongSupplier elapsedMs;
    private final WorkWatch search;
    private boolean lastWasRetry;

    /**
     * No log is claimed yet.
     *
     * @param elapsedMs a clock that never goes back
     * @param search watches the search for the dirtiest log, which may read the disk
     */
    Claims(LongSupplier elapsedMs, WorkWatch search) {
        this.elapsedMs = elapsedMs;
        this.search = search;
    }

    /** Claims the dirtiest log that is due; an overdue one comes before the others. */
    synchronized Optional<PartitionHandle> claimDirtiest(
            Collection<PartitionHandle> replicas, long nowMs, Duration backoff) {
        if (!retries.isEmpty()) {
            retries.keySet().retainAll(Set.copyOf(replicas));
        }
        PartitionHandle best = null;
        double highest = NOT_DUE;
        for (PartitionHandle replica : replicas) {
            search.progressed();
            double urgency = busy.contains(replica) ? NOT_DUE : urgency(replica, nowMs, backoff);
            double rank = urgency + (retries.containsKey(replica) == lastWasRetry ? 0 : TURN);
            if (urgency >= 0 && rank > highest) {
                highest = rank;
                best = replica;
            }
        }
        search.succeeded();
        if (best != null) {
            busy.add(best);
            lastWasRetry = retries.containsKey(best);
        }
        return Optional.ofNullable(best);
    }

    synchronized void release(PartitionHandle replica) {
        busy.remove(replica);
    }

    synchronized void succeeded(PartitionHandle replica) {
        if (!isDamaged(replica)) {
            retries.remove(replica);
            replica.work().compaction().succeeded();
        }
    }

    /** An attempt on a damaged log does nothing, so it must not end a warning. */
    private static boolean isDamaged(PartitionHandle replica) {
        PartitionView view = replica.view();
        return view != null && !view.log().holes().isEmpty();
    }

    /** The attempt threw. The replica is told, because its disk may have failed. */
    synchronized void failed(PartitionHandle replica, Throwable failure, Duration backoff) {
        Retry retry = retry(replica, backoff, DiskErrors.isShortage(failure) ? Retry.AFTER_SETBACK : Retry.AFTER_ERROR);
        replica.work().compaction().failed(failure);
        LOG.error("{}: compaction failed; retrying in {} ms", replica.id(), retry.pauseMs(), failure);
        replica.tell(new Partition.CompactionFailed(failure));
    }

    /** The disk had no room for the compacted segment. */
    synchronized void foundDiskFull(PartitionHandle replica, Duration backoff) {
        retry(replica, backoff, Retry.AFTER_SETBACK);
        replica.work().compaction().failed(WorkWatch.DISK_FULL);
    }

    /** The log changed under the attempt, or the replica did not answer. */
    synchronized void wasVoid(PartitionHandle replica, Duration backoff) {
        WorkWatch watch = replica.work().compaction();
        if (retry(replica, backoff, Retry.AFTER_SETBACK).attempts() >= MANY_VOID_ATTEMPTS && !watch.isFailing()) {
            watch.failed("no attempt completes: the log loses segments meanwhile, or its replica does not answer");
        }
    }

    private Retry retry(PartitionHandle replica, Duration backoff, Duration longest) {
        Retry retry = retries.getOrDefault(replica, Retry.NONE).next(elapsedMs.getAsLong(), backoff, longest);
        retries.put(replica, retry);
        return retry;
    }

    /** From 0 to 2, or {@link #NOT_DUE}. A log that cannot be read must not keep the others from being looked at. */
    private double urgency(PartitionHandle replica, long nowMs, Duration backoff) {
        Retry retry = retries.get(replica);
        if (retry != null && (!mayRetry(replica, retry) || isDamaged(replica))) {
            return NOT_DUE;
        }
        try {
            // A retry is made however clean the log looks, because only a success ends the warning.
            return replica.dueForCompaction(nowMs).map(Claims::urgency).orElse(retry == null ? NOT_DUE : 0.0);
        } catch (RuntimeException | Error failure) {
            failed(replica, failure, backoff);
            return NOT_DUE;
        }
    }

    private static double urgency(Cleanable found) {
        return found.dirtyRatio() + (found.overdue() ? 1 : 0);
    }

    /** Where the topic is not compacted any more, no work is left that could fail. */
    private boolean mayRetry(PartitionHandle replica, Retry retry) {
        Optional<LogConfig> config = replica.logConfig();
        if (config.isPresent() && !config.get().isCompacted()) {
            succeeded(replica);
            return false;
        }
        return config.isPresent() && retry.isDue(elapsedMs.getAsLong());
    }
}
