package io.ottla.integration.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Compares {@code /metrics} of three nodes with what was done to them. The test that kills a node runs last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("faults")
@Tag("part:cluster")
class ClusterMetricsTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";
    private static final String REPLICAS = "kafka_server_replicamanager_";
    private static final String REQUESTS = "kafka_network_requestmetrics_";
    private static final String PARTITION = "kafka_topic_partition_";
    private static final String LAG = "kafka_consumergroup_lag";
    private static final String UNCLEAN = "kafka_controller_controllerstats_uncleanleaderelections_total";

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.builder()
                .brokers(3)
                .set("offsets.topic.num.partitions", "3")
                .set("auto.create.topics.enable", "false")
                .start();
        admin = Admin.create(clientSettings());
    }

    @AfterAll
    static void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    /** Runs first, while nothing else is replicated. */
    @Test
    @Order(1)
    void countsRecordsAndBytes() throws Exception {
        create(new NewTopic("traffic", 1, (short) 3));
        produce("traffic", 0, 5, 100);
        try (var consumer = consumer(Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(new TopicPartition("traffic", 0)));
            pollUntil(consumer, () -> consumer.position(new TopicPartition("traffic", 0)) == 5);
        }

        long bytes = 5 * batchBytes(100);
        eventually(all -> {
            assertThat(all.sum(TRAFFIC + "messagesin_total", "topic=traffic")).isEqualTo(5);
            assertThat(all.sum(TRAFFIC + "bytesin_total", "topic=traffic")).isEqualTo(bytes);
            assertThat(all.sum(TRAFFIC + "bytesout_total", "topic=traffic")).isEqualTo(bytes);
            assertThat(all.values(TRAFFIC + "replicationbytesin_total")).containsExactlyInAnyOrder(0L, bytes, bytes);
            assertThat(all.values(TRAFFIC + "replicationbytesout_total")).containsExactlyInAnyOrder(0L, 0L, 2 * bytes);
            assertThat(all.values("kafka_log_log_size", "topic=traffic")).containsExactly(bytes, bytes, bytes);
            assertThat(all.values("kafka_server_replicafetchermanager_maxlag")).containsOnly(0L);
            assertThat(all.sum(REQUESTS + "errors_total", "request=Produce", "error=NONE"))
                    .isEqualTo(5);
            assertThat(all.values(REQUESTS + "totaltimems", "request=Produce")).hasSize(6);
            long consumers = all.sum(REQUESTS + "requests_total", "request=FetchConsumer");
            long followers = all.sum(REQUESTS + "requests_total", "request=FetchFollower");
            assertThat(consumers).isPositive();
            assertThat(followers).isGreaterThanOrEqualTo(10);
            assertThat(all.sum(REQUESTS + "requests_total", "request=Fetch")).isEqualTo(consumers + followers);
        });
    }

    @Test
    void countsRejectedBytesAndErrorsByName() throws Exception {
        NewTopic small = new NewTopic("small", 1, (short) 3).configs(Map.of("max.message.bytes", "500"));
        create(small);

        assertThatThrownBy(() -> produce("small", 0, 1, 1000)).hasCauseInstanceOf(RecordTooLargeException.class);
        assertThatThrownBy(() -> create(small)).hasCauseInstanceOf(TopicExistsException.class);

        eventually(all -> {
            assertThat(all.sum(TRAFFIC + "bytesrejected_total", "topic=small")).isEqualTo(batchBytes(1000));
            assertThat(all.values(TRAFFIC + "failedproducerequests_total", "topic=small"))
                    .containsOnly(0L);
            assertThat(all.sum(REQUESTS + "errors_total", "request=Produce", "error=MESSAGE_TOO_LARGE"))
                    .isEqualTo(1);
            assertThat(all.sum(REQUESTS + "errors_total", "request=CreateTopics", "error=TOPIC_ALREADY_EXISTS"))
                    .isEqualTo(1);
        });
    }

    @Test
    void showsTheLagOfEveryPartitionOnceAndDropsADeletedTopic() throws Exception {
        // Whichever node coordinates the group has no replica of two of the partitions.
        create(new NewTopic("spread", Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3))));
        for (int partition = 0; partition < 3; partition++) {
            produce("spread", partition, partition + 2, 1);
            commit("readers", new TopicPartition("spread", partition), 1);
        }

        eventually(all -> {
            for (long partition = 0; partition < 3; partition++) {
                assertThat(all.values(LAG, "consumergroup=readers", "partition=" + partition))
                        .containsExactly(partition + 1);
            }
            assertThat(all.values(LAG + "_sum", "consumergroup=readers")).containsExactly(6L);
            assertThat(all.values("kafka_topic_partitions", "topic=spread")).containsExactly(3L);
        });
        admin.deleteTopics(List.of("spread")).all().get();
        eventually(all -> assertThat(all.lines()).noneMatch(line -> line.contains("topic=\"spread\"")));
    }

    @Test
    void countsMembersAndFetchesThatFindNothing() throws Exception {
        create(new NewTopic("empty", 1, (short) 3));
        for (String protocol : List.of("classic", "consumer")) {
            try (var consumer = consumer(Map.of("group.id", protocol, "group.protocol", protocol))) {
                consumer.subscribe(List.of("empty"));
                pollUntil(consumer, () -> !consumer.assignment().isEmpty());

                eventually(all -> {
                    consumer.poll(Duration.ofMillis(50));
                    assertThat(all.values("kafka_consumergroup_members", "consumergroup=" + protocol))
                            .containsExactly(1L);
                    assertThat(all.sum(TRAFFIC + "totalfetchrequests_total", "topic=empty"))
                            .isPositive();
                });
            }
        }
    }

    @Test
    void showsTheNodesAndTheQuorum() throws Exception {
        var quorum = admin.describeMetadataQuorum().quorumInfo().get();
        long leader = quorum.leaderId();

        eventually(all -> {
            assertThat(all.values("kafka_server_kafkaserver_brokerstate")).containsExactly(3L, 3L, 3L);
            assertThat(all.values("kafka_broker_info", "id=2", "address=" + cluster.bootstrapServers(2)))
                    .containsExactly(1L);
            assertThat(all.values("kafka_server_raftmetrics_current_leader")).containsExactly(leader, leader, leader);
            assertThat(all.values("kafka_server_raftmetrics_current_epoch")).containsOnly(quorum.leaderEpoch());
            assertThat(all.sum("kafka_server_raftmetrics_current_state", "current_state=follower"))
                    .isEqualTo(2);
        });
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void followsTheLossAndReturnOfANode() throws Exception {
        int controller = admin.describeCluster().controller().get().id();
        int victim = controller % 3 + 1;
        TopicPartition lost = new TopicPartition("failing", 1);
        create(new NewTopic("failing", Map.of(0, List.of(controller), 1, List.of(victim))));
        create(new NewTopic("pair", Map.of(0, List.of(controller, victim)))
                .configs(Map.of("min.insync.replicas", "2")));
        produce("failing", 0, 3, 1);
        commit("survivors", new TopicPartition("failing", 0), 1);
        commit("survivors", lost, 0);
        ClusterScrape before = eventually(all -> {
            assertThat(all.sum(REPLICAS + "underreplicatedpartitions")).isZero();
            assertThat(all.values("kafka_cluster_partition_atminisr", "topic=pair"))
                    .containsExactly(1L);
            assertThat(all.values(LAG, "consumergroup=survivors")).containsExactly(2L, 0L);
        });
        long hosted = before.values(REPLICAS + "partitioncount").get(victim - 1);
        long earlierShrinks = before.sum(REPLICAS + "isrshrinks_total")
                - before.values(REPLICAS + "isrshrinks_total").get(victim - 1);

        cluster.killBroker(victim);
        eventually(all -> {
            assertThat(all.sum(REPLICAS + "isrshrinks_total")).isEqualTo(earlierShrinks + hosted);
            assertThat(all.values("kafka_cluster_partition_underminisr", "topic=pair"))
                    .containsExactly(1L);
            assertThat(all.values(PARTITION + "leader", "topic=failing")).containsExactly((long) controller, -1L);
            assertThat(all.values(PARTITION + "under_replicated_partition", "topic=failing"))
                    .containsExactly(0L, 1L);
            assertThat(all.values(PARTITION + "current_offset", "topic=failing"))
                    .containsExactly(3L);
            assertThat(all.values(LAG, "consumergroup=survivors")).containsExactly(2L);
            assertThat(all.values(UNCLEAN)).containsOnly(0L);
        });

        electEmptyReplica(lost, List.of(victim, controller));
        ClusterScrape elected = eventually(all -> assertThat(all.sum(UNCLEAN)).isEqualTo(1));

        cluster.startBroker(victim);
        eventually(all -> {
            assertThat(all.sum(REPLICAS + "isrexpands_total"))
                    .isEqualTo(elected.sum(REPLICAS + "isrexpands_total") + hosted);
            assertThat(all.sum(REPLICAS + "underreplicatedpartitions")).isZero();
            assertThat(all.sum(UNCLEAN)).isEqualTo(1);
        });
    }

    /** Adds a replica to a partition without a leader and elects it. */
    private static void electEmptyReplica(TopicPartition partition, List<Integer> replicas) throws Exception {
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
        admin.electLeaders(ElectionType.UNCLEAN, Set.of(partition)).all().get();
    }

    /** Scrapes until the assertions hold, and returns that scrape. */
    private static ClusterScrape eventually(Consumer<ClusterScrape> assertions) {
        AtomicReference<ClusterScrape> last = new AtomicReference<>();
        Awaitility.await().atMost(SOON).pollInSameThread().untilAsserted(() -> {
            last.set(ClusterScrape.of(cluster));
            assertions.accept(last.get());
        });
        return last.get();
    }

    private static void create(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
        eventually(all -> assertThat(all.values("kafka_log_log_size", "topic=" + topic.name()))
                .isNotEmpty()
                .hasSize((int) all.sum(PARTITION + "replicas", "topic=" + topic.name())));
    }

    private static void commit(String group, TopicPartition partition, long offset) {
        try (var consumer = consumer(Map.of("group.id", group))) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
        }
    }

    /** Sends each record in a batch of its own. */
    private static void produce(String topic, int partition, int records, int valueBytes) throws Exception {
        try (var producer =
                new KafkaProducer<>(clientSettings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, partition, null, new byte[valueBytes]))
                        .get();
            }
        }
    }

    private static long batchBytes(int valueBytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1L, new byte[valueBytes]))
                .sizeInBytes();
    }

    private static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(clientSettings());
        settings.put("enable.auto.commit", "false");
        settings.putAll(own);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private static void pollUntil(KafkaConsumer<byte[], byte[]> consumer, BooleanSupplier done) {
        Awaitility.await().atMost(SOON).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(50));
            return done.getAsBoolean();
        });
    }

    private static Map<String, Object> clientSettings() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers(), "reconnect.backoff.max.ms", "100");
    }
}
