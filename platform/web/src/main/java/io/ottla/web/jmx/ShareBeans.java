package io.ottla.web.jmx;

import io.ottla.web.metrics.SeriesLimits;
import io.ottla.web.metrics.ShareStats;
import java.util.Map;

/** Gives the figures of share groups the names of Kafka's beans. */
record ShareBeans(ShareStats shares, SeriesLimits limits, Sample sample) {
    private static final String GROUPS = "kafka.server:type=ShareGroupMetrics,name=";
    private static final String PARTITIONS = "kafka.server:type=SharePartitionMetrics,name=";
    private static final String SESSIONS = "kafka.server:type=ShareSessionCache,name=";

    void gather() {
        calls(KafkaBeans.TRAFFIC, "ShareFetch", shares.fetches());
        calls(KafkaBeans.TRAFFIC, "ShareAcknowledgement", shares.acknowledgements());
        calls(GROUPS + "DeadLetterQueue", "Produce", shares.deadLetterWrites());
        shares.verdicts()
                .forEach((type, count) ->
                        sample.meter(GROUPS + "RecordAcknowledgementsPerSec,ackType=" + type, "records", count));
        double meanLoadMs = (double) shares.loadTimeMs() / (double) Math.max(1, shares.loads());
        sample.meter(GROUPS + "DeadLetterQueueRecordCount", "records", shares.deadLetters())
                .bean(GROUPS + "PartitionLoadTimeMs", Map.of("Count", shares.loads(), "Mean", meanLoadMs))
                .meter(PARTITIONS + "AcquisitionLockTimeoutPerSec", "records", shares.lockTimeouts())
                .gauge(SESSIONS + "ShareSessionsCount", shares.sessions().open())
                .gauge(SESSIONS + "SharePartitionsCount", shares.sessions().partitions())
                .meter(
                        SESSIONS + "ShareSessionEvictionsPerSec",
                        "evictions",
                        shares.sessions().ended());
        shares.partitions().stream()
                .sorted(ShareStats.Partition.ORDER)
                .limit(limits.groupOffsets())
                .forEach(this::partition);
    }

    private void calls(String prefix, String kind, ShareStats.Calls calls) {
        sample.meter(prefix + "Total" + kind + "RequestsPerSec", "requests", calls.total())
                .meter(prefix + "Failed" + kind + "RequestsPerSec", "requests", calls.failed());
    }

    private void partition(ShareStats.Partition one) {
        String keys = ",group=" + KafkaBeans.keyValue(one.group()) + ",topic=" + one.topic() + ",partition="
                + one.partition();
        sample.gauge(PARTITIONS + "InFlightMessageCount" + keys, one.inFlight())
                .gauge(PARTITIONS + "InFlightBatchCount" + keys, one.runs());
    }
}
