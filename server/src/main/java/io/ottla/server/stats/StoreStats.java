package io.ottla.server.stats;

import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.read.TierCache;
import io.ottla.tier.state.Blockage;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.StoreTraffic;
import io.ottla.tier.work.PartitionStatus;
import io.ottla.tier.work.WorkStatus;
import io.ottla.web.metrics.TierStats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the figures of a node's tiered storage. */
final class StoreStats {
    private StoreStats() {}

    static TierStats of(TierAdmin admin, TiersImage tiers) {
        WorkStatus work = admin.status();
        List<StoreTraffic.Count> traffic = admin.traffic();
        List<StoreTraffic.Count> copies = those(traffic, "put", Priority.UPLOAD);
        List<StoreTraffic.Count> fetches = those(traffic, "get", Priority.READ, Priority.READ_AHEAD);
        Map<String, TierStats.Sums> topics = new HashMap<>();
        Map<String, Long> blocked = new TreeMap<>();
        Stream.of(Blockage.Reason.values())
                .filter(reason -> reason != Blockage.Reason.SETTINGS)
                .forEach(reason -> blocked.put(reason.label(), 0L));
        for (PartitionStatus led : work.partitions()) {
            TierTotals totals = tiers.topic(led.id().topicId())
                    .pointer(led.id().partition())
                    .totals();
            topics.merge(
                    led.id().topic(),
                    new TierStats.Sums(totals.bytes(), totals.entries(), led.lagBytes(), led.lagSegments()),
                    TierStats.Sums::plus);
            led.blockage()
                    .or(work::store)
                    .ifPresent(one -> blocked.merge(one.reason().label(), 1L, Long::sum));
        }
        TierCache.Usage cache = admin.cache();
        return new TierStats(
                Map.of(
                        "RemoteCopy", calls(copies),
                        "RemoteFetch", calls(fetches),
                        "RemoteDelete", calls(those(traffic, "delete", Priority.DELETION)),
                        "BuildRemoteLogAuxState", new TierStats.Calls(admin.rebuilds(), admin.failedRebuilds())),
                copies.stream().mapToLong(StoreTraffic.Count::bytes).sum(),
                fetches.stream().mapToLong(StoreTraffic.Count::bytes).sum(),
                topics,
                work.deleteLagEntries(),
                work.deleteLagBytes(),
                work.partitions().stream()
                        .mapToLong(PartitionStatus::lagMs)
                        .max()
                        .orElse(0),
                work.partitions().stream()
                        .mapToLong(PartitionStatus::unstoredMs)
                        .max()
                        .orElse(0),
                blocked,
                traffic.stream()
                        .map(one -> new TierStats.Requests(one.operation(), one.status(), one.requests(), one.nanos()))
                        .toList(),
                new TierStats.Cache(cache.bytes(), cache.hits(), cache.misses()),
                work.sweptBytes(),
                work.backup().lagMs());
    }

    private static List<StoreTraffic.Count> those(
            List<StoreTraffic.Count> all, String operation, Priority... priorities) {
        return all.stream()
                .filter(one ->
                        one.operation().equals(operation) && List.of(priorities).contains(one.priority()))
                .toList();
    }

    private static TierStats.Calls calls(List<StoreTraffic.Count> counts) {
        return new TierStats.Calls(
                counts.stream().mapToLong(StoreTraffic.Count::requests).sum(),
                counts.stream()
                        .filter(one -> !one.status().equals(StoreTraffic.OK))
                        .mapToLong(StoreTraffic.Count::requests)
                        .sum());
    }
}
