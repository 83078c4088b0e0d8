package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import io.ottla.web.health.NodeWarnings;
import io.ottla.web.metrics.BrokerStats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One node's counters, log sizes and coordinated groups at one time of its own clock. Nodes exchange it as JSON.
 *
 * @param warnings null from a node of a release that has none
 */
public record NodeSample(
        long timeMs,
        Totals totals,
        Map<String, Long> topicRecords,
        Map<String, Long> topicBytes,
        List<ClusterFacts.Disk> disks,
        Map<String, Integer> members,
        List<Lag> lags,
        @Nullable NodeWarnings warnings) {
    /** These are also counted as Fetch. */
    private static final Set<String> COUNTED_TWICE = Set.of("FetchConsumer", "FetchFollower");

    /** Counters since the node started. */
    public record Totals(long recordsIn, long bytesIn, long bytesOut, long errors) {}

    /** A group's lag in one partition; -1 if the partition's end is unknown. */
    public record Lag(String group, String topic, int partition, long records) {}

    /** Samples this node. Blocks. */
    public static NodeSample of(ClusterFacts facts) {
        BrokerStats stats = facts.stats();
        BrokerStats.Groups groups = stats.groups();
        BrokerStats.Traffic traffic = stats.traffic();
        long errors = stats.requests().stream()
                .filter(api -> !COUNTED_TWICE.contains(api.api()))
                .flatMap(api -> api.errors().entrySet().stream())
                .filter(error -> !error.getKey().equals("NONE"))
                .mapToLong(Map.Entry::getValue)
                .sum();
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
                new Totals(traffic.messagesIn(), traffic.bytesIn(), traffic.bytesOut(), errors),
                records,
                bytes,
                facts.disks(),
                groups.members(),
                lags,
                stats.trouble().warnings());
    }
}
