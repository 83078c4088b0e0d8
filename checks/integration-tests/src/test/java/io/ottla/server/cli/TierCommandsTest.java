package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.metrics.ShownWarnings;
import io.ottla.integration.tier.TieredTopic;
import io.ottla.server.cli.output.Console;
import io.ottla.server.options.SecureDefaults;
import io.ottla.testkit.OttlaCluster;
import io.ottla.web.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code tier} commands, the saved state and the metrics, with a directory as the store. */
@Tag("system")
@Tag("part:tier")
class TierCommandsTest {
    @TempDir
    Path folder;

    private Uuid lostEvents;

    private OttlaCluster.Builder nodes() throws IOException {
        return TieredTopic.nodesWithStore(Files.createDirectories(folder.resolve("store")))
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("ottla.tier.state.interval.ms", "100");
    }

    private OttlaCluster.Builder withAcls() throws IOException {
        return nodes().set("authorizer.class.name", SecureDefaults.AUTHORIZER)
                .set("super.users", "User:admin;User:ANONYMOUS");
    }

    private static Admin admin(OttlaCluster cluster) {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private String as(String user) throws IOException {
        return " --http-config " + Files.writeString(folder.resolve(user), "basic.auth.user.info=" + user + ":secret");
    }

    @Test
    void aNewClusterGetsTheTopicsAndTheStateOfALostOne() throws Exception {
        String lost = loseACluster();
        Path users = Files.writeString(folder.resolve("users"), "admin: secret\nbob: secret\n");
        try (OttlaCluster cluster = withAcls()
                        .brokers(2)
                        .set("log.retention.bytes", "1")
                        .set("ottla.http.basic.users.file", users.toString())
                        .start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            String root = as("admin");
            String restore = "restore --from " + lost + root;
            assertThat(operator.tier(2, 0, "restore" + root))
                    .contains("cluster " + lost + ": 2 topics, state saved at 2", "(this cluster)");
            assertThat(operator.tier(2, 1, "restore --from ../x" + root)).contains("the store has no such cluster");
            assertThat(operator.tier(
                            2,
                            1,
                            "restore --from "
                                    + admin.describeCluster().clusterId().get() + root))
                    .contains("this cluster's own id", "the store has no", "--in-place");
            assertThat(operator.tier(2, 1, restore + " --topic none")).contains("the store has no topic none");
            assertThat(operator.tier(2, 1, "restore --execute --from " + lost + as("bob")))
                    .contains("allows ALTER on cluster");
            assertThat(operator.tier(2, 1, "status" + as("bob"))).contains("allows DESCRIBE on cluster");
            assertThat(operator.tier(2, 0, restore))
                    .contains(
                            "planned topic events: 1 partition, 3000 offsets",
                            "topic events: it is whole up to 2",
                            "connect c: its connectors and their source offsets are lost",
                            "planned ACLs: 1 ACL",
                            "Nothing was changed");
            assertThat(admin.listTopics().names().get()).doesNotContain("events", "_schemas");

            operator.run(0, "topic create taken");
            assertThat(operator.tier(2, 1, restore + " --execute --take-over"))
                    .contains(
                            "restored topic events",
                            "failed topic taken: this cluster has another topic of that name",
                            "group late: its offset in events-0 falls from 3010 to the log's end, 3000",
                            "skipped group early: its offsets in topics that are not restored: plain",
                            "skipped topic plain: it was not tiered",
                            "restored schemas: 1 record",
                            "restored quotas: 1 quota",
                            "restored ACLs: 1 ACL");
            TieredTopic events = new TieredTopic(cluster, admin, "events");
            assertThat(operator.run(0, "topic describe events")).containsPattern("retention.bytes[ =]-1");
            assertThat(events.write(3_000, 3_100).readFrom(0)).isEqualTo(numbers(0, 3_100));
            assertThat(admin.listConsumerGroupOffsets("early")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(Map.of(events.partition(), new OffsetAndMetadata(7, "note")));
            assertThat(admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo("queue")
                            .get()
                            .get(events.partition())
                            .startOffset())
                    .isEqualTo(9);
            assertThat(operator.run(0, "quota list")).contains("producer_byte_rate");
            assertThat(operator.tier(1, 0, "status --topic events" + as("bob")))
                    .contains("events 0 ")
                    .doesNotContain("BROKER");

            Path takenOver = folder.resolve("store").resolve(lost).resolve(lostEvents + "/0/m");
            await().atMost(PATIENCE)
                    .until(() -> TieredTopic.files(takenOver, "").isEmpty());
            admin.deleteConsumerGroups(List.of("late")).all().get();
            admin.deleteTopics(List.of("taken")).all().get();
            admin.alterConsumerGroupOffsets("early", Map.of(events.partition(), new OffsetAndMetadata(50)))
                    .all()
                    .get();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(2, 0, restore + " --execute"))
                            .contains(
                                    "skipped topic events: it is restored already",
                                    "restored topic taken",
                                    "schemas: they are restored already",
                                    "group early: it keeps 1 offset",
                                    "group early: it has 50 in events-0 instead of 7",
                                    "restored group late: 1 offset",
                                    "skipped group earlier: its offsets in topics that are not restored: taken",
                                    "ACLs: this cluster has 1 of them already"));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(2, 0, restore + " --topic taken"))
                            .contains("skipped topic taken: it is restored already"));
            for (int node : List.of(1, 2)) {
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(operator.tier(node, 0, "status" + root))
                                .contains("1 found\n", "2 found\n", "events 0 ", "taken 0 ")
                                .doesNotContain("BLOCKED"));
            }
            assertThat(operator.tier(1, 0, "check --records" + root)).contains("ok topic events", "ok topic taken");
            cluster.stopBroker(2);
            assertThat(operator.tier(1, 0, "status" + root)).contains("2 not found it is down");
        }
    }

    private String loseACluster() throws Exception {
        try (OttlaCluster cluster = withAcls().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            String id = admin.describeCluster().clusterId().get();
            TieredTopic events = TieredTopic.create(cluster, admin, "events", List.of(1))
                    .write(0, 3_000)
                    .flushToStore();
            lostEvents = events.description().topicId();
            TieredTopic taken = TieredTopic.create(cluster, admin, "taken", List.of(1))
                    .write(0, 5)
                    .flushToStore();
            admin.alterConsumerGroupOffsets("earlier", Map.of(taken.partition(), new OffsetAndMetadata(4)))
                    .all()
                    .get();
            for (String name : List.of("plain", "c-configs", "c-offsets", "c-status")) {
                operator.run(0, "topic create " + name);
            }
            admin.alterConsumerGroupOffsets(
                            "early",
                            Map.of(
                                    events.partition(),
                                    new OffsetAndMetadata(7, "note"),
                                    new TopicPartition("plain", 0),
                                    new OffsetAndMetadata(0)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("late", Map.of(events.partition(), new OffsetAndMetadata(3_010)))
                    .all()
                    .get();
            admin.alterShareGroupOffsets("queue", Map.of(events.partition(), 9L))
                    .all()
                    .get();
            // Groups get the offsets of a state whose records are all in the store.
            operator.tier(1, 0, "flush");
            events.write(3_000, 3_020);
            Path schema = Files.writeString(folder.resolve("text.avsc"), "\"string\"");
            assertThat(new OttlaCli(Console.ofProcess(), "schema")
                            .execute("schema", "register", "text", schema.toString(), "--url", cluster.httpUrl()))
                    .isZero();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Collections.singletonMap("user", null)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9)))))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "events", PatternType.LITERAL),
                            new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                    .all()
                    .get();

            assertThat(operator.run(0, "topic describe events --url " + cluster.httpUrl()))
                    .contains("3,020 records", " 0 3020 3000\n", "events 0 1 0 3000 3000 3.0 MiB ");
            assertThat(Json.first(operator.tier(1, 0, "status --json"))
                            .at("/partitions/0/tieredEnd")
                            .asLong())
                    .isEqualTo(3_000);
            assertThat(operator.tier(1, 1, "status --topic plain")).contains("is not tiered");
            assertThat(operator.tier(1, 1, "check --topic none")).contains("does not exist");
            assertThat(events.readFrom(0)).hasSize(3_020);
            assertThat(metrics(cluster))
                    .containsPattern("remotelogsizebytes\\{topic=\"events\"} 31\\d{5}\\.")
                    .containsPattern("remotecopybytes_total 3\\d{6}\\.")
                    .containsPattern("remotefetchbytes_total [3-9]\\d{6}\\.")
                    .contains("remotecopyerrors_total 0.0", "ottla_tier_blocked_partitions{reason=\"store\"} 0.0");
            checkFindsFaults(operator, events.folderIn(folder.resolve("store")));
            awaitSaves(folder.resolve("store").resolve(id).resolve("state"));
            replaceAfterTheLastSave(taken, folder.resolve("store").resolve(id).resolve("state"));
            return id;
        }
    }

    /** Deletes the topic and creates it again. The saved state stays one that has an offset in the earlier topic. */
    private void replaceAfterTheLastSave(TieredTopic topic, Path states) throws Exception {
        Path saved = Files.move(states, folder.resolve("saved"));
        Path earlier = topic.folderIn(folder.resolve("store"));
        topic.admin().deleteTopics(List.of(topic.name())).all().get();
        await().atMost(PATIENCE).until(() -> Files.exists(earlier.resolve("deleted")));
        TieredTopic.create(topic.cluster(), topic.admin(), topic.name(), List.of(1))
                .write(0, 5)
                .flushToStore();
        topic.cluster().stopBroker(1);
        Files.move(Files.createDirectories(states), folder.resolve("later"));
        Files.move(saved, states);
    }

    private static String metrics(OttlaCluster cluster) throws Exception {
        try (InputStream in = URI.create(cluster.httpUrl() + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void statusShowsFailingReads(Operator operator, TieredTopic topic) throws Exception {
        Path piece = TieredTopic.files(topic.folderIn(folder.resolve("store")), ".log")
                .get(0);
        Path hidden = Files.move(piece, folder.resolve("hidden"));
        try (var reader = topic.consumerAt(0, IsolationLevel.READ_UNCOMMITTED)) {
            await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
                assertThat(reader.poll(Duration.ofMillis(50))).isEmpty();
                assertThat(operator.tier(1, 0, "status"))
                        .contains(
                                "it cannot read 1 partition",
                                piece.getFileName().toString());
            });
            Files.move(hidden, piece);
            topic.readTo(reader, 1);
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(operator.tier(1, 0, "status")).doesNotContain("cannot read"));
    }

    private void checkFindsFaults(Operator operator, Path topic) throws IOException {
        Path piece = TieredTopic.files(topic, ".log").get(1);
        byte[] whole = Files.readAllBytes(piece);
        byte[] damaged = whole.clone();
        damaged[whole.length - 2] ^= 1;
        Files.write(piece, damaged);
        assertThat(operator.tier(1, 0, "check")).contains("ok topic events: 1 partition");
        assertThat(operator.tier(1, 1, "check --records"))
                .contains("failed partition events-0", piece.getFileName().toString(), "ok topic taken");
        Files.delete(piece);
        Path stray =
                Files.createDirectories(topic.resolveSibling(Uuid.randomUuid().toString()));
        assertThat(operator.tier(1, 1, "check"))
                .contains("lack the object", stray.getFileName() + ": it belongs to no topic");
        assertThat(operator.tier(1, 0, "restore --in-place")).contains("ok topic events: the store is not ahead");
        Files.delete(stray);
        Files.write(piece, whole);
    }

    /** Returns when a state is whole whose saving began after this call. */
    private static void awaitSaves(Path states) {
        Set<Path> seen = new HashSet<>(TieredTopic.files(states, "index"));
        int before = seen.size();
        await().atMost(PATIENCE).until(() -> {
            seen.addAll(TieredTopic.files(states, "index"));
            return seen.size() >= before + 2;
        });
    }

    @Test
    void aJournalThatWasPutBackAdoptsWhatTheStoreHas() throws Exception {
        try (OttlaCluster cluster = nodes().start();
                Admin admin = admin(cluster)) {
            Operator operator = new Operator(cluster);
            TieredTopic topic = TieredTopic.create(cluster, admin, "events", List.of(1))
                    .write(0, 1_000)
                    .flushToStore();
            statusShowsFailingReads(operator, topic);
            Path journal = journalOf(admin);
            cluster.stopBroker(1);
            copy(journal, folder.resolve("backup"));
            cluster.startBroker(1);
            topic.write(1_000, 5_000).flushToStore();
            TieredTopic younger = TieredTopic.create(cluster, admin, "younger", List.of(1))
                    .write(0, 10)
                    .flushToStore();
            cluster.stopBroker(1);
            Files.move(journal, folder.resolve("lost"));
            copy(folder.resolve("backup"), journal);
            cluster.startBroker(1);

            ShownWarnings warnings = new ShownWarnings(cluster, 1);
            warnings.awaitRaised("tiered_storage", "events-0", "ottla tier restore --in-place");
            assertThat(operator.tier(1, 0, "status")).contains("ahead: the store has manifest");
            assertThat(operator.tier(1, 1, "check")).contains("failed partition events-0", "failed folder");
            assertThat(operator.tier(1, 0, "restore --in-place"))
                    .contains(
                            "planned partition events-0: the store ends at offset 5000, and the metadata knew 1000",
                            "planned topic younger");
            long before = newProducerId(admin, "before");
            assertThat(operator.tier(1, 0, "restore --in-place --execute"))
                    .contains("restored partition events-0", "restored topic younger");
            assertThat(newProducerId(admin, "after"))
                    .as("the forgotten time may have used the ids between")
                    .isGreaterThan(before + 1_000_000);

            assertThat(topic.write(5_000, 5_100).flushToStore().readFrom(0)).isEqualTo(numbers(0, 5_100));
            assertThat(younger.write(10, 20).readFrom(0)).isEqualTo(numbers(0, 20));
            operator.tier(1, 0, "check --records");
            warnings.awaitNone();

            Path states = topic.folderIn(folder.resolve("store")).resolveSibling("state");
            await().atMost(PATIENCE).ignoreExceptions().until(() -> {
                Files.move(
                        Files.createDirectories(states),
                        folder.resolve(UUID.randomUUID().toString()));
                return Files.exists(Files.createFile(states));
            });
            warnings.awaitRaised("tiered_storage", "the saved state", "cannot save offsets");
            Files.delete(states);
            warnings.awaitNone();
        }
    }

    private static long newProducerId(Admin admin, String transactionalId) throws Exception {
        return admin.fenceProducers(List.of(transactionalId))
                .producerId(transactionalId)
                .get();
    }

    private static Path journalOf(Admin admin) throws Exception {
        String logs = admin.describeLogDirs(List.of(1))
                .allDescriptions()
                .get()
                .get(1)
                .keySet()
                .iterator()
                .next();
        return Path.of(logs).resolveSibling("quorum");
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : TieredTopic.files(from, "")) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }

    @Test
    void aBrokerWithoutTheStoreSaysSoAndPassesJobsOn() throws Exception {
        try (OttlaCluster cluster = nodes().brokers(2)
                .set(2, "remote.log.storage.system.enable", "false")
                .set(2, "ottla.tier.url", "")
                .start()) {
            Operator operator = new Operator(cluster);
            assertThat(operator.tier(1, 0, "status"))
                    .contains("1 found", "2 not found it has no store", "No topic is tiered");
            assertThat(operator.tier(2, 0, "restore")).contains("0 topics, no saved state (this cluster)");
            assertThat(operator.tier(2, 2, "restore --execute")).contains("--from CLUSTER_ID");
            cluster.stopBroker(1);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(operator.tier(2, 1, "check"))
                            .containsAnyOf(
                                    "No broker of this cluster has found a store",
                                    "Node 1 does the job and does not answer"));
        }
    }
}
