package io.ottla.web.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** {@code kafka.server}: the remote metrics of BrokerTopicMetrics; and {@code ottla_tier}. */
record TierFamilies(TierStats tier, SeriesLimits limits, Omissions omissions) {
    private static final String KAFKA = "kafka_server_brokertopicmetrics_";
    private static final String OWN = "ottla_tier_";

    void gather(Families families) {
        tier.calls().forEach((name, calls) -> {
            String prefix = KAFKA + name.toLowerCase(Locale.ROOT);
            families.counter(prefix + "requests", "Requests to the store", calls.requests())
                    .counter(prefix + "errors", "Requests to the store that failed", calls.errors());
        });
        Map<Labels, TierStats.Sums> sums = new LinkedHashMap<>(Map.of(Labels.EMPTY, tier.total()));
        omissions
                .cut(
                        "tiered_topics",
                        limits.topics(),
                        tier.topics().entrySet(),
                        Map.Entry.<String, TierStats.Sums>comparingByKey())
                .forEach(topic -> sums.put(Labels.of("topic", topic.getKey()), topic.getValue()));
        Map<Labels, Long> blocked = new LinkedHashMap<>();
        tier.blocked().forEach((reason, count) -> blocked.put(Labels.of("reason", reason), count));
        families.counter(KAFKA + "remotecopybytes", "Bytes copied to the store", tier.copiedBytes())
                .counter(KAFKA + "remotefetchbytes", "Bytes read from the store", tier.fetchedBytes())
                .gauge(KAFKA + "remotelogsizebytes", "Bytes of records in the store", sums, one -> (double) one.bytes())
                .gauge(KAFKA + "remotelogmetadatacount", "Entries in the store", sums, one -> (double) one.entries())
                .gauge(KAFKA + "remotecopylagbytes", "Bytes of sealed segments that the store lacks", sums, one ->
                        (double) one.lagBytes())
                .gauge(KAFKA + "remotecopylagsegments", "Sealed segments that the store lacks", sums, one ->
                        (double) one.lagSegments())
                .gauge(KAFKA + "remotedeletelagbytes", "Bytes that wait for their deletion", (double)
                        tier.deleteLagBytes())
                .gauge(KAFKA + "remotedeletelagsegments", "Entries that wait for their deletion", (double)
                        tier.deleteLagSegments())
                .gauge(
                        OWN + "lag_seconds",
                        "For how long the oldest segment that the store lacks has been due",
                        (double) tier.lagMs() / 1000)
                .gauge(
                        OWN + "unstored_seconds",
                        "The age of the oldest record that the store lacks",
                        (double) tier.unstoredMs() / 1000)
                .gauge(
                        "ottla_backup_lag_seconds",
                        "The backup has all records that are older than this",
                        (double) tier.backupLagMs() / 1000)
                .gauge(
                        OWN + "blocked_partitions",
                        "Partitions that do not copy to the store",
                        blocked,
                        Long::doubleValue)
                .gauge(OWN + "cache_bytes", "Size of the cache of records from the store", (double)
                        tier.cache().bytes())
                .counter(
                        OWN + "cache_hits",
                        "Reads that the cache has served",
                        tier.cache().hits())
                .counter(
                        OWN + "cache_misses",
                        "Reads that had to wait for the store",
                        tier.cache().misses())
                .counter(
                        OWN + "swept_bytes", "Bytes that sweeps and deletions of topics have freed", tier.sweptBytes());
        gatherRequests(families);
    }

    private void gatherRequests(Families families) {
        Map<Labels, Long> byStatus = new LinkedHashMap<>();
        Map<Labels, Long> counts = new LinkedHashMap<>();
        Map<Labels, Long> nanos = new LinkedHashMap<>();
        for (TierStats.Requests some : tier.requests()) {
            Labels operation = Labels.of("operation", some.operation());
            byStatus.merge(operation.add("status", some.status()), some.count(), Long::sum);
            counts.merge(operation, some.count(), Long::sum);
            nanos.merge(operation, some.nanos(), Long::sum);
        }
        SummarySnapshot.Builder times =
                SummarySnapshot.builder().name(OWN + "request_seconds").help("Time of requests to the store");
        counts.forEach((labels, count) -> times.dataPoint(SummaryDataPointSnapshot.builder()
                .labels(labels)
                .count(count)
                .sum((double) nanos.getOrDefault(labels, 0L) / 1e9)
                .build()));
        families.counter(OWN + "requests", "Requests to the store", byStatus, Long::doubleValue)
                .add(times.build());
    }
}
