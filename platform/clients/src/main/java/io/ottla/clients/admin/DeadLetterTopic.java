package io.ottla.clients.admin;

import io.ottla.clients.KafkaResults;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Where a share group's failed records go.
 *
 * @param records the offsets between its start and its end; null if the topic is missing, hidden or does not answer
 */
public record DeadLetterTopic(String topic, @Nullable Long records) {
    private static final String SETTING = "errors.deadletterqueue.topic.name";

    /** Empty if the group has none, or the caller may not see the group's settings. Blocks. */
    public static Optional<DeadLetterTopic> of(Admin admin, String group) {
        try {
            return Settings.ofGroup(admin, group).list().stream()
                    .filter(setting -> setting.name().equals(SETTING))
                    .flatMap(setting -> Stream.ofNullable(setting.value()))
                    .filter(topic -> !topic.isEmpty())
                    .findFirst()
                    .map(topic -> new DeadLetterTopic(topic, records(admin, topic)));
        } catch (AuthorizationException hidden) {
            return Optional.empty();
        }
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
