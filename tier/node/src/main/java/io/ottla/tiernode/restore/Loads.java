package io.ottla.tiernode.restore;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.time.Uptime;
import io.ottla.tiernode.job.Action;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.status.StatusCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Waits until restored partitions have loaded their records onto the disks. The leaders go on loading even if this job ends. */
record Loads(StatusCollector statuses, Map<TopicPartition, Long> ends) implements Action {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final long ASK_EVERY_MS = 2_000;

    /** The job reports a topic as failed when its loading stays blocked for this long. */
    private static final long BLOCKED_TIMEOUT_MS = 20_000;

    @Override
    public void apply(Execution on) throws IOException {
        Set<String> waiting =
                ends.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
        Set<String> blocked = new HashSet<>();
        Map<String, Long> blockedSinceMs = new HashMap<>();
        long askAtMs = Uptime.ms() + ASK_EVERY_MS;
        while (true) {
            MetadataImage image = on.context().image();
            waiting.removeIf(name -> blocked.contains(name)
                    || image.topics()
                            .topic(name)
                            .filter(topic ->
                                    !image.tiers().backup(topic.id()).loads().isEmpty())
                            .isEmpty());
            if (waiting.isEmpty()) {
                break;
            }
            on.job().requireCaller();
            LockSupport.parkNanos(PAUSE.toNanos());
            if (Uptime.ms() >= askAtMs) {
                Map<String, String> problems =
                        statuses.collect(Optional.empty()).join().backupProblems();
                problems.keySet().retainAll(waiting);
                blockedSinceMs.keySet().retainAll(problems.keySet());
                problems.forEach((name, problem) -> {
                    if (Uptime.ms() - blockedSinceMs.computeIfAbsent(name, first -> Uptime.ms())
                            >= BLOCKED_TIMEOUT_MS) {
                        blocked.add(name);
                        on.job().fail("topic", name, "it is not loaded yet, and its leaders go on trying: " + problem);
                    }
                });
                askAtMs = Uptime.ms() + ASK_EVERY_MS;
            }
        }
        List<TopicPartition> loaded = ends.keySet().stream()
                .filter(one -> !blocked.contains(one.topic()))
                .toList();
        TierContext.offsets(on.admin(), loaded, OffsetSpec.latest(), TierContext.TIMEOUT)
                .forEach((partition, end) -> {
                    if (end < ends.getOrDefault(partition, 0L)) {
                        on.job()
                                .fail(
                                        "partition",
                                        partition.toString(),
                                        isOfAnotherCluster(on, partition.topic())
                                                ? "the store has got more of its records since it was restored; delete the topic and run the command again, if its records may go"
                                                : PartitionPlan.differs(partition.topic()));
                    }
                });
    }

    private static boolean isOfAnotherCluster(Execution on, String topic) {
        MetadataImage image = on.context().image();
        return image.topics()
                .topic(topic)
                .flatMap(one -> image.tiers().backup(one.id()).origin())
                .filter(origin -> !origin.folder().startsWith(on.keys().clusterId() + "/"))
                .isPresent();
    }
}
