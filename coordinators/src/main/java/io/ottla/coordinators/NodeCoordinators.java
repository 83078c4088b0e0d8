package io.ottla.coordinators;

import io.ottla.actors.node.Coordination;
import io.ottla.actors.node.CoordinationContext;
import io.ottla.actors.node.OutboundContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.coordinators.group.GroupCoordinators;
import io.ottla.coordinators.transaction.RemoteTransactions;
import io.ottla.coordinators.transaction.TransactionCoordinators;
import io.ottla.coordinators.transaction.TransactionMarkers;
import java.util.Set;
import org.apache.kafka.common.internals.Topic;

/** The coordinators of one node. They start and stop with the leadership of the partitions that hold their state. */
public record NodeCoordinators(GroupCoordinators groups, TransactionCoordinators transactions) implements Coordination {
    /** Starts the coordinators, which reach other nodes by {@code remote}. */
    public static NodeCoordinators create(CoordinationContext context, RemoteTransactions remote) {
        OutboundContext node = context.node();
        GroupCoordinators groups = GroupCoordinators.create(
                node.system(), node.nodeId(), node.settings(), node.metadata(), context.diskReads(), context.clock());
        TransactionMarkers markers = new TransactionMarkers(
                node.nodeId(), node.metadata(), context.partitions(), groups, remote, context.clock());
        return new NodeCoordinators(
                groups,
                TransactionCoordinators.create(
                        node.system(),
                        node.nodeId(),
                        node.settings(),
                        node.metadata(),
                        markers,
                        remote,
                        context.diskReads(),
                        context.clock()));
    }

    @Override
    public void leading(PartitionHandle partition, int leaderEpoch) {
        switch (partition.id().topic()) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> groups.onElected(partition, leaderEpoch);
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> transactions.onElected(partition, leaderEpoch);
            default -> {}
        }
    }

    @Override
    public void resigned(PartitionHandle partition) {
        int number = partition.id().partition();
        switch (partition.id().topic()) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> groups.onResigned(number);
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> transactions.onResigned(number);
            default -> {}
        }
    }

    @Override
    public void topicsDeleted(Set<String> topics) {
        groups.onTopicsDeleted(topics);
    }
}
