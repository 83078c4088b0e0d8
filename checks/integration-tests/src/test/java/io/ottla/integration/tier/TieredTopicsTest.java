package io.ottla.integration.tier;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.testkit.OttlaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tiered topics on one node with a directory as its store, as Kafka's clients see them. */
@Tag("system")
@Tag("part:tier")
class TieredTopicsTest {
    private static final long T0 = 1_700_000_000_000L;

    @TempDir
    static Path store;

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        // The cache is smaller than most topics here.
        cluster = TieredTopic.nodesWithStore(store)
                .set("ottla.tier.cache.bytes", "4194304")
                .start();
        admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()));
    }

    /** Some tests take the store away. The broker finds it again a little after its return. */
    @BeforeEach
    void awaitStore() {
        NewTopic tiered = new NewTopic("probe", 1, (short) 1).configs(Map.of("remote.storage.enable", "true"));
        await("the broker has found the store")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .ignoreException(ExecutionException.class)
                .untilAsserted(() -> admin.createTopics(List.of(tiered), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get());
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static TieredTopic topic(String name, String... settings) throws Exception {
        return TieredTopic.create(cluster, admin, name, List.of(1), settings);
    }

    @Test
    void aConsumerThatWantsMoreThanAnEntryHoldsDoesNotWaitForIt() throws Exception {
        TieredTopic topic =
                topic("small").write(0, 10).flushToStore().write(10, 12_000).awaitTrimmedTo(10);
        Map<String, Object> greedy =
                Map.of("fetch.min.bytes", 500_000, "fetch.max.wait.ms", 600_000, "request.timeout.ms", 700_000);

        try (Consumer<String, String> consumer = topic.consumerAt(0, greedy)) {
            assertThat(topic.readTo(consumer, 10)).startsWith(0, 1, 2);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Test
    void readsEveryOffsetWhereverItLiesAlsoAfterACrash() throws Exception {
        TieredTopic topic = topic("whole").write(0, 12_000).awaitTrimmedTo(10_000);

        assertThat(topic.localBytes(1)).isLessThan(3 << 20);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 12_000));
        assertThat(topic.readFrom(4_321)).isEqualTo(numbers(4_321, 12_000));

        cluster.killBroker(1);
        cluster.startBroker(1);

        assertThat(topic.offset(OffsetSpec.earliest())).isZero();
        assertThat(topic.write(12_000, 14_000).awaitTrimmedTo(12_000).readFrom(0))
                .isEqualTo(numbers(0, 14_000));
    }

    @Test
    void answersEveryKindOfListOffsets() throws Exception {
        TieredTopic topic = topic("times");
        assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(-1);
        assertThat(topic.offset(OffsetSpec.earliestPendingUpload())).isEqualTo(-1);

        topic.write(0, 3_000, number -> number == 5 ? T0 + 1_000_000 : T0 + 10L * number)
                .flushToStore();
        topic.set("local.retention.bytes=-2");
        topic.write(3_000, 3_100, number -> T0 + 10L * number);

        assertThat(topic.offset(OffsetSpec.earliest())).isZero();
        assertThat(topic.find(OffsetSpec.earliest()).leaderEpoch()).isPresent();
        assertThat(topic.offset(OffsetSpec.earliestLocal())).isEqualTo(3_000);
        assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(2_999);
        assertThat(topic.offset(OffsetSpec.earliestPendingUpload())).isEqualTo(3_000);
        assertThat(topic.offset(OffsetSpec.maxTimestamp())).isEqualTo(5);
        assertThat(topic.offset(OffsetSpec.forTimestamp(T0 + 31))).isEqualTo(4);
        assertThat(topic.offset(OffsetSpec.forTimestamp(T0 + 30_500))).isEqualTo(5);

        topic.deleteBefore(6);

        assertThat(topic.offset(OffsetSpec.maxTimestamp())).isEqualTo(3_099);
        assertThat(topic.offset(OffsetSpec.forTimestamp(0))).isEqualTo(6);
        assertThat(topic.offset(OffsetSpec.forTimestamp(T0 + 23_451))).isEqualTo(2_346);
        assertThat(topic.offset(OffsetSpec.forTimestamp(T0 + 30_500))).isEqualTo(3_050);
        assertThat(topic.offset(OffsetSpec.forTimestamp(T0 + 31_000))).isEqualTo(-1);
    }

    @Test
    void abortedRecordsStayHiddenAndAnOpenTransactionStaysLocal() throws Exception {
        TieredTopic topic = topic("transactions");
        try (Producer<String, String> kept = topic.producer(Map.of("transactional.id", "kept"));
                Producer<String, String> undone = topic.producer(Map.of("transactional.id", "undone"))) {
            kept.initTransactions();
            undone.initTransactions();
            undone.beginTransaction();
            for (int from = 0; from < 3_000; from += 1_000) {
                topic.send(undone, 100_000 + from, 100_700 + from, number -> T0);
                kept.beginTransaction();
                topic.send(kept, from, from + 1_000, number -> T0);
                kept.commitTransaction();
            }
            assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(-1);
            undone.abortTransaction();
        }
        await().atMost(PATIENCE).until(() -> topic.offset(OffsetSpec.latest()) == 5_104);
        topic.flushToStore();

        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 3_000));
        assertThat(topic.readFrom(2_000)).isEqualTo(numbers(1_000, 3_000));
    }

    @Test
    void retentionAndDeletedRecordsFreeTheStore() throws Exception {
        TieredTopic topic = topic("expiring").write(0, 8_000).flushToStore();
        Path folder = topic.folderIn(store);

        assertThat(topic.deleteBefore(1_500)).isEqualTo(1_500);
        assertThat(topic.readFrom(1_500)).isEqualTo(numbers(1_500, 8_000));
        assertThatThrownBy(() -> topic.readFrom(1_499)).isInstanceOf(OffsetOutOfRangeException.class);

        topic.set("retention.bytes=" + (3 << 20));
        await().atMost(PATIENCE)
                .until(() -> bytes(folder) < (4 << 20)
                        && files(folder.resolve("0/m"), "").size() == 1);
        int start = (int) topic.offset(OffsetSpec.earliest());
        assertThat(bytes(folder)).isGreaterThanOrEqualTo(3 << 20);
        assertThat(topic.readFrom(start)).isEqualTo(numbers(start, 8_000));

        topic.write(8_000, 8_100).set("retention.ms=1");
        await().atMost(PATIENCE).until(() -> bytes(folder) == 0 && topic.offset(OffsetSpec.earliest()) == 8_100);
    }

    private static long bytes(Path folder) {
        return files(folder, ".log").stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    @Test
    void aSweepRemovesWhatACrashLeftAndNothingNewer() throws Exception {
        TieredTopic topic = topic("swept").write(0, 1_500).flushToStore();
        Path data = topic.folderIn(store).resolve("0/d");
        Path left = Files.writeString(data.resolve("00000000000000000001-0-00000000000000aa.0.log"), "x");
        Path newer = Files.writeString(data.resolve("00000000000000009999-0-00000000000000bb.0.log"), "x");

        cluster.stopBroker(1);
        cluster.startBroker(1);

        await().atMost(PATIENCE).until(() -> Files.notExists(left));
        assertThat(newer).exists();
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 1_500));
    }

    @Test
    void aDeletedTopicLeavesOnlyItsMarker() throws Exception {
        TieredTopic topic = topic("deleted").write(0, 3_000).awaitTrimmedTo(1_500);
        Path folder = topic.folderIn(store);

        admin.deleteTopics(List.of("deleted")).all().get();

        await().atMost(PATIENCE)
                .until(() -> files(folder, "").stream()
                        .filter(file -> !file.getFileName().toString().startsWith("swept-"))
                        .toList()
                        .equals(List.of(folder.resolve("deleted"))));
        assertThat(topic("deleted").write(50, 2_050).awaitTrimmedTo(900).readFrom(0))
                .isEqualTo(numbers(50, 2_050));
    }

    @Test
    void switchingOffEmptiesTheStoreAndSwitchingOnBeginsAtTheDisk() throws Exception {
        TieredTopic topic = topic("switched").write(0, 2_000).flushToStore();
        Path folder = topic.folderIn(store);
        topic.set("local.retention.bytes=-2", "remote.log.copy.disable=true");
        topic.write(2_000, 4_500);
        assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 4_500));
        assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(1_999);

        assertThatThrownBy(() -> topic.set("remote.storage.enable=false"))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("remote.log.delete.on.disable=true");
        topic.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");

        await().atMost(PATIENCE).until(() -> files(folder, "").isEmpty());
        assertThat(topic.offset(OffsetSpec.earliest())).isEqualTo(2_000);
        assertThat(topic.offset(OffsetSpec.latestTiered())).isEqualTo(-1);

        topic.set("remote.storage.enable=true", "remote.log.copy.disable=false");
        assertThat(topic.flushToStore().offset(OffsetSpec.earliest())).isEqualTo(2_000);
        assertThat(topic.readFrom(2_000)).isEqualTo(numbers(2_000, 4_500));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "refused | cleanup.policy=compact,delete | A compacted topic cannot be tiered",
                "refused | retention.bytes=1000 local.retention.bytes=1001 | must not keep more than retention.bytes",
                "refused | retention.ms=1000 local.retention.ms=-1 | must not keep more than retention.ms",
                "refused | remote.log.copy.disable=true | must be -2 or equal retention.bytes",
                "refused | local.retention.ms=5 remote.copy.lag.ms=6 | must not be above local.retention.ms (5)",
                "_ottla_own | segment.ms=5 | is internal and cannot be tiered"
            })
    void refusesWhatCannotBeTiered(String name, String settings, String why) {
        assertThatThrownBy(() -> topic(name, settings.split(" ")))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aShareGroupBeginsByTimeInTheStore() throws Exception {
        long hourMs = Duration.ofHours(1).toMillis();
        long nowMs = System.currentTimeMillis();
        TieredTopic topic = topic("queue").write(0, 3_000, number -> nowMs - (number < 1_200 ? 3 : 1) * hourMs);
        topic.flushToStore();
        AlterConfigOp reset = new AlterConfigOp(
                new ConfigEntry("share.auto.offset.reset", "by_duration:PT2H"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "queue"), List.of(reset)))
                .all()
                .get();

        List<Integer> seen = new ArrayList<>();
        try (ShareConsumer<String, String> worker = worker("queue")) {
            work(worker, seen, 1_800);
        }

        assertThat(seen).isEqualTo(numbers(1_200, 3_000));
    }

    @Test
    void aRetryThatWaitsForTheStoreStopsNoJobOnTheDisk() throws Exception {
        TieredTopic topic = topic("retries").write(0, 1);
        AlterConfigOp reset =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "retries"), List.of(reset)))
                .all()
                .get();
        List<Integer> seen = new ArrayList<>();
        try (ShareConsumer<String, String> first = worker("retries")) {
            work(first, seen, 1);
        }
        topic.flushToStore().write(1, 11);
        Path mounted = topic.folderIn(store).getParent();
        Path away = Files.move(mounted, store.resolve("away"));
        try (ShareConsumer<String, String> second = worker("retries")) {
            try {
                work(second, seen, 11);
            } finally {
                Files.move(away, mounted);
            }
            work(second, seen, 12);
        }

        assertThat(seen).startsWith(numbers(0, 11).toArray(Integer[]::new)).endsWith(0);
    }

    private static ShareConsumer<String, String> worker(String queue) {
        ShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", queue),
                new StringDeserializer(),
                new StringDeserializer());
        worker.subscribe(List.of(queue));
        return worker;
    }

    /** A worker that is closed then releases the records of its last poll. */
    private static void work(ShareConsumer<String, String> worker, List<Integer> seen, int count) {
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    worker.poll(Duration.ofMillis(100)).forEach(record -> seen.add(TieredTopic.number(record)));
                    return seen.size() >= count;
                });
    }

    @Test
    void aLostMountStopsOnlyTheCopyingAndIsNamed() throws Exception {
        TieredTopic topic = topic("outage").write(0, 1_500).flushToStore();
        ShownWarnings warnings = new ShownWarnings(cluster, 1);
        Path mounted = topic.folderIn(store).getParent();
        Path away = Files.move(mounted, store.resolve("away"));
        try {
            assertThat(topic.write(1_500, 4_000).readFrom(1_500)).isEqualTo(numbers(1_500, 4_000));
            warnings.awaitRaised("tiered_storage", "the store", "does not lead to this cluster's store");
            assertThat(topic.deleteBefore(10)).isEqualTo(10);
            assertThat(mounted).doesNotExist();
        } finally {
            Files.move(away, mounted);
        }

        assertThat(topic.awaitTrimmedTo(3_000).readFrom(10)).isEqualTo(numbers(10, 4_000));
        warnings.awaitNone();
    }

    @Test
    void damagedBytesNeverReachAClient() throws Exception {
        TieredTopic topic = topic("damaged").write(0, 500).flushToStore();
        Path piece = files(topic.folderIn(store), ".log").get(0);
        byte[] intact = Files.readAllBytes(piece);
        byte[] damaged = intact.clone();
        // The first offset of a batch lies outside of the batch's own checksum.
        damaged[7] ^= 1;
        Files.write(piece, damaged);

        try (Consumer<String, String> consumer = topic.consumerAt(0, IsolationLevel.READ_UNCOMMITTED)) {
            assertThat(consumer.poll(Duration.ofSeconds(1))).isEmpty();
            Files.write(piece, intact);

            assertThat(topic.readTo(consumer, 500)).isEqualTo(numbers(0, 500));
        }
    }
}
