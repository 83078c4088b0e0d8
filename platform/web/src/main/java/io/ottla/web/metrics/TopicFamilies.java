package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.TopicTraffic;
import io.ottla.web.metrics.BrokerStats.Traffic;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * {@code kafka.server:type=BrokerTopicMetrics}: as in Kafka's MBeans, each counter appears once per topic and once
 * without a label, as the total. Dashboards exclude the total with {@code topic!=""}.
 */
final class TopicFamilies {
    private static final String PREFIX = "kafka_server_brokertopicmetrics_";

    private final Map<Labels, Traffic> traffic = new LinkedHashMap<>();

    TopicFamilies(BrokerStats stats, SeriesLimits limits, Omissions omissions) {
        traffic.put(Labels.EMPTY, stats.traffic());
        omissions
                .cut("topics", limits.topics(), stats.topics(), Comparator.comparing(TopicTraffic::topic))
                .forEach(share -> traffic.put(Labels.of("topic", share.topic()), share.traffic()));
    }

    void gather(Families families) {
        counter(families, "messagesin", "Records appended for producers", Traffic::messagesIn);
        counter(families, "bytesin", "Bytes of records that producers sent", Traffic::bytesIn);
        counter(families, "bytesout", "Bytes of records that consumers were sent", Traffic::bytesOut);
        counter(families, "bytesrejected", "Bytes of batches beyond the size limit", Traffic::bytesRejected);
        counter(families, "totalproducerequests", "Produce requests", Traffic::produceRequests);
        counter(families, "totalfetchrequests", "Fetch requests", Traffic::fetchRequests);
        counter(
                families,
                "failedproducerequests",
                "Produce requests that failed unexpectedly",
                Traffic::failedProduceRequests);
        counter(
                families,
                "failedfetchrequests",
                "Fetch requests that failed unexpectedly",
                Traffic::failedFetchRequests);
    }

    private void counter(Families families, String name, String help, ToDoubleFunction<Traffic> value) {
        families.counter(PREFIX + name, help, traffic, value);
    }
}
