package io.ottla.protocol.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.storage.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Indexes a source's responses by partition. Entries that nobody asked for are never looked up. */
final class SourceResponses {
    static final Problem OMITTED = Problem.lost("The source omits the partition from its response.");

    private SourceResponses() {}

    static Problem problem(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return switch (error) {
            case CLUSTER_AUTHORIZATION_FAILED ->
                new Problem(
                        Trouble.Kind.FAILED,
                        "The source answers " + error
                                + ". Before Kafka 2.3, the link's user needs CLUSTER_ACTION on the cluster.");
            case TOPIC_AUTHORIZATION_FAILED ->
                new Problem(
                        Trouble.Kind.FAILED, "The source answers " + error + ". Let the link's user read the topic.");
            case UNKNOWN_TOPIC_OR_PARTITION ->
                Problem.lost(
                        "The source does not have the partition. If it was deleted, fail over or delete the mirror.");
            default -> Problem.lost("The source answers " + error + ". The mirror keeps retrying.");
        };
    }

    static Map<TopicPartition, FetchResponseData.PartitionData> fetched(
            FetchResponseData response, List<SourcePartition> asked) {
        Map<Uuid, String> names = new HashMap<>();
        asked.forEach(partition -> names.put(partition.sourceTopicId, partition.name.topic()));
        Map<TopicPartition, FetchResponseData.PartitionData> found = new HashMap<>();
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            String name = topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
            topic.partitions().forEach(data -> found.put(new TopicPartition(name, data.partitionIndex()), data));
        }
        return found;
    }

    /** The records, or none if the response's size limit cut the first batch short. */
    static MemoryRecords records(FetchResponseData.PartitionData data) {
        if (data.records() instanceof MemoryRecords records && records.sizeInBytes() >= BatchHeader.MAGIC_END) {
            ByteBuffer bytes = records.buffer();
            if (BatchHeader.sizeInBytes(bytes, bytes.position()) <= bytes.remaining()) {
                return records;
            }
        }
        return MemoryRecords.EMPTY;
    }

    static Map<String, DescribeConfigsResult> settings(DescribeConfigsResponseData response) {
        Map<String, DescribeConfigsResult> found = new HashMap<>();
        response.results().forEach(topic -> found.put(topic.resourceName(), topic));
        return found;
    }

    /** How long the topic keeps a tombstone; empty if it is not compacted. Redpanda writes -1 for no limit. */
    static OptionalLong tombstonesMs(DescribeConfigsResult topic) {
        Map<String, String> values = new HashMap<>();
        topic.configs().forEach(config -> values.put(config.name(), String.valueOf(config.value())));
        String millis = values.getOrDefault(TopicConfig.DELETE_RETENTION_MS_CONFIG, "");
        return values.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "").contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                ? OptionalLong.of(millis.matches("\\d{1,18}") ? Long.parseLong(millis) : Long.MAX_VALUE)
                : OptionalLong.empty();
    }

    /** Whether the topic has told a policy without compaction. */
    static boolean keepsAll(DescribeConfigsResult topic) {
        return tombstonesMs(topic).isEmpty()
                && topic.configs().stream()
                        .anyMatch(config ->
                                config.name().equals(TopicConfig.CLEANUP_POLICY_CONFIG) && config.value() != null);
    }

    /** Leaves out the partitions with errors. */
    static Map<TopicPartition, Long> offsets(ListOffsetsResponseData response) {
        Map<TopicPartition, Long> found = new HashMap<>();
        response.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(data -> data.errorCode() == Errors.NONE.code())
                        .forEach(data ->
                                found.put(new TopicPartition(topic.name(), data.partitionIndex()), data.offset())));
        return found;
    }

    static Map<TopicPartition, OffsetForLeaderEpochResponseData.EpochEndOffset> epochEnds(
            OffsetForLeaderEpochResponseData response) {
        Map<TopicPartition, OffsetForLeaderEpochResponseData.EpochEndOffset> found = new HashMap<>();
        response.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(data -> found.put(new TopicPartition(topic.topic(), data.partition()), data)));
        return found;
    }

    static Map<TopicPartition, MetadataResponseData.MetadataResponsePartition> leaders(MetadataResponseData response) {
        Map<TopicPartition, MetadataResponseData.MetadataResponsePartition> found = new HashMap<>();
        response.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(data -> found.put(new TopicPartition(topic.name(), data.partitionIndex()), data)));
        return found;
    }
}
