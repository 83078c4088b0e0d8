package io.ottla.actors.controller.state;

import java.util.Set;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * The topics whose number of partitions never changes. Coordinators find a group or a transactional id by its hash modulo that number. With
 * another number, most groups would map to a partition that lacks their committed offsets.
 */
final class FixedPartitionCounts {
    private static final Set<String> TOPICS = Set.of(
            Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME, Topic.SHARE_GROUP_STATE_TOPIC_NAME);

    private FixedPartitionCounts() {}

    /** Refuses more partitions for such a topic. */
    static void check(String topic, int present) {
        if (TOPICS.contains(topic)) {
            throw new CommandRejectedException(
                    Errors.INVALID_PARTITIONS,
                    "The topic " + topic + " keeps its " + present + " partition(s): with another number, groups and"
                            + " transactional ids would lose their committed state. offsets.topic.num.partitions and"
                            + " transaction.state.log.num.partitions count when a cluster first creates these topics.");
        }
    }
}
