package io.ottla.connect.sink;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.task.TaskScope;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A static member inherits its predecessor's partitions without a rebalance, even if it subscribes to more topics, or those have gained
 * partitions. Its consumer then takes the new state for the one that was assigned, and never asks for a rebalance.
 */
record SubscriptionCheck(TaskScope scope, Consumer<byte[], byte[]> consumer) {
    private static final int TIMEOUT_MS = 2_000;

    /** Call it once, after the first assignment. */
    void rebalanceIfAPartitionIsUnread() {
        Set<TopicPartition> others = new HashSet<>();
        consumer.subscription().forEach(topic -> others.addAll(partitionsOf(topic)));
        others.removeAll(consumer.assignment());
        if (!others.isEmpty() && !groupReads(others)) {
            consumer.enforceRebalance("a subscribed partition is not assigned");
        }
    }

    /** As far as the consumer knows. It notices later ones by itself. */
    private List<TopicPartition> partitionsOf(String topic) {
        try {
            return consumer.partitionsFor(topic, Duration.ZERO).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
        } catch (TimeoutException unknown) {
            return List.of(new TopicPartition(topic, 0));
        }
    }

    /** A group that is rebalancing will read them. False if the group cannot be described. */
    private boolean groupReads(Set<TopicPartition> partitions) {
        try (Admin admin = scope.connector().newAdmin()) {
            var described = admin.describeConsumerGroups(
                    List.of(consumer.groupMetadata().groupId()),
                    new DescribeConsumerGroupsOptions().timeoutMs(TIMEOUT_MS));
            var group = BrokerCalls.await(described.all(), "describe the sink's group")
                    .values()
                    .iterator()
                    .next();
            Set<TopicPartition> read = new HashSet<>();
            group.members().forEach(member -> read.addAll(member.assignment().topicPartitions()));
            return group.groupState() != GroupState.STABLE || read.containsAll(partitions);
        } catch (KafkaException unknown) {
            return false;
        }
    }
}
