package io.ottla.coordinators;

import io.ottla.actors.health.Warnings;
import io.ottla.actors.node.extension.Coordination;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.coordinators.delivery.ShareDelivery;
import io.ottla.coordinators.group.GroupCoordinators;
import io.ottla.coordinators.group.LogStarts;
import io.ottla.coordinators.group.StateJobRunner;
import io.ottla.coordinators.share.QueueRetention;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.coordinators.share.ShareStateTopic;
import io.ottla.coordinators.transaction.RemoteTransactions;
import io.ottla.coordinators.transaction.TransactionCoordinators;
import io.ottla.coordinators.transaction.TransactionMarkers;
import io.ottla.limits.heap.HeapAccount;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** The coordinators of one node. They start and stop with the leadership of the partitions that hold their state. */
public record NodeCoordinators(GroupCoordinators groups, TransactionCoordinators transactions, ShareDelivery shares)
        implements Coordination {
    /** Starts the coordinators, which reach other nodes by {@code remote} and {@code remoteShares}. */
    public static NodeCoordinators create(
            CoordinationContext context, RemoteTransactions remote, RemoteShares remoteShares) {
        OutboundContext node = context.node();
        ShareDelivery shares = new ShareDelivery(context, remoteShares);
        StateJobRunner jobs = new StateJobRunner(shares.states());
        Warnings.of(node.system()).add(shares);
        Warnings.of(node.system()).add(jobs);
        QueueRetention retention = new QueueRetention(context, shares.states());
        context.partitions().setUnfinishedJobs(retention);
        Warnings.of(node.system()).add(retention);
        GroupCoordinators groups = new GroupCoordinators(
                node.system(),
                node.nodeId(),
                node.settings(),
                node.metadata(),
                context.diskReads(),
                context.clock(),
                jobs::run,
                logStarts(context, remoteShares));
        Warnings.of(node.system()).add(groups.unready());
        ShardReturn.start(context, HeapAccount.OF_PROCESS);
        TransactionMarkers markers = new TransactionMarkers(
                node.nodeId(),
                node.metadata(),
                context.partitions(),
                groups,
                remote,
                context.clock().forStamps());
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
                        context.clock()),
                shares);
    }

    private static LogStarts logStarts(CoordinationContext context, RemoteShares remote) {
        OutboundContext node = context.node();
        return new LogStarts(
                node.metadata(),
                HeapAccount.OF_PROCESS,
                (leader, partitions) -> leader == node.nodeId()
                        ? CompletableFuture.completedFuture(logStartsHere(context, partitions))
                        : remote.logStarts(leader, partitions),
                task -> node.system()
                        .scheduler()
                        .scheduleOnce(Duration.ofSeconds(1), task, node.system().executionContext()));
    }

    private static Map<TopicPartition, Long> logStartsHere(
            CoordinationContext context, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        partitions.forEach(partition -> Optional.ofNullable(context.partitions().find(partition))
                .map(PartitionHandle::leadingView)
                .ifPresent(view -> starts.put(partition, view.log().logStartOffset())));
        return starts;
    }

    @Override
    public void leading(PartitionHandle partition, int leaderEpoch) {
        switch (partition.id().topic()) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> groups.onElected(partition, leaderEpoch);
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> transactions.onElected(partition, leaderEpoch);
            case ShareStateTopic.NAME -> shares.states().onElected(partition, leaderEpoch);
            default -> {}
        }
    }

    @Override
    public void resigned(PartitionHandle partition) {
        int number = partition.id().partition();
        switch (partition.id().topic()) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> groups.onResigned(number);
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> transactions.onResigned(number);
            case ShareStateTopic.NAME -> shares.states().onResigned(number);
            default -> {}
        }
    }

    @Override
    public void topicsDeleted(Set<String> topics) {
        groups.onTopicsDeleted(topics);
        shares.states().onTopicsDeleted();
        shares.topicCounters().forget(topics);
    }
}
