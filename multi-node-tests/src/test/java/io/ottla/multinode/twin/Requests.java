package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** The requests that several kinds of operation send. */
final class Requests {
    static final int TIMEOUT_MS = 50_000;

    private Requests() {}

    static CreateTopicsRequestData createTopic(String name, int partitions, Map<String, String> settings) {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) 1);
        settings.forEach((setting, value) ->
                topic.configs().add(new CreatableTopicConfig().setName(setting).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        request.topics().add(topic);
        return request;
    }

    static IncrementalAlterConfigsRequestData changeSetting(String topic, OpType how, String name, String value) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic);
        resource.configs()
                .add(new AlterableConfig()
                        .setConfigOperation(how.id())
                        .setName(name)
                        .setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    static DescribeConfigsRequestData describeSettings(String topic) {
        return new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(null)));
    }

    static ProduceRequestData produce(Names names, TopicPartition partition, MemoryRecords records) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(partition.topic())
                        .setTopicId(names.topicId(partition.topic()))
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(partition.partition())
                                .setRecords(records))));
        return request;
    }

    static PartitionProduceResponse only(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().get(0);
    }

    static ListOffsetsRequestData listOffsets(TopicPartition partition, long timestamp, IsolationLevel isolation) {
        ListOffsetsPartition asked = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(timestamp);
        return new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setIsolationLevel(isolation.id())
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(List.of(
                        new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(asked))));
    }

    static ListOffsetsPartitionResponse only(ListOffsetsResponseData response) {
        return response.topics().get(0).partitions().get(0);
    }

    /** Asks one broker for an offset, without comparing. */
    static ListOffsetsPartitionResponse offset(Side side, TopicPartition partition, long timestamp) {
        ApiMessage request = listOffsets(partition, timestamp, IsolationLevel.READ_UNCOMMITTED);
        return only(side.call(ListOffsetsResponseData.class, 11, request).data());
    }

    /** Waits until the broker leads a partition, and returns the leader epoch. */
    static int awaitLeader(Side side, TopicPartition partition) {
        return side.await(
                        "lead " + partition,
                        () -> offset(side, partition, ListOffsetsRequest.LATEST_TIMESTAMP),
                        end -> end.errorCode() == Errors.NONE.code())
                .leaderEpoch();
    }

    /** A fetch without a session that does not wait. */
    static FetchRequestData fetch(
            Names names, String topic, IsolationLevel isolation, List<FetchPartition> partitions) {
        return new FetchRequestData()
                .setIsolationLevel(isolation.id())
                .setTopics(List.of(new FetchTopic()
                        .setTopic(topic)
                        .setTopicId(names.topicId(topic))
                        .setPartitions(partitions)));
    }
}
