package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import io.ottla.web.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores of a lost cluster, also from an unfinished copy of its store: no intact object is deleted, and no offset or id is given twice. */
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

    @Test
    void aJobRepeatsTheInputWhoseOutputIsLost() throws Exception {
        String restore;
        Instant afterFirstLoss;
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            restore = "restore --execute --from "
                    + admin.describeCluster().clusterId().get();
            Operator operator = new Operator(cluster);
            TieredTopic orders = TieredTopic.create(cluster, admin, "orders", List.of(1));
            TieredTopic invoices = TieredTopic.create(cluster, admin, "invoices", List.of(1));
            for (int end = 100; end <= 700; end += 100) {
                orders.write(end - 100, end);
                invoices.write(end - 100, end);
                admin.alterConsumerGroupOffsets("job", Map.of(orders.partition(), new OffsetAndMetadata(end)))
                        .all()
                        .get();
                if (end > 400) {
                    admin.alterConsumerGroupOffsets("young", Map.of(orders.partition(), new OffsetAndMetadata(end)))
                            .all()
                            .get();
                }
                operator.tier(1, 0, end <= 200 ? "flush" : "flush --topic orders");
            }
            orders.deleteBefore(3);
            orders.write(700, 710).flushToStore();
            assertThat(operator.tier(1, 1, restore)).contains("this cluster's own id", "--in-place");
            assertThat(operator.tier(1, 1, restore.replace("restore", "take-over")))
                    .contains("this cluster's own id", "--in-place");
            afterFirstLoss = Instant.ofEpochMilli(timestampOf(invoices, 300));
            // A new manifest copies nothing.
            List<Path> before = files(invoices.folderIn(store()).resolve("0/m"), "");
            invoices.deleteBefore(1);
            await().atMost(PATIENCE)
                    .until(() ->
                            !before.containsAll(files(invoices.folderIn(store()).resolve("0/m"), "")));
        }
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            String said = new Operator(cluster).tier(1, 0, restore);

            assertThat(new TieredTopic(cluster, admin, "invoices").readFrom(1)).isEqualTo(numbers(1, 200));
            assertThat(offsetsOf(admin, "job")).containsExactly(200L);
            assertThat(offsetsOf(admin, "young")).containsExactly(3L);
            assertThat(said)
                    .contains(
                            "They repeat work, and skip none",
                            "young: it starts at the first record where it had no offset yet: orders-0");
            assertThat(Instant.parse(said.replaceAll("(?s).*invoices: it is whole up to ([^;]+);.*", "$1")))
                    .isBefore(afterFirstLoss);
        }
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic.create(cluster, admin, "invoices", List.of(1));
            assertThat(operator.tier(1, 1, restore)).contains("another topic of that name");
            assertThat(offsetsOf(admin, "job")).containsExactly(200L);

            admin.deleteConsumerGroups(List.of("job")).all().get();
            operator.tier(1, 0, restore + " --topic orders");
            assertThat(offsetsOf(admin, "job")).containsExactly(200L);

            // New records at the lost ones' offsets make no later state whole.
            admin.deleteConsumerGroups(List.of("job")).all().get();
            admin.deleteTopics(List.of("invoices")).all().get();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> operator.tier(1, 0, restore + " --topic invoices --take-over"));
            new TieredTopic(cluster, admin, "invoices").write(200, 800).flushToStore();
            operator.tier(1, 0, restore);
            assertThat(offsetsOf(admin, "job")).containsExactly(200L);
        }
    }

    private static List<Long> offsetsOf(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .map(OffsetAndMetadata::offset)
                .toList();
    }

    private static long timestampOf(TieredTopic topic, long offset) {
        try (var consumer = topic.consumerAt(offset, Map.of())) {
            return consumer.poll(PATIENCE).iterator().next().timestamp();
        }
    }

    @Test
    void onlyTheOwnerOfAFolderDeletesFromIt() throws Exception {
        try (OttlaCluster old = nodes().start();
                Admin ofOld = admin(old)) {
            String oldId = ofOld.describeCluster().clusterId().get();
            List<Path> taken = new ArrayList<>();
            for (String name : List.of("ledger", "switched")) {
                taken.add(TieredTopic.create(old, ofOld, name, List.of(1), "file.delete.delay.ms=1")
                        .write(0, 2_000)
                        .flushToStore()
                        .folderIn(store()));
            }
            old.stopBroker(1);
            String strangerId;
            Path ofStranger;
            try (OttlaCluster stranger = nodes().start();
                    Admin admin = admin(stranger)) {
                strangerId = admin.describeCluster().clusterId().get();
                ofStranger = TieredTopic.create(stranger, admin, "ledger", List.of(1))
                        .write(0, 10)
                        .flushToStore()
                        .folderIn(store());
            }

            String secondId;
            try (OttlaCluster second = nodes().start();
                    Admin admin = admin(second)) {
                secondId = admin.describeCluster().clusterId().get();
                Operator operator = new Operator(second);
                operator.tier(1, 0, "restore --execute --from " + oldId);
                TieredTopic ledger = new TieredTopic(second, admin, "ledger");
                ledger.deleteBefore(100);
                ledger.write(2_000, 2_010).flushToStore();
                assertThat(operator.tier(1, 1, "take-over --execute --stopped --from " + strangerId))
                        .contains("ledger: it was not restored from that cluster");
                assertThat(files(ofStranger, "taken-over")).isEmpty();
                operator.tier(1, 0, "flush");
                operator.tier(1, 0, "take-over --execute --stopped --from " + oldId);

                old.startBroker(1);
                Operator ofTheOld = new Operator(old);
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(ofTheOld.tier(1, 0, "status"))
                                .contains("the cluster " + secondId + " has taken"));
                assertThat(ofTheOld.tier(1, 1, "repair --execute --accept-loss"))
                        .contains(secondId);
                new TieredTopic(old, ofOld, "switched")
                        .set(
                                "remote.storage.enable=false",
                                "remote.log.delete.on.disable=true",
                                "local.retention.bytes=-2");
                ofOld.deleteTopics(List.of("ledger")).all().get();
                // The purge of a topic that nobody has taken over shows that the others have had their turn.
                Path own = TieredTopic.create(old, ofOld, "own", List.of(1))
                        .write(0, 10)
                        .flushToStore()
                        .folderIn(store());
                ofOld.deleteTopics(List.of("own")).all().get();
                await().atMost(PATIENCE).until(() -> files(own, ".log").isEmpty());
                old.stopBroker(1);

                operator.tier(1, 0, "check --records");
                assertThat(new TieredTopic(second, admin, "switched").readFrom(0))
                        .isEqualTo(numbers(0, 2_000));
            }

            try (OttlaCluster third = nodes().start();
                    Admin admin = admin(third)) {
                assertThat(new Operator(third).tier(1, 0, "restore --execute --take-over --from " + secondId))
                        .contains("switched: it also needs the folders " + oldId);
                admin.deleteTopics(List.of("ledger", "switched")).all().get();
                await().atMost(PATIENCE)
                        .until(() -> taken.stream()
                                .allMatch(one -> files(one, ".log").isEmpty()));
            }
        }
    }

    @Test
    void aSecondTakeOverNamesTheOwnerAndAFormerOwnerDeletesNothing() throws Exception {
        String from;
        Path taken;
        try (OttlaCluster old = nodes().start();
                Admin admin = admin(old)) {
            from = " --execute --from " + admin.describeCluster().clusterId().get();
            taken = TieredTopic.create(old, admin, "ledger", List.of(1), "file.delete.delay.ms=3600000")
                    .write(0, 2_000)
                    .flushToStore()
                    .folderIn(store());
        }
        try (OttlaCluster first = nodes().start();
                Admin ofFirst = admin(first);
                OttlaCluster second = nodes().start();
                Admin ofSecond = admin(second)) {
            String owner =
                    "the cluster " + ofFirst.describeCluster().clusterId().get() + " has taken";
            new Operator(first).tier(1, 0, "restore --take-over" + from);
            Operator operator = new Operator(second);
            assertThat(operator.tier(1, 1, "restore --take-over" + from)).contains(owner);
            assertThat(operator.tier(1, 0, "restore" + from)).contains(owner);
            assertThat(operator.tier(1, 1, "take-over --stopped" + from)).contains(owner);

            Files.delete(taken.resolve("taken-over"));
            operator.tier(1, 0, "take-over --stopped" + from);
            assertThat(new Operator(first).tier(1, 1, "take-over --stopped" + from))
                    .contains(ofSecond.describeCluster().clusterId().get());
            TieredTopic ledger = new TieredTopic(first, ofFirst, "ledger")
                    .write(2_000, 2_010)
                    .flushToStore();
            Path own = store().resolve(ofFirst.describeCluster().clusterId().get())
                    .resolve(ledger.description().topicId().toString());
            ledger.set("file.delete.delay.ms=1");
            ledger.deleteBefore(2_010);
            await().atMost(PATIENCE).until(() -> files(own, ".log").isEmpty());
            ofFirst.deleteTopics(List.of("ledger")).all().get();
            await().atMost(PATIENCE).until(() -> files(own, "").equals(List.of(own.resolve("deleted"))));

            assertThat(taken.resolve("deleted")).doesNotExist();
            operator.tier(1, 0, "check --records");
            assertThat(new TieredTopic(second, ofSecond, "ledger").readFrom(0)).isEqualTo(numbers(0, 2_000));

            // An owner soon deletes the manifests that it has replaced.
            Files.move(taken.resolve("0/m"), folder.resolve("replaced"));
            assertThat(new Operator(first).tier(1, 1, "restore" + from))
                    .contains("--from " + ofSecond.describeCluster().clusterId().get());
        }
    }

    static int register(OttlaCluster cluster, String subject, String type) throws Exception {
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

    @ParameterizedTest
    @CsvSource({"__consumer_offsets, 1, 3", "__share_group_state, 3, 1"})
    void aQueueComesBackWithItsSettingsFromAStateThatHadAllGroups(String away, String ofOffsets, String ofStates)
            throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        String restore;
        try (OttlaCluster cluster = nodes().brokers(3)
                        .set("offsets.topic.replication.factor", ofOffsets)
                        .set("share.coordinator.state.topic.replication.factor", ofStates)
                        .set("share.coordinator.state.topic.num.partitions", "1")
                        .start();
                Admin admin = admin(cluster)) {
            restore = "restore --execute --from "
                    + admin.describeCluster().clusterId().get();
            TieredTopic jobs =
                    TieredTopic.create(cluster, admin, "jobs", List.of(1, 2, 3)).write(0, 10);
            ConfigEntry committed = new ConfigEntry("share.isolation.level", "read_committed");
            List<AlterConfigOp> set = List.of(new AlterConfigOp(committed, AlterConfigOp.OpType.SET));
            admin.incrementalAlterConfigs(
                            Map.of(group, set, new ConfigResource(ConfigResource.Type.GROUP, "unborn"), set))
                    .all()
                    .get();
            admin.alterShareGroupOffsets(group.name(), Map.of(jobs.partition(), 7L))
                    .all()
                    .get();
            Operator operator = new Operator(cluster);
            operator.tier(1, 0, "flush");
            int coordinator = new TieredTopic(cluster, admin, away)
                    .description()
                    .partitions()
                    .get(0)
                    .leader()
                    .id();

            cluster.stopBroker(coordinator);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(coordinator % 3 + 1, 1, "flush"))
                            .contains(away + "-0 has no leader"));
            ListShareGroupOffsetsOptions patient = new ListShareGroupOffsetsOptions().timeoutMs(12_000);
            assertThat(admin.listShareGroupOffsets(Map.of(group.name(), new ListShareGroupOffsetsSpec()), patient)
                            .all())
                    .failsWithin(PATIENCE);
        }
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            assertThat(new Operator(cluster).tier(1, 0, restore))
                    .contains(
                            "workers: its settings {share.isolation.level=read_committed}",
                            "workers: 1 offset",
                            "unborn: its settings");
            assertThat(admin.describeConfigs(List.of(group))
                            .all()
                            .get()
                            .get(group)
                            .get("share.isolation.level")
                            .value())
                    .isEqualTo("read_committed");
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
}
