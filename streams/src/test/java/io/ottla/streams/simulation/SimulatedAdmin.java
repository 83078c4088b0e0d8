package io.ottla.streams.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsResult;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** An admin client that answers at once. Its public methods are those of {@link Admin} that the engine calls. */
record SimulatedAdmin(SimulatedLog log) {
    private <T> KafkaFuture<T> answer(Supplier<T> value) {
        var future = new org.apache.kafka.common.internals.KafkaFutureImpl<T>();
        try {
            log.requireBroker();
            future.complete(value.get());
        } catch (KafkaException e) {
            future.completeExceptionally(e);
        }
        return future;
    }

    /** Most results have no public constructor. */
    private static <T> T result(Class<T> type, @Nullable Object... arguments) {
        try {
            var constructor = Arrays.stream(type.getDeclaredConstructors())
                    .filter(each -> each.getParameterCount() == arguments.length)
                    .findAny()
                    .orElseThrow();
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static <K, V> Map<K, V> each(Collection<K> keys, Function<K, V> value) {
        return keys.stream().distinct().collect(Collectors.toMap(key -> key, value));
    }

    public ListTopicsResult listTopics(ListTopicsOptions options) {
        return result(
                ListTopicsResult.class,
                answer(() -> each(log.topics.keySet(), name -> new TopicListing(name, Uuid.ZERO_UUID, false))));
    }

    public DescribeTopicsResult describeTopics(Collection<String> names, DescribeTopicsOptions options) {
        return result(DescribeTopicsResult.class, null, each(names, name -> answer(() -> describe(name))));
    }

    private TopicDescription describe(String topic) {
        if (!log.topics.containsKey(topic)) {
            throw new UnknownTopicOrPartitionException(topic);
        }
        return new TopicDescription(
                topic,
                false,
                log.describe(topic).stream()
                        .map(info -> new TopicPartitionInfo(info.partition(), null, List.of(), List.of()))
                        .toList(),
                Set.of(),
                log.topicIds.get(topic));
    }

    public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
        return result(
                CreateTopicsResult.class,
                topics.stream()
                        .collect(Collectors.toMap(
                                NewTopic::name,
                                topic -> answer(() -> {
                                    if (!options.shouldValidateOnly()) {
                                        log.create(topic.name(), topic.numPartitions());
                                        log.configs.put(topic.name(), new HashMap<>(topic.configs()));
                                    }
                                    return topic;
                                }))));
    }

    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> topics, DescribeConfigsOptions options) {
        return result(DescribeConfigsResult.class, each(topics, topic -> answer(() -> config(topic.name()))));
    }

    private Config config(String topic) {
        Map<String, String> settings =
                new HashMap<>(Map.of("cleanup.policy", "delete", "delete.retention.ms", "86400000"));
        settings.putAll(log.configs.getOrDefault(topic, Map.of()));
        return new Config(settings.entrySet().stream()
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                .toList());
    }

    public AlterConfigsResult incrementalAlterConfigs(
            Map<ConfigResource, Collection<AlterConfigOp>> changes, AlterConfigsOptions options) {
        return result(
                AlterConfigsResult.class,
                each(changes.keySet(), topic -> answer(() -> alter(topic.name(), changes.get(topic)))));
    }

    private @Nullable Void alter(String topic, Collection<AlterConfigOp> changes) {
        if (!log.mayAlter) {
            throw new TopicAuthorizationException(Set.of(topic));
        }
        changes.forEach(change -> log.configs
                .get(topic)
                .put(change.configEntry().name(), change.configEntry().value()));
        return null;
    }

    public ListOffsetsResult listOffsets(Map<TopicPartition, OffsetSpec> wanted, ListOffsetsOptions options) {
        return new ListOffsetsResult(each(
                wanted.keySet(),
                partition -> answer(
                        () -> new ListOffsetsResult.ListOffsetsResultInfo(log.end(partition), -1, Optional.empty()))));
    }

    public ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            String group, ListConsumerGroupOffsetsOptions options) {
        return result(
                ListConsumerGroupOffsetsResult.class,
                Map.of(CoordinatorKey.byGroupId(group), answer(() -> Map.copyOf(log.commits))));
    }

    public ListGroupsResult listGroups(ListGroupsOptions options) {
        return result(ListGroupsResult.class, answer(List::of));
    }

    public DescribeFeaturesResult describeFeatures(DescribeFeaturesOptions options) {
        var features = Map.of("streams.version", new FinalizedVersionRange((short) 1, (short) 1));
        return result(
                DescribeFeaturesResult.class,
                answer(() -> result(FeatureMetadata.class, features, Optional.empty(), Map.of())));
    }

    /** Only a member of a streams group asks, and its group never is a classic one. */
    public DescribeConsumerGroupsResult describeConsumerGroups(
            Collection<String> groups, DescribeConsumerGroupsOptions options) {
        return new DescribeConsumerGroupsResult(each(
                groups,
                group -> answer(() -> {
                    throw new GroupIdNotFoundException(group);
                })));
    }

    public void deleteRecords(Map<TopicPartition, RecordsToDelete> records) {}

    public void close(Duration timeout) {}
}
