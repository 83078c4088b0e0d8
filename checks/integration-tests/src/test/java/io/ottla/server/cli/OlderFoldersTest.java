package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Folders that are put back start as they are (safety rules D1 and D6). */
@Tag("system")
@Tag("part:tier")
class OlderFoldersTest {
    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private OttlaCluster.Builder nodes() throws IOException {
        return BackupSite.nodes(store()).set("ottla.backup.interval.ms", "200");
    }

    private static Path logs(BackupSite site) throws Exception {
        return Path.of(site.admin()
                .describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next());
    }

    /** Copies the stopped node's folders. Running the result puts them back. */
    private Executable snapshot(BackupSite site) throws Exception {
        return snapshot(site, data -> {});
    }

    /** The same, and the folders are changed before the node starts on them. */
    private Executable snapshot(BackupSite site, ThrowingConsumer<Path> change) throws Exception {
        List<Path> folders = folders(site);
        stopAll(site);
        Path copy = Files.createTempDirectory(folder, "snapshot");
        for (Path data : folders) {
            TierBackupTest.copy(data, copy.resolve("" + folders.indexOf(data)));
        }
        site.cluster().startAll();
        Instant started = Instant.now();
        return () -> {
            stopAll(site);
            // A start skips one leader epoch for each second, and these nodes may have run for less.
            await().until(() -> Instant.now().isAfter(started.plusSeconds(2)));
            for (Path data : folders) {
                Files.move(data, Files.createTempDirectory(folder, "lost").resolve("data"));
                TierBackupTest.copy(copy.resolve("" + folders.indexOf(data)), data);
                change.accept(data);
            }
            site.cluster().startAll();
        };
    }

    private static List<Path> folders(BackupSite site) throws Exception {
        return site
                .admin()
                .describeLogDirs(
                        IntStream.rangeClosed(1, site.cluster().size()).boxed().toList())
                .allDescriptions()
                .get()
                .values()
                .stream()
                .map(one -> Path.of(one.keySet().iterator().next()).getParent())
                .toList();
    }

    private static void stopAll(BackupSite site) {
        for (int broker = site.cluster().size(); broker > 0; broker--) {
            site.cluster().stopBroker(broker);
        }
    }

    @Test
    void noProducerIdIsGivenOutTwice() throws Throwable {
        try (BackupSite site = BackupSite.of(OttlaCluster.builder())) {
            site.create("orders", 1, Map.of());
            Executable putBack = snapshot(site);
            try (Producer<String, String> running = site.producer(Map.of())) {
                running.send(new ProducerRecord<>("orders", "lost")).get();
                putBack.execute();
                try (Producer<String, String> fresh = site.producer(Map.of())) {
                    for (int number = 0; number < 5; number++) {
                        fresh.send(new ProducerRecord<>("orders", "fresh")).get();
                    }
                }
                for (int number = 0; number < 3; number++) {
                    running.send(new ProducerRecord<>("orders", "running")).get();
                }
            }
            assertThat(site.read("orders"))
                    .filteredOn(one -> one.endsWith("=running"))
                    .hasSize(3);
        }
    }

    @Test
    void aTransactionCommitsThroughARestartAndOneThatNobodyKnowsEnds() throws Throwable {
        try (BackupSite site = BackupSite.of(OttlaCluster.builder().set("transaction.state.log.num.partitions", "1"))) {
            site.create("known", 1, Map.of());
            site.create("forgotten", 1, Map.of());
            Path log = logs(site).resolve("forgotten-0");
            try (Producer<String, String> known =
                    site.producer(Map.of("transactional.id", "known", "transaction.timeout.ms", 600_000))) {
                known.initTransactions();
                known.beginTransaction();
                known.send(new ProducerRecord<>("known", "kept")).get();
                Executable putBack = snapshot(site, data -> TierBackupTest.copy(folder.resolve("later"), log));
                try (Producer<String, String> forgotten = site.producer(Map.of("transactional.id", "forgotten"))) {
                    forgotten.initTransactions();
                    forgotten.beginTransaction();
                    forgotten.send(new ProducerRecord<>("forgotten", "open")).get();
                    site.cluster().stopBroker(1);
                    forgotten.close(Duration.ZERO);
                }
                TierBackupTest.copy(log, folder.resolve("later"));
                site.cluster().startBroker(1);
                putBack.execute();
                assertThat(site.cluster().send("forgotten", "key", "later").offset())
                        .isEqualTo(1);
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> site.read("forgotten").stream().anyMatch(one -> one.endsWith("=later")));
                known.commitTransaction();
            }
            assertThat(site.read("forgotten")).noneMatch(one -> one.endsWith("=open"));
            assertThat(site.read("known")).anyMatch(one -> one.endsWith("=kept"));
        }
    }

    @Test
    void aRestoreInPlaceFillsTheLogsAndMovesGroupsAhead() throws Throwable {
        try (BackupSite site = BackupSite.of(nodes())) {
            for (String topic : List.of("in", "out")) {
                site.create(topic, 1, Map.of());
                site.send(topic, 100);
            }
            site.commit("job", "in", 100);
            site.tier(0, "flush");
            Executable putBack = snapshot(site);
            site.create("later", 1, Map.of());
            for (String topic : List.of("in", "out", "later")) {
                site.send(topic, 200);
            }
            site.commit("job", "in", 290);
            site.tier(0, "flush");
            List<String> out = site.read("out");
            putBack.execute();

            ShownWarnings warnings = new ShownWarnings(site.cluster(), 1);
            warnings.awaitRaised("tiered_storage", "topic out", "has records that the topic lacks");
            site.set("ottla.backup.retention.ms", "0");
            for (int save = 0; save < 8; save++) {
                site.tier(0, "flush");
            }
            assertThat(site.tier(0, "undelete")).contains("kept until you erase it");
            assertThat(site.tier(0, "restore --in-place"))
                    .contains(
                            "planned partition out-0: its copy ends at offset 300, and its log at 100",
                            "planned topic later");
            site.tier(0, "restore --in-place --execute");

            assertThat(site.read("out")).isEqualTo(out);
            assertThat(site.read("later")).hasSize(201);
            assertThat(site.offset("job", "in")).isEqualTo(290);
            assertThat(site.cluster().send("out", "next", "record").offset()).isEqualTo(300);
            site.tier(0, "flush");
            site.tier(0, "check --records");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "undelete")).doesNotContain("copy"));
            assertThat(site.tier(0, "status")).doesNotContain("former copy");
        }
    }

    @Test
    void sourcesSkipNothingAndAShorterRetentionDeletesNothing() throws Throwable {
        try (BackupSite site = BackupSite.of(BackupSite.nodes(store()))) {
            site.create("rows", 1, Map.of("retention.ms", "86400000"));
            site.create("my-offsets", 1, Map.of("cleanup.policy", "compact"));
            site.tier(0, "flush");
            Executable putBack = snapshot(site);
            TieredTopic rows = new TieredTopic(site.cluster(), site.admin(), "rows");
            rows.set("retention.ms=-1");
            for (int end : List.of(100, 200)) {
                site.send("rows", 100);
                site.cluster().send("my-offsets", "[\"db\",{}]", "row " + end);
                site.tier(0, end == 100 ? "flush" : "flush --topic my-offsets");
            }
            putBack.execute();
            new ShownWarnings(site.cluster(), 1)
                    .awaitRaised("tiered_storage", "topic my-offsets", "has records that the topic lacks");

            assertThat(site.tier(1, "restore --in-place --execute"))
                    .contains("ottla topic alter rows --config retention.ms=-1");
            assertThat(site.read("my-offsets")).hasSize(1);
            rows.set("retention.ms=-1");
            site.tier(0, "restore --in-place --execute");

            assertThat(site.read("rows")).hasSize(101);
            assertThat(site.read("my-offsets")).hasSize(2).anyMatch(one -> one.endsWith("row 100"));
            site.tier(0, "flush");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "status")).doesNotContain("former copy"));
        }
    }

    @Test
    void aTableIsLoadedFromItsStartOnEveryReplicaAndOtherLogsKeepWhatWasDeletedSince() throws Throwable {
        try (BackupSite site = BackupSite.of(nodes().brokers(2).set("log.cleaner.backoff.ms", "100"))) {
            site.create(
                    "table",
                    1,
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "delete.retention.ms",
                            "100",
                            "max.compaction.lag.ms",
                            "200",
                            "min.cleanable.dirty.ratio",
                            "0"));
            site.create("order-placement", 1, Map.of());
            site.cluster().send("table", "deleted", "old");
            site.send("order-placement", 100);
            site.tier(0, "flush");
            Executable putBack = snapshot(site);
            site.cluster().send("table", "deleted", null);
            site.send("order-placement", 100);
            site.deleteBefore("order-placement", 100);
            await().atMost(PATIENCE).until(() -> {
                site.cluster().send("table", "kept", "x".repeat(1_000));
                return site.read("table").stream().noneMatch(one -> one.contains("deleted="));
            });
            site.tier(0, "flush");
            await().atMost(PATIENCE)
                    .until(() -> !BackupSite.has(
                            store().resolve(site.admin()
                                    .describeCluster()
                                    .clusterId()
                                    .get()),
                            "deleted\u0006old"));
            putBack.execute();

            await().atMost(PATIENCE).untilAsserted(() -> site.tier(0, "restore --in-place --execute"));

            assertThat(site.read("order-placement")).hasSize(201);
            assertThat(site.read("table")).noneMatch(one -> one.endsWith("deleted=old"));
            for (Path data : folders(site)) {
                await().atMost(PATIENCE)
                        .until(() -> TieredTopic.files(data, ".log").stream()
                                .filter(file -> file.getParent().endsWith("table-0"))
                                .noneMatch(file -> BackupSite.has(file, "deleted\u0006old")));
            }
        }
    }

    @Test
    void theMarkerOfATransactionThatHasTimedOutSinceHoldsNoFillUp() throws Throwable {
        try (BackupSite site =
                BackupSite.of(nodes().set("transaction.abort.timed.out.transaction.cleanup.interval.ms", "200"))) {
            site.create("orders", 1, Map.of());
            Executable putBack;
            try (Producer<String, String> job =
                    site.producer(Map.of("transactional.id", "job", "transaction.timeout.ms", 15_000))) {
                job.initTransactions();
                job.beginTransaction();
                job.send(new ProducerRecord<>("orders", "open")).get();
                putBack = snapshot(site);
                job.commitTransaction();
            }
            site.send("orders", 50);
            site.tier(0, "flush");
            List<String> orders = site.read("orders");
            putBack.execute();
            await().atMost(PATIENCE).until(() -> site.read("orders").contains("0 has 0 to 2"));
            site.tier(0, "flush");

            site.tier(0, "restore --in-place --execute");

            assertThat(site.read("orders")).isEqualTo(orders);
        }
    }

    @Test
    void lostLogsOfGroupsAndSchemasAndRecordsLeaveNothingSkippedOrUsedTwice() throws Exception {
        try (BackupSite site = BackupSite.of(BackupSite.nodes(store()))) {
            Operator operator = new Operator(site.cluster());
            Path schema = Files.writeString(folder.resolve("schema"), "\"long\"");
            String url = " --url " + site.cluster().httpUrl();
            assertThat(Ran.command("schema register first " + schema + url, "").exitCode())
                    .isZero();
            site.create("orders", 1, Map.of());
            site.send("orders", 100);
            site.commit("readers", "orders", 70);
            site.tier(0, "flush");
            site.send("orders", 50);
            site.commit("ahead", "orders", 150);
            Path logs = logs(site);

            loseAndElect(site, logs.resolve("orders-0"), "orders", operator);
            assertThat(site.offset("ahead", "orders")).isEqualTo(100);

            loseAndElect(site, logs.resolve("__consumer_offsets-0"), "__consumer_offsets", operator);
            loseAndElect(site, logs.resolve("_schemas-0"), "_schemas", operator);
            Files.writeString(schema, "\"string\"");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(Ran.command("schema register second " + schema + url, "")
                                    .output())
                            .containsPattern("\\d{7}"));
            site.tier(0, "restore --in-place --execute");
            assertThat(site.offset("readers", "orders")).isEqualTo(70);
        }
    }

    private static void loseAndElect(BackupSite site, Path log, String topic, Operator operator) throws IOException {
        site.cluster().stopBroker(1);
        Utils.delete(log.toFile());
        site.cluster().startBroker(1);
        await().atMost(PATIENCE)
                .untilAsserted(() -> operator.run(0, "partition elect " + topic + " --partition 0 --unclean --yes"));
    }

    @Test
    void aRestoreTakesTheCopyThatContinuesTheOthersAndAnOldMarkErasesNothing() throws Throwable {
        String restore;
        try (BackupSite site = BackupSite.of(nodes())) {
            restore = site.restore();
            for (String topic : List.of("orders", "twice")) {
                site.create(topic, 1, Map.of());
                site.send(topic, 100);
            }
            site.tier(0, "flush");
            Executable putBack = snapshot(site);
            site.send("orders", 200);
            site.tier(0, "flush");
            site.delete("twice");
            await().atMost(PATIENCE).until(() -> marks() == 1);
            putBack.execute();
            new ShownWarnings(site.cluster(), 1)
                    .awaitRaised("tiered_storage", "topic orders", "has records that the topic lacks");
            site.tier(0, "flush");
            site.delete("twice");
            await().atMost(PATIENCE).until(() -> marks() == 2);
        }
        try (BackupSite fresh = BackupSite.of(nodes())) {
            fresh.tier(0, restore);
            assertThat(fresh.read("orders")).hasSize(301);
        }
    }

    private long marks() {
        return TieredTopic.files(store(), "").stream()
                .filter(file -> file.toString().contains("/retired/DELETED"))
                .count();
    }

    @Test
    void aTopicThatBecomesTieredIsUploadedAtOnce() throws Exception {
        try (BackupSite site = BackupSite.of(nodes())) {
            site.create("orders", 1, Map.of());
            site.send("orders", 300);
            site.tier(0, "flush");
            TieredTopic orders = new TieredTopic(site.cluster(), site.admin(), "orders");

            orders.set("remote.storage.enable=true");

            await().atMost(PATIENCE).until(() -> orders.offset(OffsetSpec.latestTiered()) == 299);
        }
    }

    @Test
    void aLostLogIsFilledAlthoughItsTopicHasGotANewCopy() throws Exception {
        try (BackupSite site = BackupSite.of(nodes())) {
            site.create("orders", 2, Map.of());
            try (Producer<String, String> producer = site.producer(Map.of())) {
                producer.send(new ProducerRecord<>("orders", 1, "key", "only here"))
                        .get();
            }
            site.tier(0, "flush");
            Path log = logs(site).resolve("orders-1");
            site.cluster().stopBroker(1);
            Utils.delete(log.toFile());
            site.cluster().reconfigure(1, Map.of("ottla.backup.key", "a-key-of-32-characters-or-some-more"));
            site.cluster().startBroker(1);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "undelete")).contains("replaced at"));

            site.admin()
                    .electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("orders", 1)))
                    .all()
                    .get();

            assertThat(site.read("orders")).anyMatch(one -> one.endsWith("only here"));
        }
    }

    @Test
    void aLogThatWasWrittenSinceKeepsItsRecordsAndSoDoesItsFormerCopy() throws Throwable {
        try (BackupSite site = BackupSite.of(nodes())) {
            site.create("orders", 1, Map.of());
            site.send("orders", 100);
            site.tier(0, "flush");
            Executable putBack = snapshot(site);
            site.send("orders", 200);
            site.tier(0, "flush");
            List<String> former = site.read("orders");

            putBack.execute();
            new ShownWarnings(site.cluster(), 1)
                    .awaitRaised("tiered_storage", "topic orders", "has records that the topic lacks");

            site.set("ottla.backup.interval.ms", "3600000");
            site.cluster().send("orders", "written", "since");
            List<String> own = site.read("orders");

            assertThat(site.tier(1, "restore --in-place --execute"))
                    .contains("orders-0: its log has other records than its copy");
            site.tier(0, "flush");
            assertThat(site.tier(1, "restore --in-place"))
                    .contains("orders-0: its log has other records than its copy")
                    .doesNotContain("planned partition");

            assertThat(site.read("orders")).isEqualTo(own);
            site.tier(0, "undelete --topic orders --as former --execute");
            site.tier(0, "flush");
            assertThat(site.read("former")).isEqualTo(former);
            site.tier(0, "erase --topic orders --execute");
            site.delete("former");
            await().atMost(PATIENCE).untilAsserted(() -> site.tier(0, "erase --topic former --execute"));
            await().atMost(PATIENCE).until(() -> !BackupSite.has(store(), "0000199 "));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "status")).doesNotContain("former copy"));
        }
    }

    @Test
    void aReplicaThatWasBehindLoadsTheRestAtAnUncleanElection() throws Exception {
        try (BackupSite site = BackupSite.of(nodes().brokers(3).set("offsets.topic.replication.factor", "3"))) {
            site.admin()
                    .createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(2, 3)))))
                    .all()
                    .get();
            site.send("orders", 100);
            site.cluster().stopBroker(3);
            site.send("orders", 200);
            site.tier(0, "flush --topic orders");
            List<String> orders = site.read("orders");
            site.cluster().stopBroker(2);
            site.cluster().startBroker(3);

            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> site.admin()
                            .electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("orders", 0)))
                            .all()
                            .get());

            assertThat(site.read("orders")).isEqualTo(orders);
        }
    }
}
