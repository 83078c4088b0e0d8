package io.ottla.console.monitor;

import io.ottla.limits.level.Release;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.ContractCounts;
import io.ottla.parts.NodeTroubles;
import io.ottla.parts.PartContext;
import io.ottla.parts.Trouble;
import io.ottla.web.health.NodeWarnings;
import io.ottla.web.metrics.BrokerStats;
import io.ottla.web.metrics.ShareStats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One node's counters, log sizes and coordinated groups at one time of its own clock. Nodes exchange it as JSON.
 *
 * @param queues the share partitions that it leads
 * @param repairs the damaged ranges that it has repaired since its start
 * @param errors the counts of error codes, by request and code with a space between them
 * @param topicOffsets the offsets between start and end of the partitions that it leads
 * @param history its earlier counters, if they were asked for
 * @param version null for a node of 0.4.0
 */
public record NodeSample(
        long timeMs,
        Totals totals,
        Map<String, Long> topicRecords,
        Map<String, Long> topicBytes,
        List<ClusterFacts.Disk> disks,
        Map<String, Integer> members,
        List<Lag> lags,
        NodeWarnings warnings,
        List<Trouble> troubles,
        Map<String, Long> errors,
        List<ShareStats.Partition> queues,
        long repairs,
        Map<String, Long> topicOffsets,
        List<TrafficHistory.Reading> history,
        List<ContractCounts.Count> contracts,
        @Nullable String version) {
    /** Codes that are answers or steps of the protocol. Connect asks all the time whether a group of Kafka's workers exists. */
    private static final Set<String> NO_FAILURES = Set.of(
            "DescribeGroups GROUP_ID_NOT_FOUND",
            "ConsumerGroupDescribe GROUP_ID_NOT_FOUND",
            "ShareGroupDescribe GROUP_ID_NOT_FOUND",
            "StreamsGroupDescribe GROUP_ID_NOT_FOUND",
            "JoinGroup MEMBER_ID_REQUIRED");

    /** These are also counted as Fetch. */
    private static final Set<String> COUNTED_TWICE = Set.of("FetchConsumer", "FetchFollower");

    /** Counters since the node started. */
    public record Totals(long recordsIn, long bytesIn, long bytesOut, long errors) {
        /** Those of this node. Cheap, whatever the number of partitions is. */
        public static Totals of(BrokerStats stats) {
            BrokerStats.Traffic traffic = stats.traffic();
            long errors =
                    failures(stats).values().stream().mapToLong(Long::longValue).sum();
            return new Totals(traffic.messagesIn(), traffic.bytesIn(), traffic.bytesOut(), errors);
        }
    }

    /** A group's lag in one partition; -1 if the partition's end is unknown. */
    public record Lag(String group, String topic, int partition, long records) {}

    /** Samples this node. Blocks. */
    public static NodeSample of(PartContext node, boolean withHistory) {
        CompletableFuture<List<Trouble>> troubles = NodeTroubles.of(node).collect();
        ClusterFacts facts = node.facts();
        BrokerStats stats = facts.stats();
        BrokerStats.Groups groups = stats.groups();
        Map<String, Long> records = new HashMap<>();
        stats.topics()
                .forEach(topic -> records.put(topic.topic(), topic.traffic().messagesIn()));
        Map<String, Long> bytes = new HashMap<>();
        stats.logs().forEach(log -> bytes.merge(log.topic(), log.bytes(), Long::sum));
        List<Lag> lags = groups.offsets().stream()
                .map(one -> new Lag(
                        one.group(), one.topic(), one.partition(), one.lag().orElse(-1)))
                .toList();
        return new NodeSample(
                System.currentTimeMillis(),
                Totals.of(stats),
                records,
                bytes,
                facts.disks(),
                groups.members(),
                lags,
                stats.trouble().warnings(),
                troubles.join(),
                failures(stats),
                stats.shares().partitions(),
                stats.replicas().holesRepaired(),
                offsets(stats),
                withHistory ? TrafficRecorder.of(node).readings() : List.of(),
                ContractCounts.of(node).all(),
                Release.VERSION);
    }

    private static Map<String, Long> offsets(BrokerStats stats) {
        Map<String, Long> offsets = new HashMap<>();
        stats.partitions()
                .forEach(one -> one.currentOffset()
                        .ifPresent(end -> offsets.merge(
                                one.topic(),
                                Math.max(0, end - one.oldestOffset().orElse(end)),
                                Long::sum)));
        return offsets;
    }

    private static Map<String, Long> failures(BrokerStats stats) {
        Map<String, Long> errors = new HashMap<>();
        stats.errors().forEach((api, counts) -> {
            if (!COUNTED_TWICE.contains(api)) {
                counts.forEach((code, count) -> errors.put(api + " " + code, count));
            }
        });
        errors.keySet().removeIf(key -> key.endsWith(" NONE") || NO_FAILURES.contains(key));
        return errors;
    }
}
