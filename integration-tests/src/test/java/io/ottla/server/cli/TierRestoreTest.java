package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unfinished copies of a store, backups, and a copy of a cluster beside its original: no intact object is deleted, and no offset or id is given twice. */
@Tag("system")
@Tag("part:tier")
class TierRestoreTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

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

    private static Path last(List<Path> files) {
        return files.get(files.size() - 1);
    }

    @Test
    void anUnfinishedCopyOfTheStoreLosesNothing() throws Exception {
        String restore;
        Path topic;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            restore = "restore --execute --take-over --from "
                    + admin.describeCluster().clusterId().get();
            TieredTopic events =
                    TieredTopic.create(cluster, admin, "events", List.of(1), "file.delete.delay.ms=3600000");
            topic = events.folderIn(store());
            admin.createPartitions(Map.of("events", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            events.write(0, 1_000).flushToStore().write(1_000, 3_000).flushToStore();
            await().atMost(PATIENCE)
                    .until(() -> !files(topic.resolve("1/m"), "").isEmpty());
        }
        Path manifests = topic.resolve("0/m");
        Path hidden = folder.resolve("hidden");
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            Files.move(manifests, hidden);
            assertThat(operator.tier(1, 1, restore))
                    .contains("failed partition events-0: the store has records of it, and no usable manifest");
            Path others = Files.move(topic.resolve("1"), folder.resolve("others"));
            assertThat(operator.tier(1, 1, restore)).contains("failed folder", "no usable manifest");
            Files.move(others, topic.resolve("1"));

            Path oldest = files(hidden, "").get(0);
            Files.copy(oldest, Files.createDirectory(manifests).resolve(oldest.getFileName()));
            assertThat(operator.tier(1, 1, restore)).contains("failed partition events-0", "is missing");
            Files.delete(manifests.resolve(oldest.getFileName()));
            Files.delete(manifests);
            Files.move(hidden, manifests);

            Path piece = last(files(topic, ".log"));
            Files.move(piece, hidden);
            assertThat(operator.tier(1, 1, restore)).contains("failed partition events-0", "is not whole");
            Files.move(hidden, piece);
            assertThat(admin.listTopics().names().get()).doesNotContain("events");

            Files.move(topic.resolve("0"), hidden);
            assertThat(operator.tier(1, 1, restore))
                    .contains("failed partition events-0: the store has nothing of it", "--accept-loss");
            assertThat(admin.listTopics().names().get()).doesNotContain("events");

            // The copy brings a partition only after the restore, which has made it empty.
            operator.tier(1, 0, restore + " --accept-loss");
            Files.move(hidden, topic.resolve("0"));
            assertThat(operator.tier(1, 1, restore)).contains("has got manifests since, whose records it lacks");
            List<Path> late = files(topic.resolve("0"), "");
            TieredTopic events = new TieredTopic(cluster, admin, "events");
            events.set("file.delete.delay.ms=1");
            events.write(0, 10).flushToStore();
            Path own = events.folderIn(store());
            Path garbage = Files.createFile(own.resolve("0/d/" + "0".repeat(19) + "1-0-" + "0".repeat(16) + ".0.log"));
            cluster.stopBroker(1);
            cluster.startBroker(1);
            await("a sweep").atMost(PATIENCE).until(() -> Files.notExists(garbage));

            admin.deleteTopics(List.of("events")).all().get();
            await().atMost(PATIENCE)
                    .until(() -> files(own, "").equals(List.of(own.resolve("deleted")))
                            && files(topic.resolve("1"), "").isEmpty());

            assertThat(files(topic.resolve("0"), "")).isEqualTo(late);
            assertThat(operator.tier(1, 0, restore + " --accept-loss")).contains("restored topic events");
            assertThat(events.readFrom(0)).isEqualTo(numbers(0, 3_000));
        }
    }

    private static int register(OttlaCluster cluster, String subject, String type) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(cluster.httpUrl() + "/subjects/" + subject + "/versions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"" + type + "\\\"\"}"))
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.first(response.body()).path("id").asInt();
    }

    @Test
    void aRestoreGivesNoSchemaIdAgain() throws Exception {
        String restore;
        Path states;
        int saved;
        int unsaved;
        int ofNewContext;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            restore = "restore --execute --from "
                    + admin.describeCluster().clusterId().get();
            TieredTopic events = TieredTopic.create(cluster, admin, "events", List.of(1))
                    .write(0, 10)
                    .flushToStore();
            states = events.folderIn(store()).resolveSibling("state");
            register(cluster, "first", "int");
            await().atMost(PATIENCE).until(() -> !files(states, "index").isEmpty());
            saved = register(cluster, "second", "string");
            await("a save long before its interval is over")
                    .atMost(PATIENCE)
                    .until(() -> files(states, "/0").stream()
                            .anyMatch(part -> has(part, "second") && Files.exists(part.resolveSibling("index"))));
            Files.move(states, folder.resolve("saved"));
            unsaved = register(cluster, "third", "long");
            ofNewContext = register(cluster, ":.late:first", "long");
        }
        Files.move(Files.createDirectories(states), folder.resolve("later"));
        try (OttlaCluster cluster = nodes().start()) {
            Operator operator = new Operator(cluster);
            assertThat(operator.tier(1, 0, restore + " --topic events")).contains("no saved state");
            assertThat(register(cluster, "other", "bytes")).isGreaterThan(unsaved);
            HttpRequest lostSchema = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + "/schemas/ids/" + saved))
                    .build();
            assertThat(HTTP.send(lostSchema, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("40403");
        }
        Files.move(folder.resolve("saved"), states);
        try (OttlaCluster cluster = nodes().start()) {
            Operator operator = new Operator(cluster);
            operator.tier(1, 0, restore + " --topic events");
            assertThat(operator.tier(1, 0, restore)).contains("restored schemas: 2 records");

            assertThat(register(cluster, "second", "string")).isEqualTo(saved);
            assertThat(register(cluster, ":.late:other", "bytes")).isGreaterThan(ofNewContext);
            int next = register(cluster, "other", "bytes");
            assertThat(next).isGreaterThan(unsaved);
            assertThat(operator.tier(1, 0, restore)).contains("schemas: they are restored already");
            assertThat(register(cluster, "another", "double")).isEqualTo(next + 1);
        }
    }

    @Test
    @Tag("long")
    void aRestoreWhoseNodeIsKilledGoesOnWhenItIsRunAgain() throws Exception {
        List<String> names =
                numbers(10, 40).stream().map(number -> "t" + number).toList();
        String restore;
        int schema;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            restore = "restore --execute --take-over --from "
                    + admin.describeCluster().clusterId().get();
            for (String name : names) {
                TieredTopic topic =
                        TieredTopic.create(cluster, admin, name, List.of(1)).write(0, 10);
                admin.alterConsumerGroupOffsets(name, Map.of(topic.partition(), new OffsetAndMetadata(7)))
                        .all()
                        .get();
            }
            schema = register(cluster, "first", "int");
            new Operator(cluster).tier(1, 0, "flush");
        }
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            for (Callable<Boolean> point : List.<Callable<Boolean>>of(
                    () -> !admin.listTopics().names().get().isEmpty(),
                    () -> admin.listTopics().names().get().size() > 15,
                    () -> admin.listTopics().names().get().contains("_schemas"),
                    () -> !admin.listGroups().all().get().isEmpty(),
                    () -> admin.listGroups().all().get().size() >= names.size())) {
                CompletableFuture<Throwable> run =
                        CompletableFuture.supplyAsync(() -> catchThrowable(() -> operator.tier(1, 0, restore)));
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(2)).until(point);
                cluster.killBroker(1);
                cluster.startBroker(1);
                var unused = run.get();
            }
            operator.tier(1, 0, restore);

            for (String name : names) {
                TieredTopic topic = new TieredTopic(cluster, admin, name);
                assertThat(topic.readFrom(0)).isEqualTo(numbers(0, 10));
                assertThat(admin.listConsumerGroupOffsets(name)
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .get(topic.partition())
                                .offset())
                        .isEqualTo(7);
            }
            assertThat(register(cluster, "first", "int")).isEqualTo(schema);
            operator.tier(1, 0, "check --records");
        }
    }

    private static boolean has(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException replaced) {
            return false;
        }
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

    private static void copy(Path from, Path to) throws IOException {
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
}
