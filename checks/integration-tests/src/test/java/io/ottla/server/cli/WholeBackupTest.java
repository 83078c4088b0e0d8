package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static io.ottla.server.cli.BackupSite.has;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.tier.TieredTopic;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a running cluster, as docs/backup.md has it: the drill, a lost cluster, deleted topics and a store that fails. */
@Tag("system")
@Tag("part:tier")
class WholeBackupTest {
    private static final String KEY = "rW3s0n1Yc2p7Hq9kV5mZ8xB4tL6dF0gJ";
    private static final String PASSWORD = "a-password-of-the-database";
    private static final ConfigResource BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private OttlaCluster.Builder nodes() throws IOException {
        return BackupSite.nodes(store()).set("ottla.backup.exclude", "scratch-.*");
    }

    private boolean storeHas(String text) {
        return has(store(), text);
    }

    @Test
    void aLostClusterComesBackWhole() throws Exception {
        String restore;
        Map<String, List<String>> records = new HashMap<>();
        try (BackupSite source = BackupSite.of(OttlaCluster.builder())) {
            source.create("copied", 1, Map.of());
            source.cluster().send("copied", "first", "copied 0");
            source.send("copied", 49);
            try (BackupSite old = BackupSite.of(nodes().set("ottla.backup.key", KEY))) {
                restore = old.restore();
                fill(old, source);
                assertThat(old.tier(0, "flush")).contains("done topic orders", "settings and links are saved");
                // Connect's nodes write heartbeats, also while all connectors are stopped.
                old.cluster().send("old-connect-configs-placement", "node 1", "alive");
                old.tier(0, "flush --topic orders");
                assertThat(old.tier(0, "status"))
                        .contains(
                                "orders encrypted",
                                "old-connect-configs encrypted",
                                "scratch-1 left out",
                                "events tiered",
                                "The backup is whole up to 20");
                assertThat(old.tier(0, "check --records"))
                        .contains("ok topic table: 1 partition", "compared with the cluster");
                for (String topic : List.of("orders", "table", "empty", "events", "old-connect-configs", "copied")) {
                    records.put(topic, old.read(topic));
                }
            }
            assertThat(storeHas("order 2999")).isFalse();
            assertThat(storeHas("0001499 ")).as("a tiered record").isFalse();
            assertThat(storeHas(PASSWORD)).isFalse();
            try (BackupSite wrong = BackupSite.of(nodes().set("ottla.backup.key", KEY + "x"))) {
                assertThat(wrong.tier(1, restore.replace(" --execute", "")))
                        .contains(
                                "failed topic old-connect-configs: it is left out, because it is encrypted and this node has another ottla.backup.key",
                                "failed secrets")
                        .doesNotContain("topic old-connect-configs-placement");
                assertThat(wrong.admin().listTopics().names().get()).doesNotContain("orders");
                wrong.tier(0, "flush");
                wrong.tier(1, restore);
                assertThat(wrong.tier(1, "flush")).contains("its restore has failed or not ended");
            }
            try (BackupSite fresh = BackupSite.of(nodes().brokers(3).set("ottla.backup.key", KEY))) {
                source.create("copied-later", 1, Map.of());
                restoreUnfinishedCopy(fresh, restore);
                assertThat(fresh.tier(0, restore))
                        .contains(
                                "nothing is repeated",
                                "scratch-1: it was not backed up",
                                "restored users: 1 user",
                                "restored topic old-connect-configs-placement");
                records.forEach((topic, expected) ->
                        assertThat(fresh.read(topic)).as(topic).isEqualTo(expected));
                assertState(fresh);
                source.send("copied", 10);
                assertThat(mirror(fresh, "status east")).contains("PAUSED");
                assertThat(mirror(fresh, "describe east --json")).containsPattern("\"finds_topics\" ?: ?false");
                assertThat(fresh.admin().listTopics().names().get()).doesNotContain("copied-later");
                mirror(fresh, "resume east --all");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(fresh.read("copied")).isEqualTo(source.read("copied")));
                await().atMost(PATIENCE)
                        .until(() -> fresh.admin().listTopics().names().get().contains("copied-later"));
                assertThat(fresh.tier(0, restore))
                        .contains("topic orders: it is restored already")
                        .doesNotContain("failed");
                fresh.send("table", 1);
                assertThat(fresh.tier(0, "flush")).contains("done topic table");
                fresh.tier(0, "check --records");
            }
        }
    }

    /** A link and Connect create the topics that they miss, and would take their names from the next run. */
    private void restoreUnfinishedCopy(BackupSite fresh, String restore) throws Exception {
        Path mirror = files(store(), "").stream()
                .filter(file -> file.getParent().endsWith("m") && has(file, "copied"))
                .findAny()
                .orElseThrow()
                .getParent()
                .getParent()
                .getParent();
        Path away = Files.move(mirror, folder.resolve("away"));
        String lines = fresh.tier(1, restore);
        assertThat(lines)
                .contains("failed topic copied: it was backed up", "restored topic orders")
                .doesNotContain("restored link", "restored group");
        assertThat(fresh.admin().listTopics().names().get()).doesNotContain("copied", "old-connect-configs-placement");
        assertThat(lines).contains("links and Connect wait until nothing above fails");
        assertThat(fresh.tier(1, "flush")).contains("its restore has failed or not ended");
        Files.move(away, mirror);
    }

    private static String mirror(BackupSite site, String line) {
        return await().atMost(PATIENCE)
                .until(
                        () -> Ran.command(
                                "mirror link " + line + " --url "
                                        + site.cluster().httpUrl(1),
                                ""),
                        ran -> ran.exitCode() == 0)
                .output();
    }

    private static void fill(BackupSite site, BackupSite source) throws Exception {
        site.create("orders", 2, Map.of("segment.bytes", "1048576"));
        site.create("table", 1, COMPACTED);
        site.create("empty", 3, Map.of());
        site.create("old-connect-configs", 1, COMPACTED);
        site.create("old-connect-configs-placement", 1, COMPACTED);
        site.create("scratch-1", 1, Map.of());
        TieredTopic.create(site.cluster(), site.admin(), "events", List.of(1)).write(0, 1_500);
        try (Producer<String, String> producer = site.producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            for (int round = 0; round < 6; round++) {
                producer.beginTransaction();
                for (int number = 500 * round; number < 500 * round + 500; number++) {
                    producer.send(new ProducerRecord<>("orders", number % 2, "order " + number, "x".repeat(2_000)));
                    producer.send(new ProducerRecord<>(
                            "table", "key " + number % 40, number % 7 == 0 ? null : "value " + number));
                }
                producer.flush();
                if (round % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        site.deleteBefore("orders", 7);
        site.cluster().send("old-connect-configs", "connector-db", PASSWORD);
        site.commit("readers", "orders", 123);
        site.admin()
                .alterShareGroupOffsets("workers", Map.of(new TopicPartition("orders", 1), 45L))
                .all()
                .get();
        site.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                .all()
                .get();
        site.set("message.max.bytes", "2000000");
        mirror(
                site,
                "create east --source " + source.cluster().bootstrapServers()
                        + " --topics copied.* --set ssl.key.password=" + PASSWORD);
        await().atMost(PATIENCE)
                .until(() -> site.admin().listTopics().names().get().contains("copied")
                        && site.read("copied").size() == 51);
    }

    private static void assertState(BackupSite site) throws Exception {
        assertThat(site.offset("readers", "orders")).isEqualTo(123);
        assertThat(site.admin()
                        .listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                        .all()
                        .get()
                        .get("workers")
                        .get(new TopicPartition("orders", 1))
                        .startOffset())
                .isEqualTo(45);
        assertThat(site.admin().describeUserScramCredentials().users().get()).containsExactly("alice");
        assertThat(site.admin()
                        .describeConfigs(List.of(BROKERS))
                        .all()
                        .get()
                        .get(BROKERS)
                        .get("message.max.bytes")
                        .value())
                .isEqualTo("2000000");
        assertThat(setting(site, "table", "cleanup.policy")).isEqualTo("compact");
    }

    /** What the replicas of the topic's first partition have stored of when its late records arrived. */
    private static List<String> arrivals(BackupSite site, String topic) throws Exception {
        List<String> found = new ArrayList<>();
        for (var directories : site.admin()
                .describeLogDirs(List.of(1, 2))
                .allDescriptions()
                .get()
                .values()) {
            for (String directory : directories.keySet()) {
                Path file = Path.of(directory, topic + "-0", "arrival-times");
                if (Files.exists(file)) {
                    found.add(Files.readString(file));
                }
            }
        }
        return found.stream().distinct().toList();
    }

    private static String setting(BackupSite site, String topic, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return site.admin()
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(name)
                .value();
    }

    @Test
    void aRestoreOfARunningClusterRepeatsWorkAndSkipsNone() throws Exception {
        String restore;
        try (BackupSite old = BackupSite.of(nodes())) {
            restore = old.restore();
            for (String topic : List.of("rows", "app-counts-repartition", "short")) {
                old.create(topic, 1, Map.of());
                old.send(topic, 10);
            }
            old.create("my-offsets", 1, COMPACTED);
            old.create("my-connect-configs", 1, COMPACTED);
            old.cluster().send("my-connect-configs", "connector-db", PASSWORD);
            old.admin()
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all()
                    .get();
            for (int end = 10; end <= 30; end += 10) {
                old.cluster().send("my-offsets", "[\"db\",{\"table\":\"rows\"}]", "{\"row\":" + end + "}");
                if (end > 10) {
                    old.cluster().send("my-offsets", "[\"young\",{\"table\":\"rows\"}]", "{\"row\":" + end + "}");
                }
                old.commit("app", "rows", end);
                // At the second state, the application has yet to read five records, which it then deletes.
                old.commit("app", "app-counts-repartition", end == 20 ? 15 : end);
                old.commit("slow", "short", 2);
                if (end < 30) {
                    old.tier(0, "flush");
                    old.send("rows", 10);
                    old.send("app-counts-repartition", 10);
                }
            }
            old.deleteBefore("app-counts-repartition", 30);
            old.deleteBefore("short", 6);
            for (String topic : List.of("my-offsets", "app-counts-repartition", "short")) {
                old.tier(0, "flush --topic " + topic);
            }
            assertThat(old.tier(0, "status")).contains("my-connect-configs lacks key");
            assertThat(old.tier(0, "check")).contains("the backup lacks users, passwords and");
        }
        assertThat(storeHas(PASSWORD)).isFalse();
        try (BackupSite fresh = BackupSite.of(nodes())) {
            assertThat(fresh.tier(0, restore))
                    .contains(
                            "so its backup lacks 1 user, topic my-connect-configs",
                            "group app: it repeats work, so it may write or count records twice",
                            "group slow: it may not have read the offsets 2 to 5 of short-0",
                            "connect my-offsets: its connectors stay stopped",
                            "connector young: the store has no offset")
                    .doesNotContain("connector db");
            assertThat(fresh.read("rows")).contains("0 has 0 to 20");
            assertThat(fresh.offset("app", "rows")).isEqualTo(10);
            assertThat(fresh.offset("slow", "short")).isEqualTo(6);
            assertThat(fresh.read("my-offsets")).hasSize(2).anyMatch(one -> one.endsWith("{\"row\":10}"));
        }
    }

    @Test
    void aRestoreDeliversWhatWasPendingEvenIfTheStoreLacksItsDelivery() throws Exception {
        String restore;
        try (BackupSite old = BackupSite.of(nodes())) {
            restore = old.restore();
            old.create("mails", 1, Map.of());
            Operator operator = new Operator(old.cluster());
            operator.typing("next week\n", 0, "produce mails --delay 7d --id kept");
            operator.typing("before\n", 0, "produce mails --delay 0s");
            old.cluster().awaitRecords("mails", 1);
            operator.typing("around the flush\n", 0, "produce mails --delay 5s");
            old.tier(0, "flush");
            old.cluster().awaitRecords("mails", 2);
            operator.typing("after the flush\n", 0, "produce mails --delay 0s");
            old.cluster().awaitRecords("mails", 3);
            old.tier(0, "flush --topic " + ScheduledTopic.NAME);
        }
        try (BackupSite fresh = BackupSite.of(nodes())) {
            assertThat(fresh.tier(0, restore)).contains("What was pending then is delivered");

            assertThat(fresh.cluster().awaitRecords("mails", 2))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("before", "around the flush");
            assertThat(Ran.command("scheduled list --url " + fresh.cluster().httpUrl(), "")
                            .output())
                    .contains("kept");
        }
    }

    @Test
    void aLostLogIsFilledFromItsCopyUnlessAnOperatorGivesThatUp() throws Exception {
        Path logs = folder.resolve("logs");
        try (BackupSite site =
                BackupSite.of(nodes().set("log.dirs", logs.toString()).set("ottla.backup.interval.ms", "200"))) {
            for (String topic : List.of("orders", "damaged")) {
                site.create(topic, 1, Map.of());
                site.cluster().send(topic, "first", "first of " + topic);
                site.send(topic, 3_000);
            }
            site.tier(0, "flush");
            List<String> orders = site.read("orders");
            site.cluster().stopBroker(1);
            for (String topic : List.of("orders", "damaged")) {
                Utils.delete(logs.resolve(topic + "-0").toFile());
            }
            for (Path object : files(store(), "")) {
                if (has(object, "first of damaged")) {
                    Files.delete(object);
                }
            }
            site.cluster().startBroker(1);

            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
                site.admin().electLeaders(ElectionType.UNCLEAN, null).all().get();
                assertThat(site.tier(0, "status")).contains("until it has loaded its backup");
            });
            assertThat(site.read("orders")).isEqualTo(orders);
            assertThat(site.cluster().send("orders", "next", "record").offset()).isEqualTo(3_001);
            site.tier(0, "flush --topic orders");
            assertThat(site.tier(0, "undelete")).doesNotContain("orders");

            site.set("ottla.backup.exclude", "damaged");
            assertThat(site.cluster().send("damaged", "next", "record").offset())
                    .isZero();
        }
    }

    @Test
    void aSmallPartitionNeedsOnlyItsManifestUntilItHasGrown() throws Exception {
        try (BackupSite site = BackupSite.of(nodes().set("ottla.backup.key", KEY))) {
            site.create("orders", 1, Map.of());
            for (int round = 0; round < 20; round++) {
                site.cluster().send("orders", "key", "round " + round);
                site.tier(0, "flush --topic orders");
            }
            assertThat(files(store(), ".log")).isEmpty();
            site.send("orders", 100);
            site.tier(0, "flush --topic orders");
            site.cluster().send("orders", "key", "last");
            site.tier(0, "flush --topic orders");
            assertThat(files(store(), ".log")).hasSize(1);

            site.send("orders", 50);
            List<String> orders = site.read("orders");
            site.delete("orders");
            site.tier(0, "undelete --topic orders --execute");
            assertThat(site.read("orders")).hasSize(172).isEqualTo(orders);
        }
    }

    @Test
    void aFlushFailsWhileARestoredTopicHasNoCopyOfItsOwn() throws Exception {
        String restore;
        try (BackupSite old =
                BackupSite.of(nodes().set("ottla.backup.key", KEY).set("ottla.tier.state.interval.ms", "3600000"))) {
            restore = old.restore();
            old.create("orders", 1, Map.of());
            old.send("orders", 100);
            old.tier(0, "flush");
        }
        try (BackupSite fresh =
                BackupSite.of(nodes().set("ottla.backup.key", KEY).set("ottla.backup.enable", "false"))) {
            Path states = store().resolve(restore.substring(restore.lastIndexOf(' ') + 1))
                    .resolve("state");
            Path away = Files.move(states, folder.resolve("away"));
            assertThat(fresh.tier(1, restore)).contains("failed state: the backup has none");
            Files.move(away, states);
            assertThat(fresh.tier(0, restore)).contains("it had a backup, and this cluster has none");

            assertThat(fresh.tier(1, "flush")).contains("topic orders: its only copy is in the folder");
        }
    }

    @Test
    void aDeletedTopicComesBackUntilItIsErased() throws Exception {
        try (BackupSite site = BackupSite.of(nodes().brokers(2).set("ottla.backup.interval.ms", "200"))) {
            site.create("orders", 2, Map.of("retention.ms", "86400000"));
            site.cluster().send("orders", "customer", "to be forgotten");
            site.send("orders", 2_000);
            TieredTopic events = TieredTopic.create(site.cluster(), site.admin(), "events", List.of(1, 2))
                    .write(0, 3_000);
            TieredTopic.create(site.cluster(), site.admin(), "late", List.of(1), "remote.storage.enable=false")
                    .write(0, 10, number -> 1_000);
            site.commit("readers", "orders", 123);
            site.tier(0, "flush");
            List<String> orders = site.read("orders");
            List<String> arrivals = arrivals(site, "late");
            site.delete("late");
            site.delete("orders");
            site.delete("events");
            site.create("orders", 1, Map.of());
            await().atMost(PATIENCE)
                    .until(() -> files(store(), "").stream()
                                    .filter(file -> file.toString().contains("/retired/DELETED"))
                                    .count()
                            == 3);
            assertThat(site.tier(0, "undelete"))
                    .contains("topic orders: copy ", "deleted at 20", "2001 offsets, kept until 20", "topic events");
            assertThat(site.tier(1, "undelete --topic orders --execute")).contains("choose another with --as");
            assertThat(site.tier(1, "undelete --topic never --execute")).contains("keeps no such copy");
            assertThat(site.tier(0, "undelete --topic orders --as orders-old --execute"))
                    .contains("until you run 'ottla topic alter orders-old --config retention.ms=86400000'");
            assertThat(site.read("orders-old")).isEqualTo(orders);
            assertThat(site.offset("readers", "orders-old")).isEqualTo(123);
            assertThat(setting(site, "orders-old", "retention.ms")).isEqualTo("-1");
            site.tier(0, "undelete --topic late --execute");
            assertThat(site.read("late")).hasSize(11);
            assertThat(arrivals(site, "late")).isNotEmpty().isEqualTo(arrivals);
            site.tier(0, "undelete --topic events --execute");
            assertThat(events.write(3_000, 3_010).readFrom(0)).isEqualTo(numbers(0, 3_010));

            site.tier(0, "flush");
            site.delete("orders-old");
            assertThat(site.tier(0, "erase --topic orders")).contains("planned topic orders");
            site.tier(0, "erase --topic orders --execute");
            assertThat(site.tier(1, "undelete --topic orders --as again")).contains("keeps no such copy");
            assertThat(storeHas("to be forgotten")).isTrue();
            site.set("ottla.backup.retention.ms", "1000");
            await().atMost(PATIENCE).until(() -> !storeHas("to be forgotten"));
            site.tier(0, "check --records");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 3_010));
        }
    }

    @Test
    void anEncryptedTopicStaysEncryptedUnderAnotherName() throws Exception {
        try (BackupSite site =
                BackupSite.of(nodes().set("ottla.backup.key", KEY).set("ottla.backup.encrypt.topics", "cards"))) {
            site.create("cards", 1, Map.of());
            site.cluster().send("cards", "customer", PASSWORD);
            site.tier(0, "flush");
            site.delete("cards");
            site.tier(0, "undelete --topic cards --as old --execute");
            site.tier(0, "flush");

            assertThat(site.read("old")).anyMatch(one -> one.endsWith(PASSWORD));
            assertThat(storeHas(PASSWORD)).isFalse();
            assertThat(site.tier(0, "status")).contains("old encrypted");
        }
    }

    @Test
    void aStateFromBeforeAnUnfinishedFirstCopyPromisesNothing() throws Exception {
        String restore;
        try (BackupSite old = BackupSite.of(nodes())) {
            restore = old.restore();
            old.create("rows", 1, Map.of());
            old.send("rows", 10);
            old.create("scratch-results", 1, Map.of());
            old.commit("app", "rows", 10);
            try (Producer<String, String> open = old.producer(Map.of("transactional.id", "open"))) {
                // A copy ends before an open transaction.
                open.initTransactions();
                open.beginTransaction();
                open.send(new ProducerRecord<>("scratch-results", "open")).get();
                old.send("scratch-results", 10);
                old.tier(0, "flush");
                old.set("ottla.backup.exclude", "");
                await().atMost(PATIENCE)
                        .until(() -> files(store(), "").stream()
                                .anyMatch(
                                        manifest -> has(manifest, "scratch-results") && has(manifest, "retention.ms")));
                open.close(Duration.ZERO);
            }
        }
        try (BackupSite fresh = BackupSite.of(nodes())) {
            assertThat(fresh.tier(0, restore))
                    .contains("It lacks records from before then")
                    .doesNotContain("skip none");
        }
    }

    @Test
    void aBackupWhoseStateCannotBeSavedIsNotWhole() throws Exception {
        try (BackupSite site = BackupSite.of(nodes().brokers(2).set("ottla.tier.state.interval.ms", "200"))) {
            String cluster = site.admin().describeCluster().clusterId().get();
            site.create("orders", 1, Map.of());
            site.tier(0, "flush");
            Path states = store().resolve(cluster).resolve("state");
            await().ignoreExceptions().until(() -> {
                Files.move(states, Files.createTempDirectory(folder, "away").resolve("state"));
                return Files.exists(Files.createFile(states));
            });

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(new Operator(site.cluster()).tier(2, 0, "status"))
                            .contains("cannot save offsets", "The backup is not whole."));
            Files.delete(states);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "status")).contains("The backup is whole up to"));
        }
    }

    @Test
    void theLogWinsOverAStoreThatFails() throws Exception {
        String restore;
        try (BackupSite site = BackupSite.of(nodes().set("ottla.backup.interval.ms", "200"))) {
            restore = site.restore();
            site.create("orders", 1, Map.of("segment.bytes", "1048576"));
            site.create("gone", 1, Map.of());
            site.send("gone", 5);
            site.send("orders", 1_500);
            site.tier(0, "flush");
            site.delete("gone");
            await().atMost(PATIENCE)
                    .until(() -> files(store(), "").stream()
                            .anyMatch(file -> file.toString().contains("/retired/DELETED")));
            Path away = Files.move(store(), folder.resolve("away"));
            site.send("orders", 1_500);
            site.deleteBefore("orders", 1_000);
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(site.tier(0, "status --topic orders")).contains("partition 0: "));
            Files.move(away, store());
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(site.tier(0, "status")).doesNotContain("PROBLEM"));
            site.tier(0, "flush");

            TieredTopic.flipABit(files(store(), ".log").stream()
                    .max(Comparator.comparing(file -> file.toFile().lastModified()))
                    .orElseThrow());
            assertThat(site.tier(1, "check --records"))
                    .contains("failed partition orders-0", "tier repair --topic orders --records");
            assertThat(site.tier(0, "repair --topic orders --records --execute"))
                    .contains("made anew from the logs");
            site.tier(0, "flush");
            site.tier(0, "check --records");
            assertThat(site.tier(0, "undelete")).contains("topic orders: copy ", "replaced at");

            for (Path index : files(store(), "index")) {
                TieredTopic.flipABit(index);
            }
            assertThat(site.tier(1, "check")).contains("failed state: ", "wrong checksum", "'ottla tier flush'");
            site.tier(0, "flush");
            assertThat(site.tier(0, "check")).contains("ok state: saved at 20");
        }
        try (BackupSite fresh = BackupSite.of(nodes())) {
            assertThat(fresh.tier(0, restore))
                    .contains("a deleted topic or a former copy, gone; --topic brings it back");
            assertThat(fresh.admin().listTopics().names().get())
                    .contains("orders")
                    .doesNotContain("gone");
            assertThat(fresh.read("orders")).hasSize(2_001).contains("0 has 1000 to 3000");
            fresh.tier(0, restore + " --topic gone");
            assertThat(fresh.read("gone")).hasSize(6);
        }
    }

    @Test
    void aTopicThatWasEmptiedComesBackAtItsEnd() throws Exception {
        try (BackupSite site = BackupSite.of(nodes())) {
            site.create("orders", 1, Map.of());
            site.send("orders", 10);
            site.deleteBefore("orders", 10);
            site.tier(0, "flush");
            site.delete("orders");

            await().atMost(PATIENCE).untilAsserted(() -> site.tier(0, "undelete --topic orders --execute"));

            assertThat(site.read("orders")).containsExactly("0 has 10 to 10");
        }
    }
}
