package io.ottla.web.metrics;

import io.ottla.web.metrics.ShareStats.Partition;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code kafka.server}: ShareGroupMetrics, SharePartitionMetrics, ShareSessionCache, and the share requests of BrokerTopicMetrics. */
record ShareFamilies(ShareStats shares, SeriesLimits limits, Omissions omissions) {
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";
    private static final String GROUPS = "kafka_server_sharegroupmetrics_";
    private static final String PARTITIONS = "kafka_server_sharepartitionmetrics_";
    private static final String SESSIONS = "kafka_server_sharesessioncache_";

    void gather(Families families) {
        Map<Labels, Long> verdicts = new LinkedHashMap<>();
        shares.verdicts().forEach((type, count) -> verdicts.put(Labels.of("acktype", type), count));
        families.counter(
                        TRAFFIC + "totalsharefetchrequests",
                        "Share fetches",
                        shares.fetches().total())
                .counter(
                        TRAFFIC + "failedsharefetchrequests",
                        "Share fetches that failed",
                        shares.fetches().failed())
                .counter(
                        TRAFFIC + "totalshareacknowledgementrequests",
                        "Share acknowledgements",
                        shares.acknowledgements().total())
                .counter(
                        TRAFFIC + "failedshareacknowledgementrequests",
                        "Share acknowledgements that failed",
                        shares.acknowledgements().failed())
                .counter(GROUPS + "recordacknowledgements", "Records acknowledged", verdicts, Long::doubleValue)
                .gauge(GROUPS + "deadletterqueuerecordcount_count", "Dead letters written", (double)
                        shares.deadLetters())
                .counter(
                        GROUPS + "deadletterqueuetotalproducerequests",
                        "Writes of dead letters",
                        shares.deadLetterWrites().total())
                .counter(
                        GROUPS + "deadletterqueuefailedproducerequests",
                        "Writes of dead letters that failed",
                        shares.deadLetterWrites().failed())
                .add(loadTimes())
                .counter(PARTITIONS + "acquisitionlocktimeout", "Records whose lock has expired", shares.lockTimeouts())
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
        gatherPartitions(families);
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
        families.gauge(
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
