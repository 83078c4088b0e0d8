package io.ottla.actors.checking;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.compaction.Throttle;
import io.ottla.storage.repair.IndexFault;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.repair.RepairChange;
import io.ottla.storage.segment.Hole;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the checker's jobs share. They block on threads of their own, and end with a {@link CancellationException} when they are
 * stopped. Nothing interrupts them: that would close files in use.
 */
record CheckTools(LogChecks checks, BooleanSupplier stopped) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckTools.class);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    static CompletableFuture<?> onNewThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> {
            Thread thread = new Thread(task, "ottla-log-checker");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** A copy of these tools that also stops a job when {@code alsoStopped} is true. */
    CheckTools orUntil(BooleanSupplier alsoStopped) {
        return new CheckTools(checks, () -> stopped.getAsBoolean() || alsoStopped.getAsBoolean());
    }

    /** Keeps a job below so many bytes a second. */
    IoThrottle pace(double bytesPerSecond) {
        Throttle throttle = new Throttle(bytesPerSecond, System.nanoTime());
        return bytes -> {
            for (long waitNanos = throttle.moved(bytes, System.nanoTime());
                    !isStopped() && waitNanos > 0;
                    waitNanos = throttle.moved(0, System.nanoTime())) {
                LockSupport.parkNanos(Math.min(waitNanos, LONGEST_PAUSE_NANOS));
            }
        };
    }

    private boolean isStopped() {
        if (stopped.getAsBoolean()) {
            throw new CancellationException("the check is stopped");
        }
        return false;
    }

    <T> T await(CompletableFuture<T> result) {
        Thread waiting = Thread.currentThread();
        result.minimalCompletionStage().whenComplete((value, failure) -> LockSupport.unpark(waiting));
        while (!result.isDone() && !isStopped()) {
            LockSupport.parkNanos(LONGEST_PAUSE_NANOS);
        }
        return result.join();
    }

    /** Empty while the replica's log is closed or being moved. */
    Optional<LogRepair> repair(PartitionHandle replica, IoThrottle pace) {
        return replica.repair(change -> applyRepair(replica, change), pace);
    }

    private boolean applyRepair(PartitionHandle replica, RepairChange change) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        replica.tell(new Partition.ApplyRepair(change, done::complete));
        return await(done);
    }

    /** Checks the segment that holds this offset, and returns its holes. Empty while the log is closed or being moved. */
    Optional<List<Hole>> check(PartitionHandle replica, long offset, IoThrottle pace) {
        return check(replica, offset, pace, fault -> {});
    }

    /** Checks the segment that holds this offset, and returns its holes. Reports wrong indexes and leader epochs to {@code faults}. */
    Optional<List<Hole>> check(PartitionHandle replica, long offset, IoThrottle pace, Consumer<IndexFault> faults) {
        List<Hole> known = holes(replica);
        Optional<LogRepair> repair = repair(replica, bytes -> {
            checks.checkedBytes.add(bytes);
            pace.moved(bytes);
        });
        Optional<List<Hole>> found = repair.map(open -> open.check(offset));
        for (IndexFault fault : repair.map(LogRepair::indexFaults).orElse(List.of())) {
            LOG.warn("{}: {}", replica.id().topicPartition(), fault.reason());
            checks.found.increment();
            checks.repaired.add(fault.rebuilt() ? 1 : 0);
            faults.accept(fault);
        }
        found.ifPresent(holes -> checks.found.add(
                holes.stream().filter(hole -> !known.contains(hole)).count()));
        return found;
    }

    static List<Hole> holes(PartitionHandle replica) {
        PartitionView view = replica.view();
        return view == null ? List.of() : view.log().holes();
    }

    /** The size of each segment by its base offset; none while the log is closed. */
    static Map<Long, Integer> segments(PartitionHandle replica) {
        PartitionView view = replica.view();
        return view == null ? Map.of() : view.log().segmentBytes();
    }

    static long bytes(Collection<PartitionHandle> replicas) {
        return replicas.stream()
                .map(PartitionHandle::view)
                .mapToLong(view -> view == null ? 0 : view.log().sizeInBytes())
                .sum();
    }
}
