package io.ottla.actors.node;

import io.ottla.actors.LogDirs;
import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.BrokerLink.AskLoad;
import io.ottla.actors.controller.BrokerLink.LoadPiece;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.actors.controller.LoadReport.ReplicaLoad;
import io.ottla.actors.controller.LoadReport.TopicLoad;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.LogView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Answers the balancer's requests for this node's load. Part of {@link NodeActor}, on its thread; the disks are measured on their own
 * threads.
 */
final class LoadReporter {
    /** A write rate over a shorter time says little. */
    private static final long SHORTEST_SAMPLE_MS = 900;

    private final NodeIdentity identity;
    private final BrokerParts parts;
    private final AtomicBoolean measuring = new AtomicBoolean();
    private Map<PartitionHandle, Growth> growth = Map.of();
    private @Nullable AskLoad waiting;

    /** Where a log ended at one time, and how fast it had grown until then. */
    private record Growth(long endOffset, long atMs, long bytesPerSecond) {
        Growth until(LogView log, long nowMs) {
            return nowMs - atMs < SHORTEST_SAMPLE_MS
                    ? this
                    : new Growth(log.logEndOffset(), nowMs, log.estimateBytesFrom(endOffset) * 1_000 / (nowMs - atMs));
        }

        /** A log that has not grown since the sample has no rate, so a burst that is over does not widen the throttle. */
        long rateOf(LogView log, long nowMs) {
            return nowMs > atMs && log.logEndOffset() == endOffset ? 0 : bytesPerSecond;
        }
    }

    LoadReporter(NodeIdentity identity, BrokerParts parts) {
        this.identity = identity;
        this.parts = parts;
    }

    /** Keeps the newest request until the node has applied the metadata that it refers to; see {@link #answerIfDue}. */
    void asked(AskLoad question) {
        parts.partitions().moveRates().allow(question.allowance());
        waiting = question;
    }

    /**
     * Answers the waiting request once its metadata is applied. While a disk hangs, no new measurement starts, and the balancer gets no
     * report.
     */
    void answerIfDue(long sequenceNr, LocalReplicas replicas) {
        AskLoad question = waiting;
        if (question == null || question.sequenceNr() > sequenceNr || !measuring.compareAndSet(false, true)) {
            return;
        }
        waiting = null;
        Cordon cordon = Cordon.of(parts.settings().started());
        Map<Integer, Long> stored = new HashMap<>();
        List<TopicLoad> topics = topics(replicas, stored);
        // A replica that has left must not count as used space, or the balancer would move another in its place.
        replicas.deletionsQueued()
                .thenCompose(queued -> parts.disks().measure())
                .thenApplyAsync(
                        directories -> new LoadReport(
                                identity.nodeId(),
                                identity.incarnation(),
                                sequenceNr,
                                IntStream.range(0, directories.size())
                                        .mapToObj(number ->
                                                load(directories.get(number), stored.getOrDefault(number, 0L), cordon))
                                        .toList(),
                                topics),
                        parts.disks().reads())
                .whenComplete((report, failure) -> {
                    measuring.set(false);
                    if (report != null) {
                        send(question, report.pieces());
                    }
                });
    }

    private static DirectoryLoad load(LogDirs.Description directory, long storedBytes, Cordon cordon) {
        String path = Path.of(directory.path()).toAbsolutePath().normalize().toString();
        return new DirectoryLoad(
                path,
                directory.totalBytes(),
                Math.min(directory.totalBytes(), directory.usableBytes() + storedBytes),
                directory.failed(),
                cordon.covers(path),
                !directory.failed() && Files.isDirectory(Path.of(path, "quorum")));
    }

    private static void send(AskLoad question, List<LoadReport> pieces) {
        for (int number = 0; number < pieces.size(); number++) {
            question.replyTo().tell(new LoadPiece(question.round(), number, pieces.size(), pieces.get(number)));
        }
    }

    /** The load of each replica, by topic. Adds to {@code stored} each directory's bytes that are also in tiered storage. */
    private List<TopicLoad> topics(LocalReplicas replicas, Map<Integer, Long> stored) {
        long nowMs = Uptime.ms();
        Map<PartitionHandle, Growth> next = new HashMap<>();
        Map<Uuid, List<ReplicaLoad>> byTopic = new HashMap<>();
        for (PartitionHandle replica : parts.partitions().all()) {
            int directory = parts.disks().numberOf(replica.directory());
            if (directory != LoadReport.NO_DIRECTORY) {
                PartitionView view = replica.view();
                long rate = 0;
                long bytes = 0;
                if (view != null) {
                    long inStore = view.log().storedBytes();
                    stored.merge(directory, inStore, Long::sum);
                    bytes = view.log().sizeInBytes() - inStore;
                    Growth now = growth.getOrDefault(
                                    replica, new Growth(view.log().logEndOffset(), nowMs, 0))
                            .until(view.log(), nowMs);
                    next.put(replica, now);
                    rate = now.rateOf(view.log(), nowMs);
                }
                PartitionHandle.Future future = replica.future();
                byTopic.computeIfAbsent(replica.id().topicId(), _ -> new ArrayList<>())
                        .add(new ReplicaLoad(
                                replica.id().partition(),
                                directory,
                                parts.disks().numberOf(future == null ? null : future.directory()),
                                replicas.isMovedByBalancer(replica),
                                bytes,
                                rate,
                                replica.isOffline()));
            }
        }
        growth = next;
        return byTopic.entrySet().stream()
                .map(topic -> new TopicLoad(topic.getKey(), topic.getValue()))
                .toList();
    }
}
