package io.ottla.console.monitor;

import io.ottla.parts.ClusterFacts;
import io.ottla.parts.ContractCounts;
import io.ottla.parts.Trouble;
import io.ottla.web.metrics.ShareStats;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The samples of the nodes that answered, by node id, and their previous ones for rates. */
public record ClusterSample(long timeMs, Map<Integer, NodeSample> nodes, Map<Integer, NodeSample> previous) {
    static final ClusterSample NONE = new ClusterSample(0, Map.of(), Map.of());

    /** Samples that are further apart give no rate, and a gap in the plots. */
    static final long MAX_GAP_MS = 45_000;

    ClusterSample next(long nowMs, Map<Integer, NodeSample> fresh) {
        return new ClusterSample(nowMs, fresh, nowMs - timeMs > MAX_GAP_MS ? Map.of() : nodes);
    }

    /** A counter's increase per second over all nodes; null at the first sample. A restarted node adds nothing. */
    public @Nullable Double rate(ToLongFunction<NodeSample> counter) {
        if (previous.isEmpty()) {
            return null;
        }
        double sum = 0;
        for (Map.Entry<Integer, NodeSample> entry : nodes.entrySet()) {
            NodeSample now = entry.getValue();
            NodeSample before = previous.get(entry.getKey());
            if (before != null && now.timeMs() > before.timeMs()) {
                long increase = Math.max(0, counter.applyAsLong(now) - counter.applyAsLong(before));
                sum += increase * 1000.0 / (now.timeMs() - before.timeMs());
            }
        }
        return Math.rint(sum * 100) / 100;
    }

    /** The errors since the previous sample, by request and code. */
    Map<String, Long> newErrors() {
        Map<String, Long> increases = new HashMap<>();
        nodes.forEach((id, now) -> {
            NodeSample before = previous.get(id);
            if (before != null) {
                now.errors()
                        .forEach((key, count) -> increases.merge(
                                key, Math.max(0, count - before.errors().getOrDefault(key, 0L)), Long::sum));
            }
        });
        increases.values().removeIf(count -> count == 0);
        return increases;
    }

    /** The names of what has troubles of a kind. */
    public Set<String> inTrouble(String kind) {
        return nodes.values().stream()
                .flatMap(node -> node.troubles().stream())
                .filter(trouble -> trouble.kind().equals(kind))
                .map(Trouble::name)
                .collect(Collectors.toSet());
    }

    /** What the nodes have found wrong with a topic's records since they started, by cause; the most recent first. */
    public List<ContractCounts.Count> violations(String topic) {
        Map<List<Object>, ContractCounts.Count> sums = new HashMap<>();
        nodes.values().stream()
                .flatMap(node -> node.contracts().stream())
                .filter(count -> count.topic().equals(topic))
                .forEach(count ->
                        sums.merge(List.of(count.cause(), count.refused()), count, ContractCounts.Count::plus));
        return sums.values().stream()
                .sorted(Comparator.comparingLong(ContractCounts.Count::lastMs).reversed())
                .toList();
    }

    /** The bytes of all replicas of a topic. */
    public long size(String topic) {
        return nodes.values().stream()
                .mapToLong(node -> node.topicBytes().getOrDefault(topic, 0L))
                .sum();
    }

    /** A topic's offsets between start and end; null unless all its leaders have told theirs. */
    public @Nullable Long records(ClusterFacts.Topic topic) {
        long sum = 0;
        for (int leader :
                topic.partitions().stream().map(ClusterFacts.Partition::leader).collect(Collectors.toSet())) {
            NodeSample node = nodes.get(leader);
            Long own = node == null ? null : node.topicOffsets().get(topic.name());
            if (own == null) {
                return null;
            }
            sum += own;
        }
        return sum;
    }

    /** The lag of every group in every partition. */
    public List<NodeSample.Lag> lags() {
        return nodes.values().stream().flatMap(node -> node.lags().stream()).toList();
    }

    /** The share partitions of all nodes. */
    public Stream<ShareStats.Partition> queues() {
        return nodes.values().stream().flatMap(node -> node.queues().stream());
    }

    /** Adds two lags. The sum is unknown (-1) if either is. */
    public static long addLags(long one, long other) {
        return one < 0 || other < 0 ? -1 : one + other;
    }
}
