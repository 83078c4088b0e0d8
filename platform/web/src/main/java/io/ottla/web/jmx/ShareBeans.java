package io.ottla.web.jmx;

import io.ottla.web.metrics.SeriesLimits;
import io.ottla.web.metrics.ShareStats;
import java.util.Map;
import java.util.function.BiConsumer;

/** Gives the figures of share groups the names of Kafka's beans. */
record ShareBeans(ShareStats shares, SeriesLimits limits, Sample sample) {
    private static final String GROUPS = "kafka.server:type=ShareGroupMetrics,name=";
    private static final String PARTITIONS = "kafka.server:type=SharePartitionMetrics,name=";
    private static final String SESSIONS = "kafka.server:type=ShareSessionCache,name=";
    private static final String COORDINATOR = "kafka.server:type=share-coordinator-metrics";

    void gather() {
        traffic("", shares.traffic());
        first(limits.topics(), shares.trafficByTopic(), (topic, one) -> traffic(",topic=" + topic, one));
        letters("", shares.letters());
        first(
                limits.groupOffsets(),
                shares.lettersByGroup(),
                (group, one) -> letters(",group=" + KafkaBeans.keyValue(group), one));
        stateWrites(shares.stateWrites());
        shares.verdicts()
                .forEach((type, count) ->
                        sample.meter(GROUPS + "RecordAcknowledgementsPerSec,ackType=" + type, "records", count));
        sample.bean(GROUPS + "PartitionLoadTimeMs", histogram(shares.loads(), shares.loadTimeMs()))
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

    private static <T> void first(int limit, Map<String, T> named, BiConsumer<String, T> add) {
        named.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(limit)
                .forEach(one -> add.accept(one.getKey(), one.getValue()));
    }

    private static Map<String, Object> histogram(long count, long sum) {
        return Map.of("Count", count, "Mean", (double) sum / (double) Math.max(1, count));
    }

    private void traffic(String keys, ShareStats.Traffic traffic) {
        calls(KafkaBeans.TRAFFIC, "ShareFetch", keys, traffic.fetches());
        calls(KafkaBeans.TRAFFIC, "ShareAcknowledgement", keys, traffic.acknowledgements());
    }

    private void letters(String keys, ShareStats.Letters letters) {
        calls(GROUPS + "DeadLetterQueue", "Produce", keys, letters.writes());
        sample.meter(GROUPS + "DeadLetterQueueRecordCount" + keys, "records", letters.records());
    }

    private void calls(String prefix, String kind, String keys, ShareStats.Calls calls) {
        sample.meter(prefix + "Total" + kind + "RequestsPerSec" + keys, "requests", calls.total())
                .meter(prefix + "Failed" + kind + "RequestsPerSec" + keys, "requests", calls.failed());
    }

    private void stateWrites(ShareStats.StateWrites writes) {
        sample.bean(
                COORDINATOR,
                Map.of(
                        "write-total", (double) writes.total(),
                        "write-rate", sample.rates(COORDINATOR, writes.total()).oneMinute(),
                        "write-latency-avg", writes.meanMs(),
                        "write-latency-max", writes.maxMs()));
    }

    private void partition(ShareStats.Partition one) {
        String keys = ",group=" + KafkaBeans.keyValue(one.group()) + ",topic=" + one.topic() + ",partition="
                + one.partition();
        sample.gauge(PARTITIONS + "InFlightMessageCount" + keys, one.inFlight())
                .gauge(PARTITIONS + "InFlightBatchCount" + keys, one.runs())
                .meter(PARTITIONS + "AcquisitionLockTimeoutPerSec" + keys, "records", one.lockTimeouts())
                .bean(
                        PARTITIONS + "InFlightBatchMessageCount" + keys,
                        histogram(one.acquisitions(), one.acquiredRecords()));
    }
}
