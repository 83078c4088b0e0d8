package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.records.DataHandlers;
import io.ottla.protocol.api.topic.TopicHandlers;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.KafkaPortSettings;
import io.ottla.protocol.net.Listener;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node 1 was elected just after it was cut off. A client has heard of that election, and the node has not (safety rule M12). */
class IsolatedNodeTest {
    private static final TopicIdPartition ORDERS = new TopicIdPartition(TestBroker.ORDERS_ID, 0, "orders");
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String HOST = "127.0.0.1";

    private final TestBroker cluster = TestBroker.start();
    private final RequestMetrics metrics = new RequestMetrics();
    private final LogDirectory directory =
            LogDirectory.open(new InMemoryDisk(), Path.of("/logs"), LogDirectoryOptions.DEFAULT);
    private final PartitionHandle replica = TestReplica.leading(TestBroker.SYSTEM, directory, ORDERS);
    private KafkaPort port;
    private ServerSocketChannel otherNode;

    @BeforeEach
    void start() throws IOException {
        Broker broker = cluster.broker();
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(DataHandlers.create(broker, metrics.traffic()));
        handlers.addAll(TopicHandlers.create(broker, ContractSchemas.NONE));
        port = KafkaPort.start(
                KafkaPortSettings.defaults(List.of(new Listener("PLAINTEXT", HOST, 0))),
                ApiHandlers.advertised(broker, handlers),
                metrics);
        otherNode = ServerSocketChannel.open().bind(new InetSocketAddress(HOST, 0));
        otherNode.configureBlocking(false);
        register(1, port.addresses().getFirst().getPort());
        register(2, otherNode.socket().getLocalPort());
        cluster.withOrders(List.of(2, 1));
        cluster.partitions.add(replica);
    }

    @AfterEach
    void stop() throws IOException {
        otherNode.close();
        port.close();
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        replica.tell(new Partition.Close(closed::complete));
        closed.join();
        directory.close();
    }

    /** A consumer whose position has an epoch validates it first. The other fetches at once. */
    @ParameterizedTest
    @EnumSource(names = {"OFFSET_FOR_LEADER_EPOCH", "FETCH"})
    void kafkasConsumerGoesToAnotherNode(ApiKeys firstRequest) {
        MetadataImage beforeTheCut = cluster.image();
        cluster.publish(
                new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(ORDERS.topicId(), 0, 1, true, List.of(1)))),
                new MetadataEvent.BrokerFenced(2));
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        HOST + ":" + port.addresses().getFirst().getPort(),
                        // Pauses of one length keep chance from leading the consumer to node 2.
                        "retry.backoff.max.ms",
                        100),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(ORDERS.topicPartition()));
            Optional<Integer> epoch = firstRequest == ApiKeys.FETCH ? Optional.empty() : Optional.of(0);
            consumer.seek(ORDERS.topicPartition(), new OffsetAndMetadata(0, epoch, ""));
            await().pollInSameThread().untilAsserted(() -> {
                consumer.poll(POLL);
                assertThat(metrics.of(firstRequest).errors()).containsKey("UNKNOWN_LEADER_EPOCH");
            });

            cluster.metadata.publish(beforeTheCut);
            cluster.partitions.setIsolatedLeaders(1);

            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> {
                        consumer.poll(POLL);
                        try (SocketChannel connection = otherNode.accept()) {
                            assertThat(connection).as("a connection to node 2").isNotNull();
                        }
                    });
        }
    }

    @Test
    void onlyARefusedClientOfAnIsolatedNodeIsToldOfNoLeader() {
        InetSocketAddress address = port.addresses().getFirst();
        try (WireClient refused = new WireClient(address);
                WireClient other = new WireClient(address)) {
            OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
            request.topics()
                    .add(new OffsetForLeaderTopic()
                            .setTopic(ORDERS.topic())
                            .setPartitions(List.of(new OffsetForLeaderPartition().setCurrentLeaderEpoch(1))));
            cluster.partitions.setIsolatedLeaders(1);
            refused.ask(4, request);

            cluster.partitions.setIsolatedLeaders(0);
            assertThat(leaderAndEpoch(refused)).containsExactly(2, 0);

            cluster.partitions.setIsolatedLeaders(1);
            assertThat(leaderAndEpoch(other)).containsExactly(2, 0);
            assertThat(leaderAndEpoch(refused)).containsExactly(-1, -1);
        }
    }

    private static List<Integer> leaderAndEpoch(WireClient client) {
        MetadataResponseData answer = client.ask(12, new MetadataRequestData().setTopics(null));
        var partition = answer.topics().find(ORDERS.topic()).partitions().getFirst();
        return List.of(partition.leaderId(), partition.leaderEpoch());
    }

    private void register(int id, int kafkaPort) {
        cluster.publish(
                new MetadataEvent.BrokerRegistered(
                        id,
                        UUID.randomUUID(),
                        HOST,
                        kafkaPort,
                        Optional.empty(),
                        NodeAddress.UNKNOWN,
                        new UUID(1, id),
                        List.of()),
                new MetadataEvent.BrokerUnfenced(id));
    }
}
