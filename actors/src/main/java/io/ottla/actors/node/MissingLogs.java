package io.ottla.actors.node;

import io.ottla.actors.controller.state.BrokerDecisions;
import io.ottla.actors.metadata.PartitionImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Decides when a replica whose log was not found at the start may begin an empty one (safety rule R9). Until then the replica is
 * offline, so an operator can still put the log back. Confined to {@link NodeActor}.
 */
final class MissingLogs {
    private final int nodeId;
    private final Map<TopicIdPartition, State> withheld = new HashMap<>();

    private enum State {
        /** The log may be in a directory that is absent. It is not created while this process runs. */
        ABSENT,
        /** The controller would still elect the replica, because it has not learned of the loss. */
        COUNTED_ON,
        /** The controller knows of the loss. The log is created once the partition has a leader. */
        RELEASED
    }

    MissingLogs(int nodeId) {
        this.nodeId = nodeId;
    }

    /**
     * Records a replica that the first metadata assigns to this node, and whose log was not found.
     *
     * @param hadLog whether the node has had the log, or may have
     * @param directoryIsAbsent whether one of the node's log directories is absent
     */
    void add(TopicIdPartition id, PartitionImage partition, boolean hadLog, boolean directoryIsAbsent) {
        // A power failure may have lost a new log's line in HeldLogs, although the log's records were fsynced.
        if (hadLog || (directoryIsAbsent && isCountedOn(partition))) {
            withheld.put(id, directoryIsAbsent ? State.ABSENT : State.COUNTED_ON);
        } else if (!isCountedOn(partition)) {
            withheld.put(id, State.RELEASED);
        }
    }

    /** Whether the replica has to stay without a log, now that its partition is in this state. */
    boolean withholds(TopicIdPartition id, PartitionImage partition) {
        if (!isCountedOn(partition)) {
            withheld.replace(id, State.COUNTED_ON, State.RELEASED);
        }
        if (partition.hasLeader()) {
            withheld.remove(id, State.RELEASED);
        }
        return withheld.containsKey(id);
    }

    /** The replica has left this node. */
    void forget(TopicIdPartition id) {
        withheld.remove(id);
    }

    /** The replicas that stay without a log. */
    Set<TopicIdPartition> all() {
        return Set.copyOf(withheld.keySet());
    }

    /** Whether the controller may elect this node without an operator. */
    boolean isCountedOn(PartitionImage partition) {
        return BrokerDecisions.counts(partition, nodeId) || partition.lastKnownLeader() == nodeId;
    }
}
