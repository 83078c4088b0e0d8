package io.ottla.web.metrics;

import io.ottla.web.metrics.ShareStats.Letters;
import io.ottla.web.metrics.ShareStats.Partition;
import io.ottla.web.metrics.ShareStats.Traffic;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code kafka.server}: ShareGroupMetrics, SharePartitionMetrics, ShareSessionCache, the share coordinator, and the share requests of BrokerTopicMetrics. */
record ShareFamilies(ShareStats shares, SeriesLimits limits, Omissions omissions) {
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";
    private static final String GROUPS = "kafka_server_sharegroupmetrics_";
    private static final String PARTITIONS = "kafka_server_sharepartitionmetrics_";
    private static final String SESSIONS = "kafka_server_sharesessioncache_";
    private static final String COORDINATOR = "kafka_server_share_coordinator_metrics_";

    void gather(Families families) {
        Map<Labels, Long> verdicts = new LinkedHashMap<>();
        shares.verdicts().forEach((type, count) -> verdicts.put(Labels.of("acktype", type), count));
        families.counter(GROUPS + "recordacknowledgements", "Records acknowledged", verdicts, Long::doubleValue)
                .add(loadTimes())
                .gauge(
                        SESSIONS + "sharesessionscount",
                        "Open share sessions",
                        shares.sessions().open())
                .gauge(SESSIONS + "sharepartitionscount", "Partitions of all share sessions", (double)
                        shares.sessions().partitions())
                .counter(
                        SESSIONS + "sharesessionevictions",
                        "Share sessions that have ended",
                        shares.sessions().ended());
        gatherTraffic(families);
        gatherLetters(families);
        gatherStateWrites(families);
        gatherPartitions(families);
    }

    private void gatherTraffic(Families families) {
        Map<Labels, Traffic> shown =
                withTotal(shares.traffic(), "share_topics", limits.topics(), "topic", shares.trafficByTopic());
        families.counter(TRAFFIC + "totalsharefetchrequests", "Share fetches", shown, one ->
                        (double) one.fetches().total())
                .counter(TRAFFIC + "failedsharefetchrequests", "Share fetches that failed", shown, one ->
                        (double) one.fetches().failed())
                .counter(TRAFFIC + "totalshareacknowledgementrequests", "Share acknowledgements", shown, one ->
                        (double) one.acknowledgements().total())
                .counter(
                        TRAFFIC + "failedshareacknowledgementrequests",
                        "Share acknowledgements that failed",
                        shown,
                        one -> (double) one.acknowledgements().failed());
    }

    private void gatherLetters(Families families) {
        Map<Labels, Letters> shown =
                withTotal(shares.letters(), "share_groups", limits.groupOffsets(), "group", shares.lettersByGroup());
        families.gauge(GROUPS + "deadletterqueuerecordcount_count", "Dead letters written", shown, Letters::records)
                .counter(GROUPS + "deadletterqueuetotalproducerequests", "Writes of dead letters", shown, one ->
                        (double) one.writes().total())
                .counter(
                        GROUPS + "deadletterqueuefailedproducerequests",
                        "Writes of dead letters that failed",
                        shown,
                        one -> (double) one.writes().failed());
    }

    /** The node's total without labels, and the first of the named parts. */
    private <T> Map<Labels, T> withTotal(T total, String kind, int limit, String label, Map<String, T> parts) {
        Map<Labels, T> shown = new LinkedHashMap<>();
        shown.put(Labels.EMPTY, total);
        omissions
                .cut(kind, limit, parts.entrySet(), Map.Entry.<String, T>comparingByKey())
                .forEach(part -> shown.put(Labels.of(label, part.getKey()), part.getValue()));
        return shown;
    }

    private void gatherStateWrites(Families families) {
        ShareStats.StateWrites writes = shares.stateWrites();
        families.counter(COORDINATOR + "write", "Writes of share partitions' states", writes.total());
        if (!Double.isNaN(writes.meanMs())) {
            families.gauge(COORDINATOR + "write_latency_avg", "Mean milliseconds of a recent write", writes.meanMs())
                    .gauge(COORDINATOR + "write_latency_max", "Most milliseconds of a recent write", writes.maxMs());
        }
    }

    private SummarySnapshot loadTimes() {
        return SummarySnapshot.builder()
                .name(GROUPS + "partitionloadtimems")
                .help("Milliseconds that share partitions took to load their states")
                .dataPoint(SummaryDataPointSnapshot.builder()
                        .count(shares.loads())
                        .sum((double) shares.loadTimeMs())
                        .build())
                .build();
    }

    private void gatherPartitions(Families families) {
        Map<Labels, Partition> shown = new LinkedHashMap<>();
        for (Partition one :
                omissions.cut("share_partitions", limits.groupOffsets(), shares.partitions(), Partition.ORDER)) {
            shown.put(
                    Labels.of(
                            "group", one.group(), "topic", one.topic(), "partition", Integer.toString(one.partition())),
                    one);
        }
        Map<Labels, Long> timeouts = new LinkedHashMap<>(Map.of(Labels.EMPTY, shares.lockTimeouts()));
        SummarySnapshot.Builder sizes = SummarySnapshot.builder()
                .name(PARTITIONS + "inflightbatchmessagecount")
                .help("Records that one fetch has acquired");
        shown.forEach((labels, one) -> {
            timeouts.put(labels, one.lockTimeouts());
            sizes.dataPoint(SummaryDataPointSnapshot.builder()
                    .labels(labels)
                    .count(one.acquisitions())
                    .sum((double) one.acquiredRecords())
                    .build());
        });
        families.add(sizes.build())
                .counter(
                        PARTITIONS + "acquisitionlocktimeout",
                        "Records whose lock has expired",
                        timeouts,
                        Long::doubleValue)
                .gauge(
                        PARTITIONS + "inflightmessagecount",
                        "Offsets from the start offset to the last one delivered",
                        shown,
                        Partition::inFlight)
                .gauge(
                        PARTITIONS + "inflightbatchcount",
                        "Stretches of offsets in flight with equal states",
                        shown,
                        Partition::runs)
                .gauge("ottla_share_records_held", "Records that members hold", shown, Partition::held)
                .gauge(
                        "ottla_share_dead_letters_waiting",
                        "Failed records that wait for their dead letters",
                        shown,
                        Partition::deadLettersWaiting);
    }
}
