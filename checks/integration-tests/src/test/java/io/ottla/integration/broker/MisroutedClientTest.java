package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.DeleteGroupsRequest;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that connected while two nodes swapped addresses sends one node's requests to the other. */
@Tag("system")
@Tag("part:broker")
class MisroutedClientTest {

    private static final TopicPartition PARTITION = new TopicPartition(OperatedNodes.TOPIC, 0);

    private static final String ID = "billing";

    @TempDir
    Path root;

    @Test
    void aNodeClosesConnectionsThatKeepAskingForAnotherNodesPartition() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 2)) {
            nodes.start(1, 2);
            nodes.fill(1, 1);
            Map<Integer, org.apache.kafka.common.Node> brokers = new HashMap<>();
            try (Admin admin = nodes.admin()) {
                admin.describeCluster().nodes().get().forEach(broker -> brokers.put(broker.id(), broker));
            }
            try (Socket right = connect(brokers.get(1));
                    Socket producer = connect(brokers.get(2));
                    Socket consumer = connect(brokers.get(2));
                    Socket seeker = connect(brokers.get(2));
                    Socket validator = connect(brokers.get(2));
                    Socket describer = connect(brokers.get(2));
                    Socket deleter = connect(brokers.get(2))) {
                Map<Socket, AbstractRequest> open = new HashMap<>(Map.of(
                        producer,
                        produce(),
                        consumer,
                        fetch(),
                        seeker,
                        listOffsets(),
                        validator,
                        endOfEpoch(),
                        describer,
                        describeProducers(),
                        deleter,
                        deleteRecords()));
                open.forEach((socket, request) -> await().untilAsserted(
                                () -> assertThat(errors(socket, request)).contains(Errors.NOT_LEADER_OR_FOLLOWER)));

                await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                    assertThat(errors(right, listOffsets())).containsOnly(Errors.NONE);
                    open.entrySet()
                            .removeIf(asking ->
                                    errors(asking.getKey(), asking.getValue()).isEmpty());
                    assertThat(open.values())
                            .extracting(AbstractRequest::apiKey)
                            .isEmpty();
                });

                assertThat(errors(right, produce())).containsOnly(Errors.NONE);
            }
        }
    }

    @Test
    void aNodeClosesConnectionsThatKeepAskingForAnotherNodesTransactionOrGroup() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 2)) {
            for (int id = 1; id <= 2; id++) {
                nodes.set(id, "offsets.topic.num.partitions", "1");
                nodes.set(id, "transaction.state.log.num.partitions", "1");
            }
            nodes.start(1, 2);
            nodes.fill(1, 1);
            Map<Socket, AbstractRequest> right = new HashMap<>();
            Map<Socket, AbstractRequest> wrong = new HashMap<>();
            try (Admin admin = nodes.admin()) {
                admin.fenceProducers(List.of(ID)).all().get();
                admin.listConsumerGroupOffsets(ID).all().get();
                var brokers = admin.describeCluster().nodes().get();
                for (var asked : coordinatorRequests().entrySet()) {
                    int coordinator = admin.describeTopics(List.of(asked.getKey()))
                            .allTopicNames()
                            .get()
                            .get(asked.getKey())
                            .partitions()
                            .get(0)
                            .leader()
                            .id();
                    for (AbstractRequest request : asked.getValue()) {
                        for (var broker : brokers) {
                            (broker.id() == coordinator ? right : wrong).put(connect(broker), request);
                        }
                    }
                }
            }
            List<Socket> all = Stream.concat(right.keySet().stream(), wrong.keySet().stream())
                    .toList();
            try {
                wrong.forEach((socket, request) -> assertThat(errors(socket, request))
                        .as(request.apiKey().name)
                        .contains(Errors.NOT_COORDINATOR));

                await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                    right.forEach(MisroutedClientTest::errors);
                    wrong.entrySet()
                            .removeIf(asking ->
                                    errors(asking.getKey(), asking.getValue()).isEmpty());
                    assertThat(wrong.values())
                            .extracting(AbstractRequest::apiKey)
                            .isEmpty();
                });

                right.keySet()
                        .forEach(socket ->
                                assertThat(errors(socket, listOffsets())).isNotEmpty());
            } finally {
                all.forEach(socket -> Utils.closeQuietly(socket, "socket"));
            }
        }
    }

    /** What clients ask of a coordinator, by the topic whose leader that is. */
    private static Map<String, List<AbstractRequest>> coordinatorRequests() {
        return Map.of(
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                List.of(
                        new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                                        .setTransactionalId(ID)
                                        .setTransactionTimeoutMs(1_000))
                                .build((short) 5),
                        AddPartitionsToTxnRequest.Builder.forClient(ID, 1, (short) 0, List.of(PARTITION))
                                .build((short) 3),
                        new AddOffsetsToTxnRequest(
                                new AddOffsetsToTxnRequestData()
                                        .setTransactionalId(ID)
                                        .setGroupId(ID),
                                (short) 3),
                        new EndTxnRequest.Builder(new EndTxnRequestData().setTransactionalId(ID), true)
                                .build((short) 5),
                        new DescribeTransactionsRequest.Builder(
                                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(ID)))
                                .build()),
                Topic.GROUP_METADATA_TOPIC_NAME,
                List.of(
                        new TxnOffsetCommitRequest(
                                new TxnOffsetCommitRequestData()
                                        .setTransactionalId(ID)
                                        .setGroupId(ID)
                                        .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                                                .setName(PARTITION.topic())
                                                .setPartitions(List.of(
                                                        new TxnOffsetCommitRequestData
                                                                .TxnOffsetCommitRequestPartition())))),
                                (short) 3),
                        new OffsetCommitRequest(
                                new OffsetCommitRequestData()
                                        .setGroupId(ID)
                                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                                .setName(PARTITION.topic())
                                                .setPartitions(List.of(
                                                        new OffsetCommitRequestData.OffsetCommitRequestPartition())))),
                                (short) 8),
                        OffsetFetchRequest.Builder.forTopicNames(
                                        new OffsetFetchRequestData()
                                                .setGroups(List.of(new OffsetFetchRequestData.OffsetFetchRequestGroup()
                                                        .setGroupId(ID))),
                                        false)
                                .build((short) 9),
                        new OffsetDeleteRequest(new OffsetDeleteRequestData().setGroupId(ID), (short) 0),
                        new LeaveGroupRequest.Builder(
                                        ID, List.of(new LeaveGroupRequestData.MemberIdentity().setMemberId(ID)))
                                .build(),
                        new JoinGroupRequest(
                                new JoinGroupRequestData()
                                        .setGroupId(ID)
                                        .setMemberId(ID)
                                        .setSessionTimeoutMs(10_000),
                                (short) 9),
                        new SyncGroupRequest(
                                new SyncGroupRequestData().setGroupId(ID).setMemberId(ID), (short) 4),
                        new HeartbeatRequest.Builder(new HeartbeatRequestData()
                                        .setGroupId(ID)
                                        .setMemberId(ID))
                                .build(),
                        new ConsumerGroupHeartbeatRequest(
                                new ConsumerGroupHeartbeatRequestData()
                                        .setGroupId(ID)
                                        .setMemberId(ID)
                                        .setMemberEpoch(1),
                                (short) 1),
                        new DeleteGroupsRequest(new DeleteGroupsRequestData().setGroupsNames(List.of(ID)), (short) 2),
                        new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(List.of(ID)))
                                .build(),
                        new ConsumerGroupDescribeRequest(
                                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(ID)), (short) 1)));
    }

    private static Socket connect(org.apache.kafka.common.Node broker) throws IOException {
        return new Socket(broker.host(), broker.port());
    }

    /** The errors of the response, or none at all if the node has closed the connection. */
    private static Set<Errors> errors(Socket socket, AbstractRequest request) {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "misrouted", 1);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        try {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                            .putInt(bytes.length)
                            .put(bytes)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header)
                    .errorCounts()
                    .keySet();
        } catch (IOException closed) {
            return Set.of();
        }
    }

    private static AbstractRequest produce() {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(10_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(PARTITION.topic())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(
                                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))));
        return ProduceRequest.builder(data).build((short) 9);
    }

    private static AbstractRequest fetch() {
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, 0, 0, 1_024, Optional.empty());
        return FetchRequest.Builder.forConsumer((short) 12, 0, 1, Map.of(PARTITION, wanted))
                .build();
    }

    private static AbstractRequest listOffsets() {
        var latest =
                new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(PARTITION.topic())
                        .setPartitions(List.of(latest))))
                .build();
    }

    private static AbstractRequest endOfEpoch() {
        var topics = new OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection();
        topics.add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                .setTopic(PARTITION.topic())
                .setPartitions(List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition())));
        return OffsetsForLeaderEpochRequest.Builder.forConsumer(topics).build();
    }

    private static AbstractRequest describeProducers() {
        var topic = new DescribeProducersRequestData.TopicRequest()
                .setName(PARTITION.topic())
                .setPartitionIndexes(List.of(0));
        var data = new DescribeProducersRequestData();
        data.topics().add(topic);
        return new DescribeProducersRequest.Builder(data).build();
    }

    private static AbstractRequest deleteRecords() {
        var topic = new DeleteRecordsRequestData.DeleteRecordsTopic()
                .setName(PARTITION.topic())
                .setPartitions(List.of(new DeleteRecordsRequestData.DeleteRecordsPartition()));
        return new DeleteRecordsRequest.Builder(new DeleteRecordsRequestData().setTopics(List.of(topic))).build();
    }
}
