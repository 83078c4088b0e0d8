package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code tier repair}, {@code tier take-over} and {@code tier flush}. */
@Tag("system")
@Tag("part:tier")
class TierRepairTest {
    @TempDir
    Path folder;

    private Path store() {
        return folder.resolve("store");
    }

    private OttlaCluster.Builder nodes() throws IOException {
        return TieredTopic.nodesWithStore(Files.createDirectories(store())).set("offsets.topic.num.partitions", "1");
    }

    private static Admin admin(OttlaCluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    /** Four entries of 100 records, each from a round of its own. */
    private static TieredTopic events(OttlaCluster cluster, Admin admin) throws Exception {
        TieredTopic events = TieredTopic.create(cluster, admin, "events", List.of(1));
        for (int from = 0; from < 400; from += 100) {
            events.write(from, from + 100);
            new Operator(cluster).tier(1, 0, "flush");
        }
        return events.flushToStore();
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    @Test
    void aPartitionGetsItsManifestBackAndGivesRangesUpOnlyWhenTold() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic events = events(cluster, admin);
            Path partition = events.folderIn(store()).resolve("0");
            assertThat(operator.tier(1, 0, "repair --execute")).contains("ok topic events");

            cluster.stopBroker(1);
            delete(files(partition.resolve("m"), ""));
            cluster.startBroker(1);
            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(operator.tier(1, 0, "status")).contains("damaged:", "ottla tier repair"));
            assertThat(operator.tier(1, 0, "repair")).contains("planned partition events-0", "from 0 to 399");
            assertThat(files(partition.resolve("m"), "")).isEmpty();
            operator.tier(1, 0, "repair --execute");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 400));

            events.write(400, 500);
            operator.tier(1, 0, "flush");
            events.flushToStore();
            List<Path> pieces = files(partition, ".log");
            cluster.stopBroker(1);
            delete(List.of(pieces.get(0), pieces.get(2), pieces.get(4)));
            delete(files(partition.resolve("m"), ""));
            cluster.startBroker(1);
            assertThat(operator.tier(1, 1, "repair --execute"))
                    .contains("add --accept-loss to give up the offsets 0 to 99, 200 to 299, 400 to 499");
            operator.tier(1, 0, "repair --accept-loss --execute");

            events.write(500, 600);
            operator.tier(1, 0, "flush");
            assertThat(events.readFrom(100))
                    .isEqualTo(Stream.of(numbers(100, 200), numbers(300, 400), numbers(500, 600))
                            .flatMap(List::stream)
                            .toList());
            assertThat(operator.tier(1, 0, "check --records")).contains("ok topic events");
        }
    }

    @Test
    void aDamagedManifestIsMadeAnewAndADamagedPieceIsGivenUpOnlyWhenTold() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic events = events(cluster, admin);
            Path partition = events.folderIn(store()).resolve("0");
            cluster.stopBroker(1);
            for (Path manifest : files(partition.resolve("m"), "")) {
                TieredTopic.flipABit(manifest);
            }
            cluster.startBroker(1);

            assertThat(operator.tier(1, 0, "repair --execute")).contains("partition events-0", "from 0 to 399");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 400));

            TieredTopic.flipABit(files(partition, ".log").get(0));
            assertThat(operator.tier(1, 1, "repair --records --execute"))
                    .contains("add --accept-loss to give up the offsets 0 to 99");
            operator.tier(1, 0, "repair --records --accept-loss --execute");
            assertThat(events.readFrom(100)).isEqualTo(numbers(100, 400));
        }
    }

    @Test
    void aSweepNoticesRecordsThatAnExpiryRuleHasTaken() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            TieredTopic events = events(cluster, admin);
            cluster.stopBroker(1);
            delete(files(store(), ".log").subList(1, 2));
            cluster.startBroker(1);

            ShownWarnings warnings = new ShownWarnings(cluster, 1);
            warnings.awaitRaised("tiered_storage", "events-0", "offsets 100 to 199 lack the object");
            events.write(400, 500).flushToStore().deleteBefore(200);
            warnings.awaitNone();
        }
    }

    @Test
    void aLostClustersTopicIsRepairedRestoredAndThenTakenOver() throws Exception {
        Path topic;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            TieredTopic events = events(cluster, admin);
            topic = events.folderIn(store());
            cluster.createTopic("billing-v2-totals-changelog", 1);
            for (String group : List.of("billing", "billing-v2")) {
                admin.alterConsumerGroupOffsets(group, Map.of(events.partition(), new OffsetAndMetadata(7)))
                        .all()
                        .get();
            }
            events.write(400, 500);
            Operator operator = new Operator(cluster);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(1, 0, "status --json"))
                            .containsPattern("\"unstored_?[mM]s\" : [1-9]"));
            operator.tier(1, 0, "flush");
        }
        delete(files(topic.resolve("0/m"), ""));
        List<Path> objects = files(topic, "");
        String from = " --from " + topic.getParent().getFileName();
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            assertThat(operator.tier(1, 1, "restore" + from)).contains("ottla tier repair");
            String named = " --folder " + store().relativize(topic) + " --topic";
            assertThat(operator.tier(1, 1, "repair" + from)).contains(named);
            assertThat(operator.tier(1, 0, "repair" + from + named + " events"))
                    .contains("from 0 to 399", "400 to 499 are of a round that its leader may not have finished");
            operator.tier(1, 0, "repair --last-round --execute" + from + named + " events");

            assertThat(operator.tier(1, 0, "restore --execute" + from))
                    .contains("restored group billing: 1 offset", "skipped application billing-v2: it gets no offsets");
            assertThat(operator.tier(1, 0, "restore --execute --all-offsets" + from))
                    .contains("restored group billing-v2");
            TieredTopic events = new TieredTopic(cluster, admin, "events");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 500));
            events.deleteBefore(200);
            events.write(500, 600);
            operator.tier(1, 0, "flush");

            assertThat(operator.tier(1, 1, "take-over --execute" + from)).contains("so it may still run", "--stopped");
            from += " --stopped";
            assertThat(operator.tier(1, 0, "take-over" + from)).contains("planned topic events: it owns the folder");
            assertThat(files(topic, "")).containsAll(objects);
            operator.tier(1, 0, "take-over --execute" + from);
            await().atMost(PATIENCE).until(() -> files(topic, ".log").size() == 3);
            assertThat(operator.tier(1, 0, "take-over --execute" + from)).contains("it owns its objects already");
            assertThat(events.readFrom(200)).isEqualTo(numbers(200, 600));
        }
    }

    @Test
    void neitherFlushNorRepairNorRestoreHidesWhatTheStoreHasLost() throws Exception {
        Path topic;
        Path earlier = folder.resolve("earlier");
        Path other;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic events = TieredTopic.create(
                    cluster, admin, "events", List.of(1), "local.retention.bytes=-2", "file.delete.delay.ms=3600000");
            other = TieredTopic.create(cluster, admin, "other", List.of(1))
                    .write(0, 10)
                    .folderIn(store());
            topic = events.folderIn(store());
            for (int from = 0; from < 200; from += 100) {
                events.write(from, from + 100);
                operator.tier(1, 0, "flush");
            }
            delete(files(topic, ".log").subList(0, 1));
            assertThat(operator.tier(1, 1, "flush"))
                    .contains("offsets 0 to 99 lack the object")
                    .doesNotContain("topic events: the store has all");

            operator.tier(1, 0, "repair --accept-loss --execute");
            List<Path> before = files(topic, "");
            events.write(200, 300);
            operator.tier(1, 0, "flush");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 300));
            cluster.stopBroker(1);
            delete(files(topic, "").stream()
                    .filter(file -> !before.contains(file))
                    .toList());
        }
        Files.move(other, earlier);
        String restore = "restore --execute --from " + topic.getParent().getFileName();
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            assertThat(operator.tier(1, 1, restore))
                    .contains(
                            "failed topic other: it was tiered",
                            "failed partition events-0: the store lacks the offsets 200 to 299");
            assertThat(admin.listTopics().names().get()).doesNotContain("events");

            operator.tier(1, 0, restore + " --accept-loss");
            assertThat(new TieredTopic(cluster, admin, "events").readFrom(100)).isEqualTo(numbers(100, 200));
        }
    }

    @Test
    void aRepairAfterASecondLossFindsTheFirstClustersRecords() throws Exception {
        Path first;
        Path second;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            first = events(cluster, admin).folderIn(store());
        }
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            operator.tier(
                    1,
                    0,
                    "restore --execute --take-over --from " + first.getParent().getFileName());
            second = new TieredTopic(cluster, admin, "events").write(400, 500).folderIn(store());
            operator.tier(1, 0, "flush");
        }
        delete(files(second.resolve("0/m"), ""));
        String from = " --execute --from " + second.getParent().getFileName();
        String repair = "repair --last-round --topic events --folder " + store().relativize(second) + from;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            Path oldest = files(first, ".log").get(0);
            Path hidden = Files.move(oldest, folder.resolve("hidden"));
            assertThat(operator.tier(1, 1, repair)).contains("--accept-loss to give up the offsets 0 to 99");
            Files.move(hidden, oldest);

            operator.tier(1, 0, repair);
            operator.tier(1, 0, "restore" + from);
            assertThat(new TieredTopic(cluster, admin, "events").readFrom(0)).isEqualTo(numbers(0, 500));
        }
    }

    @Test
    void aClusterThatStillRunsIsNotTakenOver() throws Exception {
        try (OttlaCluster old = nodes().start();
                Admin oldAdmin = admin(old);
                OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            TieredTopic original = events(old, oldAdmin);
            String from = " --execute --from "
                    + oldAdmin.describeCluster().clusterId().get();
            Operator operator = new Operator(cluster);
            operator.tier(1, 0, "restore" + from);
            TieredTopic restored = new TieredTopic(cluster, admin, "events");
            for (int first = 1_000; first < 1_300; first += 100) {
                restored.write(first, first + 100);
                operator.tier(1, 0, "flush");
            }
            original.write(400, 410);
            new Operator(old).tier(1, 0, "flush");

            assertThat(operator.tier(1, 1, "take-over --stopped" + from))
                    .contains("from offset 400 on that were not restored");
            assertThat(files(store(), "taken-over")).isEmpty();
        }
    }
}
