package io.ottla.web.jmx;

import io.ottla.web.metrics.SeriesLimits;
import io.ottla.web.metrics.TierStats;
import java.util.Map;

/** Gives the figures of tiered storage the names of Kafka's beans. */
record TierBeans(TierStats tier, SeriesLimits limits, Sample sample) {
    private static final String TYPE = KafkaBeans.TRAFFIC;

    void gather() {
        tier.calls()
                .forEach((name, calls) -> sample.meter(TYPE + name + "RequestsPerSec", "requests", calls.requests())
                        .meter(TYPE + name + "ErrorsPerSec", "requests", calls.errors()));
        sample.meter(TYPE + "RemoteCopyBytesPerSec", "bytes", tier.copiedBytes())
                .meter(TYPE + "RemoteFetchBytesPerSec", "bytes", tier.fetchedBytes())
                .gauge(TYPE + "RemoteDeleteLagBytes", tier.deleteLagBytes())
                .gauge(TYPE + "RemoteDeleteLagSegments", tier.deleteLagSegments());
        sums("", tier.total());
        tier.topics().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .limit(limits.topics())
                .forEach(topic -> sums(",topic=" + topic.getKey(), topic.getValue()));
    }

    private void sums(String keys, TierStats.Sums sums) {
        sample.gauge(TYPE + "RemoteLogSizeBytes" + keys, sums.bytes())
                .gauge(TYPE + "RemoteLogMetadataCount" + keys, sums.entries())
                .gauge(TYPE + "RemoteCopyLagBytes" + keys, sums.lagBytes())
                .gauge(TYPE + "RemoteCopyLagSegments" + keys, sums.lagSegments());
    }
}
