package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Tiers topics on Ottla alone. Kafka keeps them on its disk, so every later answer shows whether a client can tell where a record
 * lies. Ottla rolls, copies and trims all the time.
 */
final class Tiering {
    /** The settings that differ on a tiered topic. */
    static final Map<String, String> SETTINGS = Map.of("remote.storage.enable", "true", "local.retention.bytes", "0");

    private final Twin twin;
    private final Topics topics;
    private final Lookups lookups;

    Tiering(Twin twin, Topics topics, Lookups lookups) {
        this.twin = twin;
        this.topics = topics;
        this.lookups = lookups;
    }

    /** A topic that was compacted is tiered with its gaps. */
    void switchOn(Topic topic) {
        if (topic.partitions == 0 || topic.tiered) {
            return;
        }
        topics.change(topic, OpType.SET, "cleanup.policy", "delete");
        SETTINGS.forEach((name, value) -> {
            Side ottla = twin.ottla();
            ApiMessage change = Requests.changeSetting(topic.name, OpType.SET, name, value);
            if (!ottla.call(IncrementalAlterConfigsResponseData.class, 1, change)
                    .errors()
                    .isEmpty()) {
                throw new Difference("Ottla refuses " + name + " for " + topic.name);
            }
        });
        topic.tiered = true;
        awaitTrimmed(topic);
    }

    /** Waits until Ottla's disk has no record of the partitions that have no open transaction. */
    void awaitTrimmed(Topic topic) {
        for (TopicPartition partition : topic.tiered ? topic.all() : List.<TopicPartition>of()) {
            long end = lookups.end(partition, IsolationLevel.READ_UNCOMMITTED);
            if (end == lookups.end(partition, IsolationLevel.READ_COMMITTED)) {
                twin.ottla()
                        .await(
                                "trim " + partition + " to offset " + end,
                                () -> Requests.offset(
                                                twin.ottla(), partition, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP)
                                        .offset(),
                                localStart -> localStart == end);
            }
        }
    }
}
