package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.Trouble;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.LinkedHashMap;
import java.util.Map;

/** The node's warnings by kind, and those that Kafka counts too under Kafka's names. A series is 0 while all is well. */
record WarningFamilies(Trouble trouble) {
    void gather(Families families) {
        families.gauge(
                        "ottla_warnings",
                        "Warnings that stand on this node; /health/ready and the console give the reasons",
                        labelled("kind", trouble.warnings().counts()),
                        Integer::doubleValue)
                .gauge(
                        "kafka_log_logcleanermanager_uncleanable_partitions_count",
                        "Replicas in a log directory whose compaction fails or stands still",
                        labelled("logdirectory", trouble.uncleanable()),
                        Integer::doubleValue)
                .gauge(
                        "kafka_server_replicafetchermanager_failedpartitionscount",
                        "Followers on this node that cannot fetch from their leaders",
                        Map.of(Labels.of("clientid", "Replica"), trouble.stalledFollowers()),
                        Integer::doubleValue);
    }

    private static Map<Labels, Integer> labelled(String label, Map<String, Integer> counts) {
        Map<Labels, Integer> series = new LinkedHashMap<>();
        counts.forEach((value, count) -> series.put(Labels.of(label, value), count));
        return series;
    }
}
