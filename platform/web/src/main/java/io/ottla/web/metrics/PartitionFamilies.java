package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.PartitionState;
import io.ottla.web.metrics.BrokerStats.ReplicaLog;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code kafka.log:type=Log} for each replica here, and the partitions under both Kafka's and kafka_exporter's names. */
final class PartitionFamilies {
    private static final String LOG = "kafka_log_log_";
    private static final String PARTITION = "kafka_topic_partition_";
    private static final String CLUSTER = "kafka_cluster_partition_";

    private final Map<Labels, ReplicaLog> logs = new LinkedHashMap<>();
    private final Map<Labels, PartitionState> states = new LinkedHashMap<>();

    PartitionFamilies(BrokerStats stats, SeriesLimits limits, Omissions omissions) {
        omissions
                .cut(
                        "replicas",
                        limits.partitions(),
                        stats.logs(),
                        Comparator.comparing(ReplicaLog::topic).thenComparingInt(ReplicaLog::partition))
                .forEach(log -> logs.put(labels(log.topic(), log.partition()), log));
        omissions
                .cut(
                        "partitions",
                        limits.partitions(),
                        stats.partitions(),
                        Comparator.comparing(PartitionState::topic).thenComparingInt(PartitionState::partition))
                .forEach(partition -> states.put(labels(partition.topic(), partition.partition()), partition));
    }

    void gather(Families families) {
        families.gauge(LOG + "size", "Bytes of a replica's log on disk", logs, ReplicaLog::bytes)
                .gauge(LOG + "numlogsegments", "Segments of a replica's log", logs, ReplicaLog::segments)
                .gauge(LOG + "logstartoffset", "First offset that can be read", logs, ReplicaLog::startOffset)
                .gauge(LOG + "logendoffset", "Offset that the next record will get", logs, ReplicaLog::endOffset)
                .gauge(
                        CLUSTER + "laststableoffsetlag",
                        "Offsets that open transactions hold back",
                        logs,
                        ReplicaLog::stableLag)
                .gaugeIfKnown(PARTITION + "current_offset", "High watermark", states, PartitionState::currentOffset)
                .gaugeIfKnown(
                        PARTITION + "oldest_offset", "First offset for consumers", states, PartitionState::oldestOffset)
                .gauge(PARTITION + "leader", "Node id of the leader, -1 for none", states, PartitionState::leader)
                .flag(
                        PARTITION + "leader_is_preferred",
                        "1 if the preferred replica leads",
                        states,
                        PartitionState::preferredLeader)
                .gauge(PARTITION + "replicas", "Assigned replicas", states, PartitionState::replicas)
                .gauge(PARTITION + "in_sync_replica", "In-sync replicas", states, PartitionState::inSyncReplicas)
                .flag(
                        PARTITION + "under_replicated_partition",
                        "1 if a replica is out of sync",
                        states,
                        PartitionState::underReplicated)
                .gauge(CLUSTER + "replicascount", "Assigned replicas", states, PartitionState::replicas)
                .gauge(CLUSTER + "insyncreplicascount", "In-sync replicas", states, PartitionState::inSyncReplicas)
                .flag(
                        CLUSTER + "underreplicated",
                        "1 if a replica is out of sync",
                        states,
                        PartitionState::underReplicated)
                .flag(CLUSTER + "underminisr", "1 if below min.insync.replicas", states, PartitionState::underMinIsr)
                .flag(CLUSTER + "atminisr", "1 if exactly at min.insync.replicas", states, PartitionState::atMinIsr);
    }

    private static Labels labels(String topic, int partition) {
        return Labels.of("partition", Integer.toString(partition), "topic", topic);
    }
}
