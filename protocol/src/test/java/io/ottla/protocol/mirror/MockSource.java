package io.ottla.protocol.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** A source broker with the topic "orders" that can be old, silent or wrong. Requests pass through their wire format. */
final class MockSource implements SourceNetwork {
    static final Uuid TOPIC_ID = new Uuid(4, 4);

    final List<FetchRequestData> fetches = new ArrayList<>();
    Map<ApiKeys, Integer> versions = Map.of();
    String clusterId = "east-id";
    Uuid topicId = TOPIC_ID;
    boolean reachable = true;
    int partitions = 16;
    int silentPartition = -1;
    int oversizedPartition = -1;
    final List<InetSocketAddress> connected = new ArrayList<>();
    UnaryOperator<FetchResponseData.PartitionData> lie = UnaryOperator.identity();
    int heldResponses;
    Map<String, String> topicSettings = Map.of();

    @Override
    public SourceNetwork.Connection connect(InetSocketAddress address, int timeoutMs) {
        connected.add(address);
        return new SourceNetwork.Connection() {
            @Override
            public CompletionStage<SourceNetwork.Response> call(ApiMessage request, short version) {
                ApiKeys api = ApiKeys.forId(request.apiKey());
                assertThat(version).isLessThanOrEqualTo(newest(api));
                ApiMessage read = api.messageType.newRequest();
                read.read(MessageUtil.toByteBufferAccessor(request, version), version);
                return respond(read);
            }

            @Override
            public void close() {}
        };
    }

    private short newest(ApiKeys api) {
        return versions.getOrDefault(api, (int) api.latestVersion()).shortValue();
    }

    private CompletionStage<SourceNetwork.Response> respond(ApiMessage request) {
        if (!reachable) {
            return CompletableFuture.failedFuture(new IOException("Connection refused"));
        }
        if (request instanceof FetchRequestData fetch
                && fetch.topics().get(0).partitions().get(0).partition() == silentPartition) {
            return new CompletableFuture<>();
        }
        if (request instanceof FetchRequestData fetch
                && fetch.topics().get(0).partitions().stream()
                        .anyMatch(each -> each.partition() == oversizedPartition)) {
            return CompletableFuture.failedFuture(
                    new SourceNetwork.UnusableResponseException(new IllegalStateException("too large")));
        }
        heldResponses++;
        return CompletableFuture.completedFuture(
                new SourceNetwork.Response(body(request), () -> heldResponses++, () -> heldResponses--));
    }

    private ApiMessage body(ApiMessage request) {
        return switch (ApiKeys.forId(request.apiKey())) {
            case API_VERSIONS -> apiVersions();
            case METADATA -> metadata();
            case FETCH -> fetch((FetchRequestData) request);
            case DESCRIBE_CONFIGS -> settings();
            case LIST_OFFSETS -> offsets((ListOffsetsRequestData) request);
            default -> epochEnd();
        };
    }

    private ApiMessage apiVersions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        for (ApiKeys api : List.of(
                ApiKeys.FETCH,
                ApiKeys.METADATA,
                ApiKeys.LIST_OFFSETS,
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                ApiKeys.DESCRIBE_CONFIGS)) {
            response.apiKeys()
                    .add(new ApiVersionsResponseData.ApiVersion()
                            .setApiKey(api.id)
                            .setMaxVersion(newest(api)));
        }
        return response;
    }

    private ApiMessage settings() {
        var topic = new DescribeConfigsResponseData.DescribeConfigsResult().setResourceName("orders");
        topicSettings.forEach((name, value) -> topic.configs()
                .add(new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                        .setName(name)
                        .setValue(value)));
        return new DescribeConfigsResponseData().setResults(List.of(topic));
    }

    private ApiMessage metadata() {
        MetadataResponseData response = new MetadataResponseData().setClusterId(clusterId);
        response.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setHost("east")
                        .setPort(9092));
        var topic = new MetadataResponseData.MetadataResponseTopic()
                .setName("orders")
                .setTopicId(topicId);
        for (int number = 0; number < partitions; number++) {
            topic.partitions()
                    .add(new MetadataResponseData.MetadataResponsePartition()
                            .setPartitionIndex(number)
                            .setLeaderEpoch(2));
        }
        response.topics().add(topic);
        return response;
    }

    /** One record of 1,000 bytes for each partition. */
    private ApiMessage fetch(FetchRequestData request) {
        fetches.add(request);
        FetchRequestData.FetchTopic asked = request.topics().get(0);
        var topic = new FetchResponseData.FetchableTopicResponse()
                .setTopic(asked.topic())
                .setTopicId(asked.topicId());
        for (FetchRequestData.FetchPartition partition : asked.partitions()) {
            SimpleRecord record = new SimpleRecord(1L, new byte[1_000]);
            topic.partitions()
                    .add(lie.apply(new FetchResponseData.PartitionData()
                            .setPartitionIndex(partition.partition())
                            .setHighWatermark(90)
                            .setRecords(
                                    MemoryRecords.withRecords(partition.fetchOffset(), Compression.NONE, 2, record))));
        }
        return new FetchResponseData().setResponses(List.of(topic));
    }

    /** Partition 0 has the offsets from 40 to 90. */
    private static ApiMessage offsets(ListOffsetsRequestData request) {
        boolean latest = request.topics().get(0).partitions().get(0).timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP;
        var partition = new ListOffsetsResponseData.ListOffsetsPartitionResponse().setOffset(latest ? 90 : 40);
        return new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsResponseData.ListOffsetsTopicResponse()
                        .setName("orders")
                        .setPartitions(List.of(partition))));
    }

    /** Epoch 1 of partition 0 ends at offset 50. */
    private static ApiMessage epochEnd() {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        var end = new OffsetForLeaderEpochResponseData.EpochEndOffset()
                .setLeaderEpoch(1)
                .setEndOffset(50);
        response.topics()
                .add(new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult()
                        .setTopic("orders")
                        .setPartitions(List.of(end)));
        return response;
    }

    @Override
    public long memoryBytes() {
        return 64L << 20;
    }

    @Override
    public void close() {}
}
