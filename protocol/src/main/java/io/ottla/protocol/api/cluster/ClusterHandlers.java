package io.ottla.protocol.api.cluster;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import java.util.List;

/** The handlers of the APIs for brokers, log directories, leaders, reassignments and the quorum. */
public final class ClusterHandlers {
    private ClusterHandlers() {}

    /** The handlers of a node. */
    public static List<ApiHandler<?, ?>> create(Broker broker) {
        return List.of(
                new DescribeClusterHandler(broker),
                new DescribeLogDirsHandler(broker),
                new AlterReplicaLogDirsHandler(broker),
                new ElectLeadersHandler(broker),
                new AlterPartitionReassignmentsHandler(broker),
                new ListPartitionReassignmentsHandler(broker),
                new DescribeQuorumHandler(broker),
                new UnregisterBrokerHandler(broker),
                new UpdateFeaturesHandler(broker));
    }
}
