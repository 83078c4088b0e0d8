package io.ottla.coordinators;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.coordinators.share.ShareStateTopic;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.Tally;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/**
 * Gives coordinators' partitions back to their preferred leaders at once while this node's heap is crowded. The node has room for one
 * failover. A rolling restart would add the shards of a second node before the controller's next round of elections.
 */
final class ShardReturn {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ShardReturn() {}

    /** Looks whenever the account is tended, as long as the actor system lives. */
    static void start(CoordinationContext context, HeapAccount heap) {
        AtomicBoolean asking = new AtomicBoolean();
        Tally watch = heap.tally(empty -> {
            if (!heap.isCrowded() || !context.node().settings().get().getBoolean("auto.leader.rebalance.enable")) {
                return;
            }
            List<Controller.PartitionName> lent =
                    lentTo(context.node().nodeId(), context.node().metadata().image());
            if (!lent.isEmpty() && asking.compareAndSet(false, true)) {
                var _ = context.controller()
                        .electLeaders(Controller.Election.PREFERRED, Optional.of(lent), TIMEOUT)
                        .whenComplete((elected, failure) -> asking.set(false));
            }
        });
        context.node().system().classicSystem().registerOnTermination(watch::close);
    }

    /** The coordinators' partitions that this node leads in place of an earlier replica that is in sync. */
    private static List<Controller.PartitionName> lentTo(int nodeId, MetadataImage image) {
        return Stream.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME, ShareStateTopic.NAME)
                .flatMap(name -> image.topics().topic(name).stream())
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == nodeId && firstInSync(partition) != nodeId)
                        .map(partition -> new Controller.PartitionName(topic.name(), partition.partition())))
                .toList();
    }

    private static int firstInSync(PartitionImage partition) {
        return partition.replicas().stream()
                .filter(partition.isr()::contains)
                .findFirst()
                .orElse(partition.leader());
    }
}
