package io.ottla.console.monitor;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.PartContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Samples the cluster when somebody asks, once for all open consoles, and keeps the history. Thread-safe. */
public final class ClusterMonitor {
    private static final long MIN_INTERVAL_MS = 2_500;
    private static final long MAX_INTERVAL_MS = 20_000;
    private static final long ERRORS_SPAN_MS = 600_000;

    private final ClusterFacts facts;
    private final PeerSamples peers;
    private final ReentrantLock sampling = new ReentrantLock();
    private final LagHistory lags = new LagHistory(HeapAccount.OF_PROCESS);
    private final NavigableMap<Long, Map<String, Long>> errorsByTime = new ConcurrentSkipListMap<>();
    private final Map<Integer, TrafficHistory> trafficByNode = new ConcurrentHashMap<>();
    private volatile List<Rates> traffic = List.of();
    private volatile List<ClusterFacts.Voter> voters = List.of();
    private volatile ClusterSample latest = ClusterSample.NONE;

    /** The cluster's traffic per second at one time. The values are null after a gap. A partial one lacks a node that has started since. */
    public record Rates(
            long time,
            @Nullable Double recordsIn,
            @Nullable Double bytesIn,
            @Nullable Double bytesOut,
            @Nullable Double errors,
            boolean partial) {}

    /** How often a request was answered with an error code. */
    public record ErrorCount(String request, String error, long count) {}

    /** Takes no sample yet. */
    public ClusterMonitor(PartContext node) {
        facts = node.facts();
        peers = new PeerSamples(node);
    }

    /** A recent sample. One caller blocks to renew it; the others get the last one if it is not too old. */
    public ClusterSample sample() {
        if (sampling.isLocked() && ageMs() < ClusterSample.MAX_GAP_MS) {
            return latest;
        }
        sampling.lock();
        try {
            if (ageMs() >= intervalMs()) {
                Map<Integer, NodeSample> fresh = peers.collect(this::lacksHistory);
                voters = fresh.size() < facts.nodes().size() ? facts.voters() : List.of();
                remember(latest.next(System.currentTimeMillis(), fresh));
            }
            return latest;
        } finally {
            sampling.unlock();
        }
    }

    /** The last sample, however old. Does not block. */
    public ClusterSample latest() {
        return latest;
    }

    /** The metadata voters at the last sample. They are asked only while a node sends no sample. */
    public List<ClusterFacts.Voter> voters() {
        return voters;
    }

    /** The last hour of traffic, oldest first. */
    public List<Rates> traffic() {
        return traffic;
    }

    /** The errors in the samples of the last ten minutes, the most frequent first. */
    public List<ErrorCount> errors() {
        Map<String, Long> sums = new TreeMap<>();
        errorsByTime.values().forEach(errors -> errors.forEach((key, count) -> sums.merge(key, count, Long::sum)));
        return sums.entrySet().stream()
                .map(sum -> new ErrorCount(
                        sum.getKey().replaceFirst(" .*", ""), sum.getKey().replaceFirst(".* ", ""), sum.getValue()))
                .sorted(Comparator.comparingLong(ErrorCount::count).reversed())
                .toList();
    }

    /** The clients of each node that answers, with the pushed metrics of this client id. Blocks. */
    public Map<Integer, ClientSample> clients(String clientId) {
        return peers.clients(clientId);
    }

    /** The last hour of lag. */
    public LagHistory lags() {
        return lags;
    }

    private boolean lacksHistory(int node) {
        TrafficHistory history = trafficByNode.get(node);
        return history == null || history.isBehind(System.currentTimeMillis());
    }

    private long ageMs() {
        return Math.abs(System.currentTimeMillis() - latest.timeMs());
    }

    /** A millisecond for each entry keeps the share of CPU about constant as a cluster grows. */
    private long intervalMs() {
        long entries = latest.nodes().values().stream()
                .mapToInt(node -> node.topicBytes().size() + node.lags().size())
                .sum();
        return Math.max(MIN_INTERVAL_MS, Math.min(entries, MAX_INTERVAL_MS));
    }

    private void remember(ClusterSample sample) {
        long nowMs = sample.timeMs();
        sample.nodes()
                .forEach((id, node) -> trafficByNode
                        .computeIfAbsent(id, _ -> new TrafficHistory())
                        .copy(nowMs, node));
        trafficByNode.values().removeIf(history -> history.readings(nowMs).isEmpty());
        traffic = TrafficHistory.sum(nowMs, trafficByNode.values());
        errorsByTime.keySet().removeIf(time -> time > nowMs || time <= nowMs - ERRORS_SPAN_MS);
        errorsByTime.put(nowMs, sample.newErrors());
        lags.add(nowMs, sample.lags());
        latest = sample;
    }
}
