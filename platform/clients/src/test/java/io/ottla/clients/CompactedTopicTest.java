package io.ottla.clients;

import static org.apache.kafka.common.KafkaFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** Somebody else creates the topic between the look and the creation, and the brokers learn of it late. */
class CompactedTopicTest {
    private final CompactedTopic topic = new CompactedTopic("state", 3, 8_000_000);
    private int unknownTopics = 2;
    private int unknownConfigs = 1;

    @Test
    void refusesSeveralPartitions() {
        assertThatThrownBy(() -> topic.ensure(admin(3)))
                .hasMessage("topic state has 3 partitions, but needs exactly one");
    }

    @Test
    void reportsTheTopicsOwnSizeLimit() {
        assertThat(topic.ensure(admin(1))).isEqualTo(new CompactedTopic.Found("cluster", 5_000 - 1_024, false));
    }

    private Admin admin(int partitions) {
        var partition = new TopicPartitionInfo(0, null, List.of(), List.of());
        var description = new TopicDescription("state", false, Collections.nCopies(partitions, partition));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, "state");
        var config = new Config(List.of(new ConfigEntry("max.message.bytes", "5000")));
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (admin, method, arguments) -> switch (method.getName()) {
                    case "describeCluster" -> cluster();
                    case "createTopics" ->
                        new CreateTopicsResult(Map.of("state", failed(new TopicExistsException("state")))) {};
                    case "describeTopics" ->
                        new DescribeTopicsResult(null, Map.of("state", answer(unknownTopics--, description))) {};
                    case "describeConfigs" ->
                        new DescribeConfigsResult(Map.of(resource, answer(unknownConfigs--, config))) {};
                    default -> throw new AssertionError(method);
                });
    }

    private static Object cluster() throws ReflectiveOperationException {
        var constructor = DescribeClusterResult.class.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(completedFuture(List.of(Node.noNode())), null, completedFuture("cluster"), null);
    }

    private static <T> KafkaFuture<T> answer(int unknown, T value) {
        return unknown > 0 ? failed(new UnknownTopicOrPartitionException()) : completedFuture(value);
    }

    private static <T> KafkaFuture<T> failed(Exception failure) {
        KafkaFutureImpl<T> future = new KafkaFutureImpl<>();
        future.completeExceptionally(failure);
        return future;
    }
}
