package io.ottla.integration.tier;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ClusterScrape;
import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.testkit.OttlaCluster;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in three racks, with a store that has a key (safety rule R15). */
@Tag("nodes")
@Tag("part:tier")
class StoreReplicationTest {
    private static final String STORE = "ottla.replication.path=store";
    private static final String KEEP = "local.retention.bytes=-2";
    private static final String CROSSED = "ottla_cross_rack_bytes_total";
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @TempDir
    static Path store;

    private static OttlaCluster cluster;
    private static Admin admin;
    private static Path objects;

    @BeforeAll
    static void start() throws Exception {
        OttlaCluster.Builder nodes = TieredTopic.nodesWithStore(store)
                .brokers(3)
                .set("ottla.backup.key", "a-key-of-32-characters-or-some-more")
                .set("transaction.state.log.num.partitions", "1");
        NODES.forEach(node -> nodes.set(node, "broker.rack", "zone-" + node));
        cluster = nodes.start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        objects = store.resolve(admin.describeCluster().clusterId().get()).resolve("relay");
    }

    @AfterAll
    static void end() {
        admin.close();
        cluster.close();
    }

    private static long sum(String name, String... labels) throws Exception {
        return ClusterScrape.of(cluster).sum(name, labels);
    }

    /** Repeats a write until all its records have gone through the store. A busy machine may cause a fallback. */
    private static void awaitOnlyPointers(ThrowingRunnable write) {
        await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            ClusterScrape before = ClusterScrape.of(cluster);
            write.run();
            ClusterScrape after = ClusterScrape.of(cluster);
            assertThat(after.sum(CROSSED, "cause=fallback")).isEqualTo(before.sum(CROSSED, "cause=fallback"));
            assertThat(after.sum(CROSSED, "cause=pointers")).isGreaterThan(before.sum(CROSSED, "cause=pointers"));
        });
    }

    private static byte[] log(int node, String partition) throws Exception {
        String folder = admin.describeLogDirs(List.of(node))
                .allDescriptions()
                .get()
                .get(node)
                .keySet()
                .iterator()
                .next();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Path segment : TieredTopic.files(Path.of(folder, partition), ".log").stream()
                .sorted()
                .toList()) {
            all.writeBytes(Files.readAllBytes(segment));
        }
        return all.toByteArray();
    }

    private static void awaitEqualReplicas(String partition) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            byte[] first = log(1, partition);
            assertThat(first).isNotEmpty();
            for (int node : List.of(2, 3)) {
                assertThat(Arrays.mismatch(first, log(node, partition)))
                        .as("the first other byte of %s on node %d", partition, node)
                        .isEqualTo(-1);
            }
        });
    }

    @Test
    void manyPartitionsShareEncryptedObjectsThatGoWhenTheyAreOfNoUse() throws Exception {
        admin.createTopics(
                        List.of(new NewTopic("wide", 60, (short) 3).configs(Map.of("ottla.replication.path", "store"))))
                .all()
                .get();
        String secret = "card 4111 ".repeat(500);
        try (Producer<String, String> producer =
                new TieredTopic(cluster, admin, "wide").producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            awaitOnlyPointers(() -> {
                long puts = sum("ottla_store_replication_requests_total", "operation=put");
                long gets = sum("ottla_store_replication_requests_total", "operation=get");
                producer.beginTransaction();
                IntStream.range(0, 3_000)
                        .forEach(number -> producer.send(new ProducerRecord<>("wide", number % 60, null, secret)));
                producer.commitTransaction();
                assertThat(sum("ottla_store_replication_requests_total", "operation=put") - puts)
                        .isBetween(3L, 59L);
                assertThat(sum("ottla_store_replication_requests_total", "operation=get") - gets)
                        .isBetween(6L, 119L);
            });
        }

        assertThat(Files.readString(
                        TieredTopic.files(objects, "").stream()
                                .max(Comparator.comparing(file -> file.toFile().lastModified()))
                                .orElseThrow(),
                        StandardCharsets.ISO_8859_1))
                .isNotEmpty()
                .doesNotContain("card 4111");
        IntStream.range(0, 60).forEach(partition -> awaitEqualReplicas("wide-" + partition));
        await().atMost(PATIENCE).until(() -> TieredTopic.files(objects, "").isEmpty());
    }

    @Test
    void aBrokenStoreCostsOnlyTraffic() throws Throwable {
        TieredTopic topic = TieredTopic.create(cluster, admin, "orders", NODES, STORE, KEEP);
        AtomicInteger written = new AtomicInteger();
        ThrowingRunnable write = () -> topic.write(written.get(), written.addAndGet(2_000));
        awaitOnlyPointers(write);
        long shrinks = sum("kafka_server_replicamanager_isrshrinks_total");
        long direct = sum(CROSSED, "cause=fallback");

        Files.move(objects, objects.resolveSibling("away"));
        Files.writeString(objects, "a file in the place of the folder");
        write.run();

        new ShownWarnings(cluster, 1).awaitRaised("store_replication", "the store", "records cross racks directly");
        assertThat(sum("ottla_store_replication_bypassed")).isPositive();
        assertThat(sum(CROSSED, "cause=fallback") - direct).isGreaterThan(2 * 2_000 * 500);

        Files.delete(objects);
        awaitOnlyPointers(write);
        await().atMost(PATIENCE).until(() -> sum("ottla_warnings", "kind=store_replication") == 0);
        assertThat(sum("kafka_server_replicamanager_isrshrinks_total")).isEqualTo(shrinks);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, written.get()));
        awaitEqualReplicas("orders-0");
    }

    @Test
    void thePathChangesUnderLoadAndTheClustersDefaultLeavesTheCoordinatorsOut() throws Exception {
        TieredTopic topic = TieredTopic.create(cluster, admin, "switched", NODES, KEEP);
        setDefault(AlterConfigOp.OpType.SET);
        AtomicInteger written = new AtomicInteger();
        awaitOnlyPointers(() -> topic.write(written.get(), written.addAndGet(100)));

        long pointers = sum(CROSSED, "cause=pointers");
        long direct = sum(CROSSED, "cause=replication");
        admin.alterConsumerGroupOffsets("readers", Map.of(topic.partition(), new OffsetAndMetadata(1)))
                .all()
                .get();
        await().atMost(PATIENCE).untilAsserted(() -> {
            admin.alterConsumerGroupOffsets("readers", Map.of(topic.partition(), new OffsetAndMetadata(2)))
                    .all()
                    .get();
            assertThat(sum(CROSSED, "cause=replication")).isGreaterThan(direct);
        });
        assertThat(sum(CROSSED, "cause=pointers")).isEqualTo(pointers);
        assertThatThrownBy(() -> new TieredTopic(cluster, admin, "__consumer_offsets").set(STORE))
                .hasMessageContaining("belongs to a coordinator");
        setDefault(AlterConfigOp.OpType.DELETE);

        try (Producer<String, String> producer = topic.producer(Map.of("batch.size", 1_000_000))) {
            for (String path : List.of("store", "direct", "store", "direct")) {
                topic.send(producer, written.get(), written.addAndGet(3_000), _ -> System.currentTimeMillis());
                topic.set("ottla.replication.path=" + path);
            }
        }
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, written.get()));
        awaitEqualReplicas("switched-0");
    }

    /** Repeats a write of 1,000 records until both followers have got all of them from the leader, and not by a fallback. */
    private static void awaitOnlyUrgent(ThrowingRunnable write) {
        await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            ClusterScrape before = ClusterScrape.of(cluster);
            write.run();
            ClusterScrape after = ClusterScrape.of(cluster);
            assertThat(after.sum(CROSSED, "cause=urgent") - before.sum(CROSSED, "cause=urgent"))
                    .isGreaterThan(2 * 1_000 * 1_024);
            assertThat(after.sum(CROSSED, "cause=pointers")).isEqualTo(before.sum(CROSSED, "cause=pointers"));
        });
    }

    @Test
    void recordsThatAreAcknowledgedBeforeTheFollowersHaveThemGoDirectly() throws Exception {
        TieredTopic topic = TieredTopic.create(cluster, admin, "hasty", NODES, STORE, KEEP);
        AtomicInteger written = new AtomicInteger();
        try (Producer<String, String> producer = topic.producer(Map.of("acks", "1"))) {
            awaitOnlyUrgent(() -> {
                topic.send(producer, written.get(), written.addAndGet(1_000), _ -> System.currentTimeMillis());
                awaitEqualReplicas("hasty-0");
            });
        }
        awaitOnlyPointers(() -> topic.write(written.get(), written.addAndGet(100)));
    }

    @Test
    void aDirectTopicDoesNotWaitBehindTheOtherRecordsOfItsProducer() throws Exception {
        TieredTopic cheap = TieredTopic.create(cluster, admin, "cheap", NODES, STORE, KEEP);
        TieredTopic quick = TieredTopic.create(cluster, admin, "quick", NODES, KEEP);
        AtomicInteger written = new AtomicInteger();
        try (Producer<String, String> producer = cheap.producer(Map.of("batch.size", 300_000, "linger.ms", 30_000))) {
            awaitOnlyUrgent(() -> {
                for (int round = 0; round < 5; round++) {
                    var _ = producer.send(new ProducerRecord<>(quick.name(), "now"));
                    cheap.send(producer, written.get(), written.addAndGet(200), _ -> System.currentTimeMillis());
                }
            });
            awaitOnlyPointers(
                    () -> cheap.send(producer, written.get(), written.addAndGet(100), _ -> System.currentTimeMillis()));
        }
    }

    private static void setDefault(AlterConfigOp.OpType change) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        List.of(new AlterConfigOp(new ConfigEntry("ottla.replication.path", "store"), change))))
                .all()
                .get();
    }

    @Test
    void leadersGoToTheirRackAndConsumersStayInTheirs() throws Exception {
        TieredTopic topic =
                TieredTopic.create(cluster, admin, "pinned", NODES, KEEP).write(0, 1_000);
        topic.set("ottla.leader.rack=zone-9");
        await().atMost(PATIENCE).until(() -> sum("ottla_warnings", "kind=placement") == 1);

        topic.set("ottla.leader.rack=zone-3");

        await().atMost(PATIENCE)
                .until(
                        () -> topic.description().partitions().getFirst().leader(),
                        leader -> leader != null && leader.id() == 3);
        await().atMost(PATIENCE).until(() -> sum("ottla_warnings", "kind=placement") == 0);
        long unknown = sum("ottla_unknown_rack_bytes_total", "cause=consumers");
        topic.readFrom(0);
        assertThat(sum("ottla_unknown_rack_bytes_total", "cause=consumers") - unknown)
                .isGreaterThan(1_000 * 500);
        for (String rack : List.of("zone-2", "elsewhere")) {
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
                long crossed = sum(CROSSED, "cause=consumers");
                try (var consumer = topic.consumerAt(0, Map.of("client.rack", rack))) {
                    assertThat(topic.readTo(consumer, 1_000)).hasSize(1_000);
                }
                assertThat(sum(CROSSED, "cause=consumers") > crossed).isEqualTo(rack.equals("elsewhere"));
            });
        }
    }
}
