package io.ottla.admin.topic;

import io.ottla.admin.group.LetterSetting;
import io.ottla.clients.KafkaResults;
import io.ottla.limits.conventions.LetterTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Where a share group's failed records go.
 *
 * @param records the offsets between its start and its end; null if the topic is missing, hidden or does not answer
 */
public record DeadLetterTopic(String topic, @Nullable Long records) {
    /** The group setting that names it. */
    public static final String SETTING = LetterSetting.NAME;

    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    /** The topics that the nodes have created for the group's letters, as far as the caller may see them and their jobs' topics. Blocks. */
    public static List<DeadLetterTopic> ownOf(Admin admin, String group) {
        Set<String> topics = KafkaResults.result(admin.listTopics().names());
        String prefix = LetterTopic.namePrefix(group);
        if (topics.stream().noneMatch(topic -> topic.startsWith(prefix))) {
            return List.of();
        }
        return topics.stream()
                .map(jobs -> new LetterTopic(group, jobs).name())
                .filter(topics::contains)
                .sorted()
                .map(topic -> new DeadLetterTopic(topic, records(admin, topic)))
                .toList();
    }

    /** The one that the group names. Empty if it names none, or the caller may not see the group's settings. Blocks. */
    public static Optional<DeadLetterTopic> of(Admin admin, String group) {
        return LetterSetting.of(admin, group).map(topic -> new DeadLetterTopic(topic, records(admin, topic)));
    }

    /** Why brokers cannot write dead letters to this topic, as far as the caller may see. Blocks. */
    public static Optional<String> obstacle(Admin admin, String topic) {
        try {
            int broker = KafkaResults.result(admin.describeCluster().nodes())
                    .iterator()
                    .next()
                    .id();
            Map<String, String> node =
                    values(admin, new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(broker)));
            String prefix = node.getOrDefault(SETTING + ".prefix", "");
            if (!topic.startsWith(prefix)) {
                return Optional.of("does not begin with '" + prefix + "'");
            }
            if (!KafkaResults.result(admin.listTopics().names()).contains(topic)) {
                return Optional.of("does not exist. Create it with " + ENABLE + "=true")
                        .filter(missing ->
                                !Boolean.parseBoolean(node.get("errors.deadletterqueue.auto.create.topics.enable")));
            }
            return Boolean.parseBoolean(values(admin, new ConfigResource(ConfigResource.Type.TOPIC, topic))
                            .get(ENABLE))
                    ? Optional.empty()
                    : Optional.of("lacks the setting " + ENABLE + "=true");
        } catch (ApiException hidden) {
            return Optional.empty();
        }
    }

    private static Map<String, String> values(Admin admin, ConfigResource resource) {
        Map<String, String> values = new HashMap<>();
        KafkaResults.result(admin.describeConfigs(List.of(resource)).all())
                .values()
                .forEach(config -> config.entries()
                        .forEach(entry -> values.put(entry.name(), Objects.requireNonNullElse(entry.value(), ""))));
        return values;
    }

    private static @Nullable Long records(Admin admin, String topic) {
        try {
            return TopicUse.records(
                    admin,
                    KafkaResults.result(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                            .flatMap(found -> found.partitions().stream())
                            .map(partition -> new TopicPartition(topic, partition.partition()))
                            .toList());
        } catch (ApiException unknown) {
            return null;
        }
    }
}
