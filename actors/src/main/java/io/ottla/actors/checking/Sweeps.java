package io.ottla.actors.checking;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Hole;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The checks that go through a node's replicas: the one in the background, and an operator's. They block. */
record Sweeps(PartitionRegistry partitions, CheckTools tools) {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeps.class);

    /** Checks the segments whose moment lies in {@code (afterMs, untilMs]}. */
    void due(CheckSchedule schedule, long afterMs, long untilMs, long bytesPerSecond) {
        IoThrottle pace = tools.pace(
                Math.max((double) bytesPerSecond, schedule.leastBytesPerSecond(CheckTools.bytes(partitions.all()))));
        for (PartitionHandle replica : partitions.all()) {
            for (long base : CheckTools.segments(replica).keySet()) {
                if (schedule.isDue(replica.id(), base, afterMs, untilMs)) {
                    checkOrWarn(replica, base, pace);
                }
            }
        }
    }

    private void checkOrWarn(PartitionHandle replica, long base, IoThrottle pace) {
        try {
            tools.check(replica, base, pace);
        } catch (StorageException failure) {
            LOG.warn("{}: cannot check the segment {}", replica.id().topicPartition(), base, failure);
            replica.work().suspect(base);
        }
    }

    /** Checks so many replicas side by side; they share the rate. */
    void requested(RequestedCheck check, int threads) {
        List<PartitionHandle> replicas = partitions.all().stream()
                .filter(replica -> check.covers(replica.id().topicPartition()))
                .sorted(Comparator.comparing(
                                (PartitionHandle replica) -> replica.id().topic())
                        .thenComparingInt(replica -> replica.id().partition()))
                .toList();
        check.began(replicas.size(), CheckTools.bytes(replicas));
        CheckTools until = tools.orUntil(check::isFinished);
        IoThrottle throttle = until.pace((double) check.bytesPerSecond());
        Queue<PartitionHandle> left = new ConcurrentLinkedQueue<>(replicas);
        Runnable work = () -> {
            try {
                for (PartitionHandle replica = left.poll(); replica != null; replica = left.poll()) {
                    checkWhole(replica, check, until, bytes -> {
                        check.read(bytes);
                        synchronized (throttle) {
                            throttle.moved(bytes);
                        }
                    });
                }
            } finally {
                left.clear();
            }
        };
        try {
            CompletableFuture.allOf(Stream.generate(() -> CheckTools.onNewThread(work))
                            .limit(threads)
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
            check.finish();
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof CancellationException)) {
                throw failure;
            }
            check.fail("the node has stopped");
        } finally {
            check.fail("it has failed; see the node's log");
        }
    }

    private void checkWhole(PartitionHandle replica, RequestedCheck check, CheckTools until, IoThrottle pace) {
        TopicPartition partition = replica.id().topicPartition();
        CheckTools.holes(replica).stream()
                .filter(Hole.MissingRange.class::isInstance)
                .forEach(hole -> check.found(partition, hole));
        boolean open = replica.view() != null;
        try {
            for (long base : CheckTools.segments(replica).keySet()) {
                Optional<List<Hole>> holes = until.check(replica, base, pace, fault -> check.found(partition, fault));
                holes.ifPresent(all -> all.forEach(hole -> check.found(partition, hole)));
                open &= holes.isPresent();
            }
        } catch (StorageException failure) {
            check.skipped(partition, String.valueOf(failure.getMessage()));
        }
        if (!open && partitions.find(partition) == replica) {
            check.skipped(partition, "its log is offline, or is being moved");
        }
    }
}
