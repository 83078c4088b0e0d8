package io.ottla.web.jmx;

import io.ottla.web.metrics.BrokerStats;
import io.ottla.web.metrics.BrokerStats.Cluster;
import io.ottla.web.metrics.BrokerStats.Disks;
import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.Latency;
import io.ottla.web.metrics.BrokerStats.Network;
import io.ottla.web.metrics.BrokerStats.PartitionState;
import io.ottla.web.metrics.BrokerStats.Quorum;
import io.ottla.web.metrics.BrokerStats.ReplicaLog;
import io.ottla.web.metrics.BrokerStats.Replicas;
import io.ottla.web.metrics.BrokerStats.Requests;
import io.ottla.web.metrics.BrokerStats.TopicTraffic;
import io.ottla.web.metrics.BrokerStats.Traffic;
import io.ottla.web.metrics.BrokerStats.Trouble;
import io.ottla.web.metrics.SeriesLimits;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.management.ObjectName;

/** Gives the broker's figures the names of Kafka's beans. The keys are in Kafka's order, because exporters' rules match by it. */
record KafkaBeans(BrokerStats stats, SeriesLimits limits, Sample sample) {
    static final String SERVER = "kafka.server:type=KafkaServer,name=";

    static final String TRAFFIC = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String FETCHERS = "kafka.server:type=ReplicaFetcherManager,name=";
    private static final String SOCKETS = "kafka.server:type=socket-server-metrics";
    private static final Map<Double, String> PERCENTILES =
            Map.of(0.5, "50", 0.75, "75", 0.95, "95", 0.98, "98", 0.99, "99", 0.999, "999");

    /** Fills the sample. */
    void gather() {
        sample.gauge(SERVER + "BrokerState", stats.node().brokerState());
        traffic("", stats.traffic());
        stats.topics().stream()
                .sorted(Comparator.comparing(TopicTraffic::topic))
                .limit(limits.topics())
                .forEach(share -> traffic(",topic=" + share.topic(), share.traffic()));
        stats.logs().stream()
                .sorted(Comparator.comparing(ReplicaLog::topic).thenComparingInt(ReplicaLog::partition))
                .limit(limits.partitions())
                .forEach(this::log);
        stats.partitions().stream()
                .sorted(Comparator.comparing(PartitionState::topic).thenComparingInt(PartitionState::partition))
                .limit(limits.partitions())
                .forEach(this::partition);
        replicas(stats.replicas());
        disks(stats.disks());
        trouble(stats.trouble());
        stats.requests().forEach(this::requests);
        network(stats.network());
        controller(stats.cluster());
        stats.quorum().ifPresent(this::quorum);
        stats.groupCounts().ifPresent(this::groups);
        new ShareBeans(stats.shares(), limits, sample).gather();
        stats.tier().ifPresent(tier -> new TierBeans(tier, limits, sample).gather());
    }

    /** A text as the value of a key; quoted only where it has to be. */
    static String keyValue(String text) {
        return text.matches("[\\w.-]+") ? text : ObjectName.quote(text);
    }

    private void traffic(String keys, Traffic traffic) {
        sample.meter(TRAFFIC + "MessagesInPerSec" + keys, "messages", traffic.messagesIn())
                .meter(TRAFFIC + "BytesInPerSec" + keys, "bytes", traffic.bytesIn())
                .meter(TRAFFIC + "BytesOutPerSec" + keys, "bytes", traffic.bytesOut())
                .meter(TRAFFIC + "BytesRejectedPerSec" + keys, "bytes", traffic.bytesRejected())
                .meter(TRAFFIC + "TotalProduceRequestsPerSec" + keys, "requests", traffic.produceRequests())
                .meter(TRAFFIC + "TotalFetchRequestsPerSec" + keys, "requests", traffic.fetchRequests())
                .meter(TRAFFIC + "FailedProduceRequestsPerSec" + keys, "requests", traffic.failedProduceRequests())
                .meter(TRAFFIC + "FailedFetchRequestsPerSec" + keys, "requests", traffic.failedFetchRequests());
    }

    private void log(ReplicaLog log) {
        String type = "kafka.log:type=Log,name=";
        String keys = ",topic=" + log.topic() + ",partition=" + log.partition();
        sample.gauge(type + "Size" + keys, log.bytes())
                .gauge(type + "NumLogSegments" + keys, log.segments())
                .gauge(type + "LogStartOffset" + keys, log.startOffset())
                .gauge(type + "LogEndOffset" + keys, log.endOffset())
                .gauge("kafka.cluster:type=Partition,name=LastStableOffsetLag" + keys, log.stableLag());
    }

    private void partition(PartitionState state) {
        String type = "kafka.cluster:type=Partition,name=";
        String keys = ",topic=" + state.topic() + ",partition=" + state.partition();
        sample.gauge(type + "ReplicasCount" + keys, state.replicas())
                .gauge(type + "InSyncReplicasCount" + keys, state.inSyncReplicas())
                .gauge(type + "UnderReplicated" + keys, state.underReplicated() ? 1 : 0)
                .gauge(type + "UnderMinIsr" + keys, state.underMinIsr() ? 1 : 0)
                .gauge(type + "AtMinIsr" + keys, state.atMinIsr() ? 1 : 0);
    }

    private void replicas(Replicas replicas) {
        String type = "kafka.server:type=ReplicaManager,name=";
        sample.gauge(type + "PartitionCount", replicas.hosted())
                .gauge(type + "LeaderCount", replicas.led())
                .gauge(type + "UnderReplicatedPartitions", replicas.underReplicated())
                .gauge(type + "UnderMinIsrPartitionCount", replicas.underMinIsr())
                .gauge(type + "AtMinIsrPartitionCount", replicas.atMinIsr())
                .gauge(type + "OfflineReplicaCount", replicas.offline())
                .gauge(type + "ReassigningPartitions", replicas.reassigning())
                .gauge(type + "ProducerIdCount", replicas.producers())
                .gauge(type + "PartitionsWithLateTransactionsCount", replicas.lateTransactions())
                .meter(type + "IsrShrinksPerSec", "shrinks", replicas.isrShrinks())
                .meter(type + "IsrExpandsPerSec", "expands", replicas.isrExpands())
                .meter(TRAFFIC + "ReplicationBytesInPerSec", "bytes", replicas.bytesIn())
                .meter(TRAFFIC + "ReplicationBytesOutPerSec", "bytes", replicas.bytesOut())
                .gauge(FETCHERS + "MaxLag,clientId=Replica", replicas.maxLag());
    }

    private void disks(Disks disks) {
        sample.gauge("kafka.log:type=LogManager,name=OfflineLogDirectoryCount", disks.offlineDirectories());
        disks.readBytes().ifPresent(bytes -> sample.gauge(SERVER + "linux-disk-read-bytes", bytes));
        disks.writtenBytes().ifPresent(bytes -> sample.gauge(SERVER + "linux-disk-write-bytes", bytes));
    }

    private void trouble(Trouble trouble) {
        String uncleanable = "kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,logDirectory=";
        trouble.uncleanable().forEach((path, count) -> sample.gauge(uncleanable + ObjectName.quote(path), count));
        sample.gauge(FETCHERS + "FailedPartitionsCount,clientId=Replica", trouble.stalledFollowers());
    }

    private void requests(Requests api) {
        String type = "kafka.network:type=RequestMetrics,name=";
        String keys = ",request=" + api.api();
        sample.meter(type + "RequestsPerSec" + keys, "requests", api.answered())
                .bean(type + "TotalTimeMs" + keys, histogram(api.time()));
        api.errors()
                .forEach((error, count) ->
                        sample.meter(type + "ErrorsPerSec" + keys + ",error=" + error, "requests", count));
    }

    /** As in Kafka, a percentile is 0 while there is no recent request. */
    private static Map<String, Object> histogram(Latency time) {
        Map<String, Object> attributes = new HashMap<>();
        attributes.put("Count", time.count());
        attributes.put("Mean", time.count() == 0 ? 0 : time.sum() / (double) time.count());
        PERCENTILES.forEach((fraction, digits) ->
                attributes.put(digits + "thPercentile", time.quantiles().getOrDefault(fraction, 0.0)));
        return attributes;
    }

    private void network(Network network) {
        Map<String, Map<String, Object>> listeners = new HashMap<>();
        network.connections()
                .forEach((listener, open) -> listeners
                        .computeIfAbsent(listener, name -> new HashMap<>())
                        .put("connection-count", (double) open));
        network.authentications()
                .forEach((outcome, totals) -> totals.forEach((listener, total) -> listeners
                        .computeIfAbsent(listener, name -> new HashMap<>())
                        .put(outcome.replace('_', '-') + "-total", (double) total)));
        listeners.forEach((listener, attributes) ->
                sample.bean(SOCKETS + ",listener=" + keyValue(listener) + ",networkProcessor=0", attributes));
        sample.bean(SOCKETS, Map.of("connection-creation-total", (double) network.accepted()))
                .gauge("kafka.network:type=RequestChannel,name=RequestQueueSize", network.queuedRequests());
    }

    private void controller(Optional<Cluster> active) {
        String type = "kafka.controller:type=KafkaController,name=";
        Cluster cluster = active.orElse(Cluster.NONE);
        sample.gauge(type + "ActiveControllerCount", active.isPresent() ? 1 : 0)
                .gauge(type + "GlobalTopicCount", cluster.topics())
                .gauge(type + "GlobalPartitionCount", cluster.partitions())
                .gauge(type + "OfflinePartitionsCount", cluster.offlinePartitions())
                .gauge(type + "PreferredReplicaImbalanceCount", cluster.imbalancedPartitions())
                .gauge(type + "ActiveBrokerCount", cluster.activeBrokers())
                .gauge(type + "FencedBrokerCount", cluster.fencedBrokers())
                .meter(
                        "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec",
                        "elections",
                        stats.uncleanElections());
    }

    private void quorum(Quorum quorum) {
        Map<String, Object> attributes = new HashMap<>();
        attributes.put("current-state", quorum.state());
        attributes.put("current-leader", (double) quorum.leader());
        attributes.put("current-epoch", (double) quorum.epoch());
        attributes.put("high-watermark", (double) quorum.highWatermark());
        quorum.logEnd().ifPresent(end -> attributes.put("log-end-offset", (double) end));
        sample.bean("kafka.server:type=raft-metrics", attributes);
    }

    private void groups(GroupCounts counts) {
        String name = "kafka.coordinator.group:type=GroupMetadataManager,name=NumGroups";
        sample.gauge(name, counts.total())
                .gauge(name + "Empty", counts.empty())
                .gauge(name + "Stable", counts.stable())
                .gauge(name + "PreparingRebalance", counts.preparingRebalance())
                .gauge(name + "CompletingRebalance", counts.completingRebalance())
                .gauge(name + "Dead", counts.dead());
        String type = "kafka.server:type=group-coordinator-metrics,";
        counts.byProtocol()
                .forEach((protocol, count) ->
                        sample.bean(type + "protocol=" + protocol, Map.of("group-count", (long) count)));
        Map<String, Map<String, Object>> states = new HashMap<>();
        counts.byState()
                .forEach((protocol, ofProtocol) ->
                        ofProtocol.forEach((state, count) -> states.computeIfAbsent(state, _ -> new HashMap<>())
                                .put(protocol + "-group-count", (long) count)));
        states.forEach((state, attributes) -> sample.bean(type + "state=" + state, attributes));
        Map<String, Object> rebalances = new HashMap<>();
        counts.rebalances().forEach((protocol, count) -> {
            String attribute = GroupCounts.rebalancesName(protocol);
            rebalances.put(attribute + "-count", count.doubleValue());
            rebalances.put(
                    attribute + "-rate", sample.rates(type + attribute, count).oneMinute());
        });
        sample.bean("kafka.server:type=group-coordinator-metrics", rebalances);
    }
}
