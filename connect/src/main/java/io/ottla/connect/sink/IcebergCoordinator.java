package io.ottla.connect.sink;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.ConnectorKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Iceberg's tasks commit their offsets when they name their files in the control topic. Its coordinator begins at that topic's end while its
 * group has no offset. So a crash before the first commit of the table would lose those files.
 */
final class IcebergCoordinator {
    private IcebergCoordinator() {}

    /** Gives the coordinator's group an offset for each partition that lacks one. Call it before a task with these settings starts. */
    static void position(ConnectorDefinition connector, Map<String, String> settings) {
        Map<String, String> connection = ConnectorKeys.below(settings, ConnectorDefinition.ICEBERG_CLIENTS);
        if (!connector.isIceberg() || !connection.containsKey("bootstrap.servers")) {
            return;
        }
        String topic = settings.getOrDefault("iceberg.control.topic", "control-iceberg");
        String group = settings.getOrDefault("iceberg.connect.group-id", "connect-" + connector.name()) + "-coord";
        String action = "set the first offsets of group " + group;
        try (Admin admin = connector.environment().clients().admin(connection)) {
            BrokerCalls.ensureTopic(admin, new NewTopic(topic, Optional.empty(), Optional.empty()));
            var stored =
                    BrokerCalls.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata(), action);
            Map<TopicPartition, OffsetSpec> lacking = new HashMap<>();
            BrokerCalls.await(admin.describeTopics(List.of(topic)).allTopicNames(), action)
                    .values()
                    .forEach(one -> one.partitions()
                            .forEach(partition -> lacking.put(
                                    new TopicPartition(topic, partition.partition()), OffsetSpec.latest())));
            lacking.keySet().removeIf(partition -> stored.get(partition) != null);
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            BrokerCalls.await(admin.listOffsets(lacking).all(), action)
                    .forEach((partition, end) -> ends.put(partition, new OffsetAndMetadata(end.offset())));
            if (!ends.isEmpty()) {
                // A group with a member refuses. Another task has then come first.
                BrokerCalls.awaitUnless(
                        UnknownMemberIdException.class,
                        admin.alterConsumerGroupOffsets(group, ends).all(),
                        action);
            }
        }
    }
}
