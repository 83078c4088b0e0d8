package io.ottla.protocol.mirror;

import io.ottla.protocol.fetch.CopyFacts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;

/** Builds a link's requests. They are a consumer's, so the source returns committed records only (safety rule L6). */
final class SourceRequests {
    private static final int CONSUMER = -1;

    /** From this version on, a fetch compares the epoch of the last record (KIP-595). */
    static final short FETCH_COMPARES_EPOCHS = 12;

    static final short FETCH_BY_ID = 13;

    private SourceRequests() {}

    static MetadataRequestData metadata(Collection<SourcePartition> partitions) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(byTopic(partitions).keySet().stream()
                        .map(topic -> new MetadataRequestData.MetadataRequestTopic().setName(topic))
                        .toList());
    }

    /** Keeps the order of the partitions, because the source fills its response in that order. */
    static FetchRequestData fetch(List<SourcePartition> partitions, short version, int maxBytes, int maxWaitMs) {
        FetchRequestData request =
                new FetchRequestData().setMinBytes(1).setMaxBytes(maxBytes).setMaxWaitMs(maxWaitMs);
        if (version >= FETCH_COMPARES_EPOCHS) {
            CopyFacts.askFor(request);
        }
        FetchRequestData.FetchTopic topic = null;
        for (SourcePartition partition : partitions) {
            if (topic == null || !topic.topic().equals(partition.name.topic())) {
                topic = new FetchRequestData.FetchTopic()
                        .setTopic(partition.name.topic())
                        .setTopicId(partition.sourceTopicId);
                request.topics().add(topic);
            }
            topic.partitions()
                    .add(new FetchRequestData.FetchPartition()
                            .setPartition(partition.name.partition())
                            .setCurrentLeaderEpoch(partition.leaderEpoch)
                            .setFetchOffset(partition.position.offset())
                            .setLastFetchedEpoch(version >= FETCH_COMPARES_EPOCHS ? partition.position.lastEpoch() : -1)
                            .setPartitionMaxBytes(maxBytes));
        }
        return request;
    }

    static ListOffsetsRequestData offsets(List<SourcePartition> partitions, long timestamp) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(CONSUMER);
        byTopic(partitions)
                .forEach((topic, ofTopic) -> request.topics()
                        .add(new ListOffsetsRequestData.ListOffsetsTopic()
                                .setName(topic)
                                .setPartitions(ofTopic.stream()
                                        .map(partition -> new ListOffsetsRequestData.ListOffsetsPartition()
                                                .setPartitionIndex(partition.name.partition())
                                                .setCurrentLeaderEpoch(partition.leaderEpoch)
                                                .setTimestamp(timestamp))
                                        .toList())));
        return request;
    }

    static DescribeConfigsRequestData compaction(List<SourcePartition> partitions) {
        return new DescribeConfigsRequestData()
                .setResources(byTopic(partitions).keySet().stream()
                        .map(topic -> new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName(topic)
                                .setConfigurationKeys(List.of(
                                        TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.DELETE_RETENTION_MS_CONFIG)))
                        .toList());
    }

    static OffsetForLeaderEpochRequestData epochEnds(List<SourcePartition> partitions) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(CONSUMER);
        byTopic(partitions)
                .forEach((topic, ofTopic) -> request.topics()
                        .add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                                .setTopic(topic)
                                .setPartitions(ofTopic.stream()
                                        .map(partition -> new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition()
                                                .setPartition(partition.name.partition())
                                                .setCurrentLeaderEpoch(partition.leaderEpoch)
                                                .setLeaderEpoch(partition.position.lastEpoch()))
                                        .toList())));
        return request;
    }

    private static Map<String, List<SourcePartition>> byTopic(Collection<SourcePartition> partitions) {
        return partitions.stream().collect(Collectors.groupingBy(partition -> partition.name.topic()));
    }
}
