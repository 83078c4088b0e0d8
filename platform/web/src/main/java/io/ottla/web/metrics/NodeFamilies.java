package io.ottla.web.metrics;

import io.ottla.limits.level.Release;
import io.ottla.web.metrics.BrokerStats.NodeState;
import io.ottla.web.metrics.BrokerStats.Quorum;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import java.util.Optional;

/** The node's state and address, and its view of the metadata quorum under the names of Kafka's {@code raft-metrics}. */
record NodeFamilies(NodeState node, Optional<Quorum> quorum) {
    private static final String RAFT = "kafka_server_raftmetrics_";

    void gather(Families families) {
        families.gauge(
                "kafka_server_kafkaserver_brokerstate",
                "1 starting, 2 recovering logs, 3 running, 6 shutting down",
                node.brokerState());
        families.add(InfoSnapshot.builder()
                .name("ottla_build")
                .help("The version that this node runs")
                .dataPoint(new InfoSnapshot.InfoDataPointSnapshot(Labels.of("version", Release.VERSION)))
                .build());
        node.address().ifPresent(address -> families.add(brokerInfo(address)));
        quorum.ifPresent(known -> gatherQuorum(families, known));
    }

    /** The formats append {@code _info} to the name. */
    private InfoSnapshot brokerInfo(String address) {
        Labels labels = Labels.of("address", address, "id", Integer.toString(node.id()));
        return InfoSnapshot.builder()
                .name("kafka_broker")
                .help("The id and advertised address of this broker")
                .dataPoint(new InfoSnapshot.InfoDataPointSnapshot(labels))
                .build();
    }

    private static void gatherQuorum(Families families, Quorum known) {
        Map<Labels, Integer> state = Map.of(Labels.of("current_state", known.state()), 1);
        families.gauge(RAFT + "current_state", "This node's role in the metadata quorum", state, Integer::doubleValue)
                .gauge(RAFT + "current_leader", "Node id of the controller", known.leader())
                .gauge(RAFT + "current_epoch", "Epoch of the metadata journal", (double) known.epoch())
                .gauge(RAFT + "high_watermark", "Committed end of the journal", (double) known.highWatermark())
                .gaugeIfKnown(RAFT + "log_end_offset", "End of this node's copy of the journal", known.logEnd());
    }
}
