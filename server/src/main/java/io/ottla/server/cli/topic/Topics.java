package io.ottla.server.cli.topic;

import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Proposals;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Topic queries that several commands share. */
public final class Topics {
    private Topics() {}

    /** Descriptions by name, of topics that must exist. */
    public static Map<String, TopicDescription> describe(
            ClusterOptions cluster, Admin admin, Collection<String> names) {
        Map<String, TopicDescription> topics = new HashMap<>();
        for (Map.Entry<String, KafkaFuture<TopicDescription>> topic :
                admin.describeTopics(names).topicNameValues().entrySet()) {
            try {
                topics.put(topic.getKey(), Await.result(topic.getValue()));
            } catch (UnknownTopicOrPartitionException e) {
                throw unknown(cluster, topic.getKey(), e);
            }
        }
        return topics;
    }

    /** The topic's {@code max.message.bytes}; empty if the broker refuses to describe the topic. */
    public static OptionalInt maxMessageBytes(ClusterOptions cluster, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = cluster.admin()) {
            ConfigEntry entry = Present.in(
                            Await.result(
                                    admin.describeConfigs(List.of(resource)).all()),
                            resource)
                    .get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG);
            return entry == null || entry.value() == null
                    ? OptionalInt.empty()
                    : OptionalInt.of(Integer.parseInt(entry.value()));
        } catch (ApiException refused) {
            return OptionalInt.empty();
        }
    }

    /** Does work that names a topic, with a client of its own. */
    public static <T> T with(ClusterOptions cluster, @Nullable String topic, Function<Admin, T> work) {
        try (Admin admin = cluster.admin()) {
            return work.apply(admin);
        } catch (UnknownTopicOrPartitionException e) {
            throw topic == null ? e : unknown(cluster, topic, e);
        }
    }

    /** The failure of a command that was given a topic that is not there. */
    public static CommandFailure unknown(ClusterOptions cluster, String topic, Throwable cause) {
        String proposal = Proposals.fromCluster(
                cluster,
                admin -> Await.result(admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()),
                topic);
        return new CommandFailure(
                "topic '" + topic + "' does not exist;" + proposal + " create it with: "
                        + cluster.command("topic", "create", topic),
                cause);
    }

    /** One kind of offset of each partition that exists; -1 where no record matches a timestamp. */
    public static Map<TopicPartition, Long> offsets(
            Admin admin, Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> wanted =
                partitions.stream().distinct().collect(Collectors.toMap(Function.identity(), partition -> spec));
        ListOffsetsResult result = admin.listOffsets(wanted);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : wanted.keySet()) {
            offsetIfPresent(result, partition).ifPresent(offset -> offsets.put(partition, offset));
        }
        return offsets;
    }

    /** Nothing if the topic was deleted: a group may still hold offsets of it. */
    private static Optional<Long> offsetIfPresent(ListOffsetsResult result, TopicPartition partition) {
        try {
            return Optional.of(Await.result(result.partitionResult(partition)).offset());
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }
}
