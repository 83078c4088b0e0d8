package io.ottla.integration.tier;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of tiered topics that are new, stale or elected uncleanly. */
@Tag("faults")
@Tag("part:tier")
class TieredReplicasTest {
    @TempDir
    static Path store;

    /** Broker 2 reaches the store through a link in this folder. */
    @TempDir
    static Path mounts;

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() throws IOException {
        mount(store);
        cluster = TieredTopic.nodesWithStore(store)
                .brokers(3)
                .set(2, "broker.rack", "far")
                .set("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")
                .set(2, "ottla.tier.url", "file://" + mounts.resolve("store"))
                .set("transaction.state.log.num.partitions", "1")
                .start();
        admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private static void mount(Path folder) throws IOException {
        Path link = Files.createSymbolicLink(mounts.resolve("next"), folder);
        Files.move(link, mounts.resolve("store"), StandardCopyOption.ATOMIC_MOVE);
    }

    @AfterEach
    void startAll() throws IOException {
        mount(store);
        cluster.startAll();
        // A tiered topic is refused until every broker has found the store again.
        NewTopic probe = new NewTopic("probe", 1, (short) 3).configs(Map.of("remote.storage.enable", "true"));
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> admin.createTopics(List.of(probe), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get());
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static void assign(TieredTopic topic, Integer... replicas) throws Exception {
        admin.alterPartitionReassignments(
                        Map.of(topic.partition(), Optional.of(new NewPartitionReassignment(List.of(replicas)))))
                .all()
                .get();
        awaitInSync(topic, replicas);
    }

    private static void awaitInSync(TieredTopic topic, Integer... replicas) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(topic.description().partitions().get(0).isr())
                                .extracting(Node::id)
                                .containsExactlyInAnyOrder(replicas));
    }

    @Test
    void aNewReplicaCopiesOnlyTheTailAndKnowsTheProducers() throws Exception {
        TieredTopic topic = TieredTopic.create(cluster, admin, "moved", List.of(1), "local.retention.bytes=-2");
        topic.write(0, 10).write(10, 10_000);
        await().atMost(PATIENCE).until(() -> topic.offset(OffsetSpec.latestTiered()) > 8_000);
        var producers =
                admin.describeProducers(List.of(topic.partition())).all().get();

        assign(topic, 2);

        assertThat(topic.localBytes(2)).isBetween(0L, 2L << 20);
        assertThat(admin.describeProducers(List.of(topic.partition()))
                        .all()
                        .get()
                        .get(topic.partition())
                        .activeProducers())
                .hasSize(2)
                .containsExactlyInAnyOrderElementsOf(
                        producers.get(topic.partition()).activeProducers());
        assertThat(topic.write(10_000, 12_000).readFrom(0)).isEqualTo(numbers(0, 12_000));
    }

    @Test
    void aBackfillStaysInTheStoreAlsoIfANewReplicaCopiesItThere() throws Exception {
        long longAgoMs = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
        TieredTopic topic = TieredTopic.create(
                cluster, admin, "backfill", List.of(1), "local.retention.bytes=-2", "remote.log.copy.disable=true");
        topic.write(0, 6_000, number -> longAgoMs);

        assign(topic, 3);
        topic.set("remote.log.copy.disable=false");
        // A node that has not heard of that change refuses the next one.
        await().atMost(PATIENCE).ignoreException(ExecutionException.class).untilAsserted(topic::flushToStore);
        topic.set("retention.ms=604800000", "retention.bytes=" + (3 << 20));

        await().atMost(PATIENCE).until(() -> topic.offset(OffsetSpec.earliest()) > 0);
        assertThat(topic.readFrom(4_000)).as("only what is too much has gone").isEqualTo(numbers(4_000, 6_000));
    }

    @Test
    void aSegmentThatIsDamagedOnTheLeaderIsRepairedAndCopied() throws Exception {
        TieredTopic topic = TieredTopic.create(
                        cluster,
                        admin,
                        "flipped",
                        List.of(1, 3),
                        "remote.storage.enable=false",
                        "local.retention.bytes=-2")
                .write(0, 3_000);
        String logs = admin.describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next();
        TieredTopic.flipABit(
                TieredTopic.files(Path.of(logs, "flipped-0"), ".log").get(1));

        topic.set("remote.storage.enable=true");

        assertThat(topic.flushToStore().readFrom(0)).isEqualTo(numbers(0, 3_000));
    }

    @Test
    void aFollowerThatWasAwayRebuildsAndDeletedRecordsStayDeleted() throws Exception {
        TieredTopic topic =
                TieredTopic.create(cluster, admin, "stale", List.of(1, 2)).write(0, 100);
        cluster.stopBroker(2);
        topic.write(100, 6_000).awaitTrimmedTo(4_000);
        assertThat(topic.deleteBefore(700)).isEqualTo(700);

        cluster.startBroker(2);
        awaitInSync(topic, 1, 2);
        assertThat(topic.deleteBefore(750)).isEqualTo(750);
        cluster.killBroker(1);
        awaitInSync(topic, 2);

        assertThat(topic.offset(OffsetSpec.earliest())).isEqualTo(750);
        assertThat(topic.write(6_000, 8_000).awaitTrimmedTo(6_000).readFrom(750))
                .isEqualTo(numbers(750, 8_000));
    }

    @Test
    void afterAnUncleanElectionTheStoreWinsAndATransactionKeepsItsOutcome() throws Exception {
        TieredTopic topic =
                TieredTopic.create(cluster, admin, "unclean", List.of(1, 2)).write(0, 100);
        cluster.stopBroker(2);
        try (Producer<String, String> producer = topic.producer(Map.of("transactional.id", "undone"))) {
            producer.initTransactions();
            topic.write(100, 1_500);
            producer.beginTransaction();
            topic.send(producer, 100_000, 101_700, number -> System.currentTimeMillis());
            producer.abortTransaction();
        }
        topic.awaitTrimmedTo(2_500);
        long tieredEnd = topic.offset(OffsetSpec.earliestPendingUpload());
        assertThat(tieredEnd).as("the marker is not in the store").isLessThanOrEqualTo(3_200);

        topic.set("unclean.leader.election.enable=true");
        cluster.killBroker(1);
        cluster.startBroker(2);
        awaitInSync(topic, 2);

        assertThat(topic.write(1_500, 1_600).readFrom(0)).isEqualTo(numbers(0, 1_600));
        assertThat(topic.offset(OffsetSpec.latest())).isEqualTo(tieredEnd + 1 + 100);
        cluster.startBroker(1);
        awaitInSync(topic, 1, 2);
        assign(topic, 1);
        assertThat(topic.flushToStore().readFrom(0)).isEqualTo(numbers(0, 1_600));
    }

    @Test
    void anUncleanLeaderThatCannotRebuildGivesWayBeforeARecordIsLost() throws Exception {
        TieredTopic topic =
                TieredTopic.create(cluster, admin, "stranded", List.of(2, 1)).write(0, 100);
        cluster.stopBroker(2);
        topic.write(100, 2_500).awaitTrimmedTo(1_500);
        mount(Files.createDirectory(mounts.resolve("empty")));
        topic.set("unclean.leader.election.enable=true");
        cluster.stopBroker(1);
        cluster.startBroker(2);
        awaitInSync(topic, 2);

        cluster.startBroker(1);

        awaitInSync(topic, 1);
        assertThat(topic.write(2_500, 2_600).readFrom(0)).isEqualTo(numbers(0, 2_600));
        mount(store);
        awaitInSync(topic, 1, 2);
    }

    @Test
    void aConsumerIsNotSentToAFollowerThatHasLostTheStore() throws Exception {
        TieredTopic topic =
                TieredTopic.create(cluster, admin, "near", List.of(1, 2)).write(0, 1_500);
        topic.set("ottla.tier.roll.ms=1", "local.retention.bytes=0");
        await().atMost(PATIENCE).until(() -> topic.localBytes(2) == 0);
        cluster.stopBroker(2);
        mount(Files.createDirectory(mounts.resolve("unmounted")));
        cluster.startBroker(2);
        awaitInSync(topic, 1, 2);

        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "client.rack",
                        "far",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(topic.partition()));
            assertThat(topic.readTo(consumer, 1_500)).isEqualTo(numbers(0, 1_500));
        }
    }

    /** Broker 1 leads and has every record on its disk. The others have only the tail. */
    private static TieredTopic withShortFollowers(String name, Integer... replicas) throws Exception {
        TieredTopic topic = TieredTopic.create(cluster, admin, name, List.of(1), "local.retention.bytes=-2")
                .write(0, 5_100);
        await().atMost(PATIENCE).until(() -> topic.offset(OffsetSpec.latestTiered()) > 4_000);
        assign(topic, replicas);
        assertThat(topic.localBytes(2)).isLessThan(2L << 20);
        return topic;
    }

    private static void switchOff(TieredTopic topic) throws Exception {
        topic.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
    }

    @Test
    void afterSwitchingOffEveryReplicaInSyncHasTheLeadersLog() throws Exception {
        TieredTopic topic = withShortFollowers("off", 1, 2, 3);
        Path objects = topic.folderIn(store);
        cluster.stopBroker(3);

        switchOff(topic);

        await().atMost(PATIENCE).until(() -> topic.localBytes(2) == topic.localBytes(1));
        awaitInSync(topic, 1, 2);
        assertThat(TieredTopic.files(objects, ".log"))
                .as("while a replica lacks records")
                .isNotEmpty();
        cluster.startBroker(3);
        awaitInSync(topic, 1, 2, 3);
        await().atMost(PATIENCE).until(() -> TieredTopic.files(objects, "").isEmpty());
        cluster.stopBroker(1);
        awaitInSync(topic, 2, 3);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 5_100));
        assign(topic, 3);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 5_100));
    }

    @Test
    void aLeaderThatCrashesRightAfterSwitchingOffLosesNothing() throws Exception {
        TieredTopic topic = withShortFollowers("off-crash", 1, 2);

        switchOff(topic);
        cluster.killBroker(1);

        cluster.startBroker(1);
        awaitInSync(topic, 1, 2);
        assign(topic, 2);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 5_100));
    }

    /** Here, because only a large cache loads several chunks at once. */
    @Test
    void aDamagedChunkLeavesThoseBeforeItReadable() throws Exception {
        TieredTopic topic = TieredTopic.create(cluster, admin, "damaged", List.of(1), "segment.bytes=8388608")
                .write(0, 3_000)
                .flushToStore();
        Path piece = TieredTopic.files(topic.folderIn(store), ".log").get(0);
        byte[] bytes = Files.readAllBytes(piece);
        bytes[2_600_000] ^= 1;
        Files.write(piece, bytes);

        try (Consumer<String, String> consumer = topic.consumerAt(0, IsolationLevel.READ_UNCOMMITTED)) {
            assertThat(topic.readTo(consumer, 1_800)).containsAll(numbers(0, 1_800));
        }
    }
}
