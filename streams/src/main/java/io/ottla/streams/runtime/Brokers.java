package io.ottla.streams.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.streams.errors.StreamsException;

/** The look-ups that an instance makes through its admin client. Thread-safe. */
public record Brokers(Admin admin, String applicationId) {
    /** The application's commits. Blocks. */
    public Map<TopicPartition, OffsetAndMetadata> commits() {
        return await(commits(new ListConsumerGroupOffsetsOptions()));
    }

    /** The application's commits. */
    public Future<Map<TopicPartition, OffsetAndMetadata>> commits(ListConsumerGroupOffsetsOptions options) {
        return admin.listConsumerGroupOffsets(applicationId, options)
                .partitionsToOffsetAndMetadata()
                .thenApply(found -> {
                    Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(found);
                    commits.values().removeIf(Objects::isNull);
                    return commits;
                });
    }

    /** High watermarks. The last stable offset would hide committed records behind an open transaction. */
    public Future<Map<TopicPartition, Long>> endOffsets(
            Collection<TopicPartition> partitions, ListOffsetsOptions options) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, OffsetSpec.latest()));
        return admin.listOffsets(request, options).all().thenApply(found -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            found.forEach((partition, info) -> ends.put(partition, info.offset()));
            return ends;
        });
    }

    /** Those of the topics that the answering broker knows. Blocks. */
    public Map<String, TopicDescription> describe(Collection<String> topics, DescribeTopicsOptions options) {
        Map<String, TopicDescription> known = new HashMap<>();
        if (topics.isEmpty()) {
            return known;
        }
        admin.describeTopics(topics, options).topicNameValues().forEach((name, answer) -> {
            try {
                known.put(name, await(answer));
            } catch (UnknownTopicOrPartitionException absent) {
                known.remove(name);
            }
        });
        return known;
    }

    /** The partition counts of those topics that the answering broker knows. Blocks. */
    public Map<String, Integer> partitionCounts(Collection<String> topics) {
        Map<String, Integer> counts = new HashMap<>();
        describe(topics, new DescribeTopicsOptions())
                .forEach((name, topic) -> counts.put(name, topic.partitions().size()));
        return counts;
    }

    /** The ids of described topics. It is zero where the brokers have none. */
    public static Map<String, Uuid> ids(Map<String, TopicDescription> topics) {
        Map<String, Uuid> ids = new HashMap<>();
        topics.forEach((name, topic) -> ids.put(name, Objects.requireNonNullElse(topic.topicId(), Uuid.ZERO_UUID)));
        return ids;
    }

    /** Waits for an answer, and throws the client's own exception if there is one. */
    public static <T> T await(Future<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new StreamsException(e);
        }
    }
}
