package io.ottla.connect.sink;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.task.TaskScope;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;

/** A static member inherits its predecessor's partitions without a rebalance, even if it subscribes to more topics. */
record SubscriptionCheck(TaskScope scope, Consumer<byte[], byte[]> consumer) {
    private static final int TIMEOUT_MS = 2_000;

    /** Call it once, after the first assignment. */
    void rebalanceIfATopicIsUnread() {
        Set<String> others = new HashSet<>(consumer.subscription());
        consumer.assignment().forEach(partition -> others.remove(partition.topic()));
        if (!others.isEmpty() && !groupReads(others)) {
            consumer.enforceRebalance("a subscribed topic is not assigned");
        }
    }

    /** A group that is rebalancing will read them. False if the group cannot be described. */
    private boolean groupReads(Set<String> topics) {
        try (Admin admin = scope.connector().newAdmin()) {
            var described = admin.describeConsumerGroups(
                    List.of(consumer.groupMetadata().groupId()),
                    new DescribeConsumerGroupsOptions().timeoutMs(TIMEOUT_MS));
            var group = BrokerCalls.await(described.all(), "describe the sink's group")
                    .values()
                    .iterator()
                    .next();
            Set<String> read = new HashSet<>();
            group.members()
                    .forEach(member ->
                            member.assignment().topicPartitions().forEach(partition -> read.add(partition.topic())));
            return group.groupState() != GroupState.STABLE || read.containsAll(topics);
        } catch (KafkaException unknown) {
            return false;
        }
    }
}
