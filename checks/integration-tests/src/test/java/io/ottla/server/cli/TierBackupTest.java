package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static io.ottla.server.cli.TierRestoreTest.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A return from a backup, and a copy of a cluster beside its original: no intact object is deleted, and no offset or id is given twice. */
@Tag("system")
@Tag("part:tier")
class TierBackupTest {
    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private OttlaCluster.Builder nodes() throws IOException {
        return TieredTopic.nodesWithStore(Files.createDirectories(store()))
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1");
    }

    private static Admin admin(OttlaCluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private static Path logsOf(Admin admin) throws Exception {
        return Path.of(admin.describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next());
    }

    static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from, "")) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The keys of the records that are set aside of a topic. */
    private static List<String> setAside(Path logs, String topic) throws IOException {
        List<String> keys = new ArrayList<>();
        for (Path file : files(logs, ".log")) {
            if (file.getParent().getFileName().toString().matches(topic + "-0\\..*-stray")) {
                MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                        .records()
                        .forEach(one -> keys.add(Utils.utf8(one.key())));
            }
        }
        return keys;
    }

    private static List<String> keys(int from, int to) {
        return numbers(from, to).stream().map(number -> "k" + number).toList();
    }

    @Test
    void aNodeFromABackupAssignsNoOffsetOfTheStoreAndKeepsWhatItDrops() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            List<TieredTopic> topics = new ArrayList<>();
            for (String name : List.of("idle", "few", "many")) {
                topics.add(TieredTopic.create(cluster, admin, name, List.of(1))
                        .write(0, 1_000)
                        .flushToStore()
                        .write(1_000, 1_010));
            }
            Path logs = logsOf(admin);
            Path marker = files(topics.get(0).folderIn(store()).getParent(), "").stream()
                    .filter(file -> file.getFileName().toString().startsWith("store-"))
                    .findFirst()
                    .orElseThrow();
            cluster.stopBroker(1);
            copy(logs.getParent(), folder.resolve("backup"));
            cluster.startBroker(1);
            for (TieredTopic topic : topics) {
                topic.write(1_010, 1_300).flushToStore();
            }
            cluster.stopBroker(1);
            Files.move(logs.getParent(), folder.resolve("lost"));
            copy(folder.resolve("backup"), logs.getParent());

            // Without its store the node cannot know. It leads in the same epochs as the lost one did.
            Files.move(marker, folder.resolve("marker"));
            cluster.startBroker(1);
            topics.get(1).write(10_000, 10_100);
            topics.get(2).write(10_000, 15_000);
            Files.move(folder.resolve("marker"), marker);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 0, "status --topic idle"))
                            .contains("ahead:", "writes are refused"));

            try (Producer<String, String> producer =
                    topics.get(0).producer(Map.of("retries", 0, "enable.idempotence", false))) {
                assertThatThrownBy(producer.send(new ProducerRecord<>("idle", "refused"))::get)
                        .hasMessageContaining("ottla tier restore --in-place");
            }
            topics.get(2).write(15_000, 15_010);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 0, "restore --in-place"))
                            .contains("few-0: this drops 100 records", "many-0: this drops 5010 records", "-stray")
                            .doesNotContain("idle-0: this drops"));
            assertThat(operator.tier(1, 0, "restore --in-place --execute"))
                    .contains("many-0: this drops 5010 records", "restored schema ids");

            for (TieredTopic topic : topics) {
                assertThat(topic.write(1_300, 1_310).readFrom(0)).isEqualTo(numbers(0, 1_310));
            }
            assertThat(setAside(logs, "idle")).isEmpty();
            assertThat(setAside(logs, "few")).containsAll(keys(10_000, 10_100));
            assertThat(setAside(logs, "many")).containsAll(keys(10_000, 15_010));
        }
    }

    @Test
    void olderFoldersThatStartAsTheyAreKeepTheOneUploadThatIsAhead() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            TieredTopic audit =
                    TieredTopic.create(cluster, admin, "audit", List.of(1)).write(0, 10);
            Operator operator = new Operator(cluster);
            operator.tier(1, 0, "flush");
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("backup"));
            copy(store(), folder.resolve("store-then"));
            cluster.startBroker(1);
            audit.write(10, 20);
            operator.tier(1, 0, "flush");
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("lost"));
            copy(folder.resolve("backup"), data);
            // A dropped manifest stays in the store for a while.
            copy(folder.resolve("store-then"), store());
            cluster.startBroker(1);

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(operator.tier(1, 0, "status")).contains("ahead:"));
            operator.tier(1, 0, "restore --in-place --execute");
            assertThat(audit.readFrom(0)).isEqualTo(numbers(0, 20));
        }
    }

    @Test
    void aBackupsShorterRetentionDeletesNothingOfAStoreThatIsAhead() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic audit = TieredTopic.create(cluster, admin, "audit", List.of(1))
                    .write(0, 1_000)
                    .flushToStore();
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("backup"));
            cluster.startBroker(1);
            audit.write(1_000, 1_100).flushToStore().write(1_100, 1_200).flushToStore();
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("lost"));
            copy(folder.resolve("backup"), data);
            cluster.startBroker(1);
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(operator.tier(1, 0, "status")).contains("ahead:"));

            // This stands for a backup's retention, which must not have been in force before the backup.
            audit.set("retention.ms=1");
            assertThat(operator.tier(1, 1, "restore --in-place --execute"))
                    .contains("ottla topic alter audit --config retention.ms=-1");
            operator.tier(1, 0, "restore --in-place --accept-loss");
            audit.set("retention.ms=-1");
            operator.tier(1, 0, "restore --in-place --execute");

            assertThat(audit.readFrom(0)).isEqualTo(numbers(0, 1_200));
        }
    }

    @Test
    void aTopicThatWasTieredAfterTheBackupKeepsItsLogAndGetsItsStoreBack() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic late = TieredTopic.create(cluster, admin, "late", List.of(1), "remote.storage.enable=false")
                    .write(0, 100);
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("backup"));
            cluster.startBroker(1);
            late.set("remote.storage.enable=true");
            late.flushToStore().write(100, 200).flushToStore();
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("lost"));
            copy(folder.resolve("backup"), data);
            cluster.startBroker(1);

            assertThat(operator.tier(1, 1, "restore --in-place --execute"))
                    .contains("ottla topic alter late --config remote.storage.enable=true")
                    .doesNotContain("delete it");
            late.set("remote.storage.enable=true");
            operator.tier(1, 0, "restore --in-place --execute");

            assertThat(late.readFrom(0)).isEqualTo(numbers(0, 200));
        }
    }

    @Test
    void aCopyOfTheClusterDeletesNothingOfTheOriginal() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic events = TieredTopic.create(cluster, admin, "events", List.of(1))
                    .write(0, 100)
                    .flushToStore();
            TieredTopic doomed = TieredTopic.create(cluster, admin, "doomed", List.of(1))
                    .write(0, 100)
                    .flushToStore();
            Path ofEvents = events.folderIn(store());
            Path ofDoomed = doomed.folderIn(store());
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("copy"));
            copy(ofEvents, folder.resolve("before"));

            cluster.startBroker(1);
            events.write(100, 200).flushToStore();
            doomed.write(100, 200).flushToStore();
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("original"));

            // The copy does the same rounds at the same time, so it finds none of the original's when it begins.
            Files.move(ofEvents, folder.resolve("of-original"));
            Files.move(folder.resolve("before"), ofEvents);
            Files.move(folder.resolve("copy"), data);
            cluster.startBroker(1);
            events.write(500, 600).flushToStore();
            copy(folder.resolve("of-original"), ofEvents);
            List<Path> pieces = files(store(), ".log");
            events.deleteBefore(150);
            admin.deleteTopics(List.of("doomed")).all().get();

            new ShownWarnings(cluster, 1).awaitRaised("tiered_storage", "events-0", "this cluster has not written");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 1, "check"))
                            .contains(ofDoomed.getFileName() + ": it belongs to no topic"));
            assertThat(files(store(), ".log")).isEqualTo(pieces);

            cluster.stopBroker(1);
            Files.move(data, folder.resolve("drill"));
            Files.move(folder.resolve("original"), data);
            cluster.startBroker(1);
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 200));
            assertThat(doomed.readFrom(0)).isEqualTo(numbers(0, 200));
        }
    }

    @Test
    void schemasFromAfterTheBackupComeBackUnlessTheirIdsAreTaken() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic.create(cluster, admin, "events", List.of(1));
            register(cluster, "first", "int");
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("backup"));
            cluster.startBroker(1);
            int taken = register(cluster, "second", "string");
            int free = register(cluster, "third", "long");
            operator.tier(1, 0, "flush");
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("lost"));
            copy(folder.resolve("backup"), data);
            cluster.startBroker(1);

            ShownWarnings warnings = new ShownWarnings(cluster, 1);
            warnings.awaitRaised("tiered_storage", "the saved schemas", "restore --in-place");
            assertThat(register(cluster, "careless", "bytes")).isEqualTo(taken);
            for (int saves = 0; saves < 4; saves++) {
                operator.tier(1, 0, "flush");
            }

            assertThat(operator.tier(1, 1, "restore --in-place")).contains("planned schema: version 1 of third");
            assertThat(operator.tier(1, 1, "restore --in-place --execute"))
                    .contains("version 1 of second (id " + taken + ") cannot come back", "--accept-loss");
            assertThat(register(cluster, "third", "long")).isEqualTo(free);
            assertThat(operator.tier(1, 0, "restore --in-place --accept-loss --execute"))
                    .contains("version 1 of second (id " + taken + ") is given up");
            assertThat(register(cluster, "second", "string")).isGreaterThan(free);
            warnings.awaitNone();
        }
    }

    @Test
    void afterARecoveryOneUploadIsAheadUnlessTheLogHasItsRecords() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            // A store that lacks the committed manifest is ahead in any case.
            String keepsManifests = "file.delete.delay.ms=3600000";
            TieredTopic behind = TieredTopic.create(cluster, admin, "behind", List.of(1), keepsManifests)
                    .write(0, 5);
            TieredTopic whole = TieredTopic.create(cluster, admin, "whole", List.of(1), keepsManifests)
                    .write(0, 5);
            operator.tier(1, 0, "flush");
            whole.write(5, 10);
            Path data = logsOf(admin).getParent();
            cluster.stopBroker(1);
            copy(data, folder.resolve("backup"));
            cluster.startBroker(1);
            behind.write(5, 10);
            operator.tier(1, 0, "flush");
            cluster.stopBroker(1);
            Files.move(data, folder.resolve("lost"));
            copy(folder.resolve("backup"), data);
            Ran recovered = Ran.command("cluster recover --execute --data " + data, "");
            assertThat(recovered.exitCode()).as(recovered.output()).isZero();
            cluster.startBroker(1);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 0, "status --topic behind"))
                            .contains("ahead:", "writes are refused"));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 0, "restore --in-place"))
                            .contains("behind-0: the store ends at offset 10", "whole: the store is not ahead"));
            assertThat(operator.tier(1, 0, "status --topic whole")).doesNotContain("ahead");
            assertThat(whole.write(10, 15).flushToStore().readFrom(0)).isEqualTo(numbers(0, 15));

            assertThat(operator.tier(1, 0, "restore --in-place --execute"))
                    .contains("restored partition behind-0")
                    .doesNotContain("their offsets stay");
            assertThat(behind.write(10, 15).readFrom(0)).isEqualTo(numbers(0, 15));
        }
    }
}
