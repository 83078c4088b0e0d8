package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.json;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.cli.Ran;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links from east to west and back, through the HTTP API and Kafka clients. */
@Tag("system")
@Tag("part:mirror")
class LinkTest {
    private static final Side EAST = new Side();
    private static final Side WEST = new Side();

    @AfterEach
    void deleteLinks() {
        EAST.deleteLinks();
        WEST.deleteLinks();
    }

    @AfterAll
    static void stopClusters() {
        WEST.close();
        EAST.close();
    }

    @Test
    void topicsPartitionsSettingsAndGroupsFollow() {
        WEST.mirror("follow", EAST);
        EAST.create("follow-new", "n");
        result(EAST.admin
                .createPartitions(Map.of("follow", NewPartitions.increaseTo(3)))
                .all());
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "follow");
        result(EAST.admin
                .incrementalAlterConfigs(Map.of(
                        topic,
                        List.of(
                                new AlterConfigOp(new ConfigEntry("segment.ms", "7200000"), AlterConfigOp.OpType.SET),
                                new AlterConfigOp(
                                        new ConfigEntry("unclean.leader.election.enable", "true"),
                                        AlterConfigOp.OpType.SET))))
                .all());
        EAST.commit("follow", 99);

        WEST.awaitRecords("follow-new", "0:n");
        WEST.awaitStatus("follow", "/num_partitions", "3");
        WEST.awaitCommitted("follow", 1);
        soon(() -> assertThat(result(WEST.admin.describeConfigs(List.of(topic)).all())
                        .get(topic)
                        .entries())
                .map(entry -> entry.name() + "=" + entry.value())
                .contains("segment.ms=7200000", "unclean.leader.election.enable=false"));
        soon(() -> assertThat(WEST.send("GET", "/metrics", "").body())
                .contains("ottla_mirror_lag_records{link=\"follow\""));
        assertThatThrownBy(() -> WEST.write("follow-new", "x"))
                .isInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("'follow'");
    }

    @Test
    void aPromoteWaitsForAnOpenTransactionAndSurvivesARestart() {
        WEST.mirror("promote", EAST);
        try (var open = EAST.begin("promote", "b")) {
            WEST.act("promote", "promote");
            WEST.awaitStatus("promote", "/reason", "transaction");
            WEST.cluster.killBroker(1);
            EAST.commit("promote", 2);
            open.commitTransaction();
        } finally {
            WEST.cluster.startAll();
        }
        WEST.awaitStatus("promote", "/state", "WRITABLE");
        WEST.write("promote", "c");
        WEST.awaitRecords("promote", "0:a", "1:b", "3:c");
        WEST.awaitCommitted("promote", 2);
        assertThatThrownBy(() -> EAST.write("promote", "x")).isInstanceOf(PolicyViolationException.class);

        EAST.link("promote", WEST);
        EAST.act("promote", "truncate-and-restore");
        EAST.awaitRecords("promote", "0:a", "1:b", "3:c");
    }

    @Test
    void aPromoteThatIsCancelledByItsTimeoutChangesNoTopic() {
        EAST.create("window-quiet", "a");
        WEST.mirror("window", EAST);
        try (var open = EAST.begin("window", "aborted")) {
            Ran ran = onWest("promote window --all --cancel-on-timeout --wait 4");

            assertThat(ran.output()).contains("not done for 2 of 2", "the promote is cancelled");
            assertThat(ran.exitCode()).isOne();
            soon(() -> EAST.write("window", "b"));
            soon(() -> EAST.write("window-quiet", "b"));
            open.abortTransaction();
        }
        WEST.awaitRecords("window", "0:a", "2:b");
        WEST.awaitRecords("window-quiet", "0:a", "1:b");
        WEST.awaitStatus("window", "/state", "MIRRORING");
        WEST.awaitRounds("window", EAST);

        Ran misspelt = onWest("promote window --topic window,window-quite --cancel-on-timeout");
        assertThat(misspelt.output()).contains("not done for 2 of 2", "together with window-quite");
        assertThat(onWest("promote window --all --cancel-on-timeout").output())
                .contains("window: writable", "window-quiet: writable")
                .doesNotContain("not done");
    }

    @Test
    void theLinkCancelsAPromoteWhoseCommandHasGone() {
        WEST.mirror("orphan", EAST);
        try (var open = EAST.begin("orphan", "aborted")) {
            assertThat(WEST.send(
                                    "POST",
                                    LINKS + "/orphan/mirrors:promote?cancel_after_ms=soon",
                                    Map.of("mirror_topic_name_pattern", ".*"))
                            .body())
                    .contains("cancel_after_ms must be");
            json(WEST.send(
                    "POST",
                    LINKS + "/orphan/mirrors:promote?cancel_after_ms=2000",
                    Map.of("mirror_topic_name_pattern", ".*")));

            WEST.awaitStatus("orphan", "/state", "MIRRORING");
            soon(() -> EAST.write("orphan", "b"));
            open.abortTransaction();
        }
        WEST.awaitRecords("orphan", "0:a", "2:b");
        WEST.awaitRounds("orphan", EAST);
    }

    /** The way back begins with such a link, and the link goes on trying. */
    @Test
    void creatingALinkFailsOnlyIfEveryTopicIsRefused() {
        EAST.create("both", "a");
        WEST.create("both", "b");
        String create = "create both --topics both.* --set schemas.sync.enable=false --source "
                + EAST.cluster.bootstrapServers();

        Ran refused = onWest(create);
        EAST.create("both-new", "a");
        Ran created = onWest(create);

        assertThat(refused.output()).contains("link both is not created", "already has the topic");
        assertThat(refused.exitCode()).isOne();
        assertThat(created.output()).contains("created link both", "both: not done");
        assertThat(created.exitCode()).isZero();
    }

    private static Ran onWest(String command) {
        return Ran.command("mirror link " + command + " --url " + WEST.cluster.httpUrl(), "");
    }

    @Test
    void resumeCancelsAPromote() {
        WEST.mirror("cancel", EAST);
        try (var open = EAST.begin("cancel", "aborted")) {
            WEST.act("cancel", "promote");
            WEST.awaitStatus("cancel", "/reason", "transaction");
            WEST.act("cancel", "resume");
            soon(() -> EAST.write("cancel", "b"));
            open.abortTransaction();
        }
        WEST.awaitRecords("cancel", "0:a", "2:b");
        WEST.awaitStatus("cancel", "/state", "MIRRORING");
    }

    @Test
    void twoOperatorsFailOverAtOnceAndAnOpenTransactionIsAbortedOnce() {
        WEST.mirror("twice", EAST);
        try (var open = EAST.begin("twice", "open")) {
            // The group's offset arrives only after the record.
            EAST.commit("twice", 2);
            WEST.awaitCommitted("twice", 2);
            var other = CompletableFuture.supplyAsync(() -> WEST.act("twice", "failover"));
            assertThat(WEST.act("twice", "failover"))
                    .contains("aborted", "twice-0")
                    .isEqualTo(other.join());
            open.commitTransaction();
        }
        WEST.write("twice", "b");
        WEST.awaitRecords("twice", "0:a", "3:b");
    }

    @Test
    void theWayBackCountsSavesAndTruncatesAfterASplit() {
        WEST.mirror("split", EAST);
        WEST.act("split", "failover");
        WEST.write("split", "w1", "w2", "w3");
        EAST.write("split", "e1", "e2");
        EAST.commit("split", 3);
        EAST.link("split", WEST);

        assertThat(EAST.act("split", "truncate-and-restore?validate_only=true&confirm=true"))
                .contains("would truncate 2 offsets");
        assertThat(EAST.attempt("split", "truncate-and-restore")
                        .path("error_message")
                        .asText())
                .contains("--confirm");
        EAST.awaitRecords("split", "0:a", "1:e1", "2:e2");
        assertThat(EAST.act("split", "truncate-and-restore?confirm=true")).contains("saved 2 records");

        EAST.awaitRecords("split", "0:a", "1:w1", "2:w2", "3:w3");
        EAST.awaitRecords("split.cut", "0:e1", "1:e2");
        EAST.awaitCommitted("split", 1);
        assertThat(result(WEST.admin.listConsumerGroupOffsets("split").partitionsToOffsetAndMetadata()))
                .as("a commit at the source after the failover")
                .isEmpty();
    }

    @Test
    void aGapStopsThePartitionUntilItIsAccepted() {
        WEST.mirror("gap", EAST);
        WEST.act("gap", "pause");
        EAST.write("gap", "b", "c", "d");
        soon(() -> assertThat(WEST.act("gap", "failover?validate_only=true")).isEqualTo("would lose 3 offsets"));
        result(EAST.admin
                .deleteRecords(Map.of(new TopicPartition("gap", 0), RecordsToDelete.beforeOffset(3)))
                .all());
        WEST.act("gap", "resume");
        WEST.awaitStatus("gap", "/state", "GAP");
        WEST.awaitStatus("gap", "/stalled/reason", "deleted offsets 1 to 2");
        WEST.awaitRecords("gap", "0:a");

        WEST.act("gap", "resume?accept_loss=true");
        WEST.awaitRecords("gap", "3:d");
        WEST.awaitStatus("gap", "/mirror_lags/0/lost_records", "2");
        WEST.awaitStatus("gap", "/stalled", "null");
    }

    @Test
    void aRecreatedSourceTopicStopsOnlyItsMirror() {
        WEST.mirror("again", EAST);
        result(EAST.admin.deleteTopics(List.of("again")).all());
        EAST.create("again", "x", "y");
        EAST.create("again-other", "o");
        WEST.awaitStatus("again", "/state", "SOURCE_CHANGED");
        WEST.awaitStatus("again", "/stalled/reason", "recreated");
        WEST.awaitRecords("again-other", "0:o");
        WEST.awaitRecords("again", "0:a");

        EAST.commit("again-other", 1);
        WEST.awaitCommitted("again-other", 1);
        WEST.awaitLink("again", "/warnings/stopped mirrors", "again-0 cannot catch up");
    }

    @Test
    void aPausedMirrorOfARecreatedTopicClaimsNoLagOfZeroAndAcceptsNoLoss() {
        WEST.mirror("anew", EAST);
        WEST.act("anew", "pause");
        result(EAST.admin.deleteTopics(List.of("anew")).all());
        EAST.create("anew", "x");

        soon(() -> assertThat(WEST.act("anew", "failover?validate_only=true"))
                .contains("what it would lose is unknown", "its source was recreated"));
        assertThat(WEST.attempt("anew", "resume?accept_loss=true").toString()).contains("was recreated");
        WEST.awaitRecords("anew", "0:a");
    }

    @Test
    void aMirrorFollowsASourceThatHasStoppedCompactingDuringAPause() {
        WEST.mirror("uncompacted", EAST);
        EAST.configure("uncompacted", "cleanup.policy", "compact");
        WEST.awaitRounds("uncompacted", EAST);
        WEST.act("uncompacted", "pause");
        EAST.configure("uncompacted", "cleanup.policy", "delete");
        EAST.write("uncompacted", "b");

        WEST.act("uncompacted", "resume");

        WEST.awaitRecords("uncompacted", "0:a", "1:b");
        assertThat(WEST.setting("uncompacted", "cleanup.policy")).isEqualTo("delete");
    }

    @Test
    void anExistingTopicIsRefusedByNameAndTheOthersGoOn() {
        EAST.create("taken", "east");
        EAST.create("taken-not", "a");
        WEST.create("taken", "west");
        assertThat(WEST.link("taken", EAST).at("/0/error_message").asText()).contains("already has the topic");
        WEST.awaitRecords("taken-not", "0:a");
        WEST.awaitRecords("taken", "0:west");
        soon(() -> assertThat(
                        WEST.get(LINKS + "/taken").at("/problems/topic taken").asText())
                .contains("already has"));

        assertThat(WEST.send(
                                "POST",
                                LINKS + "/taken/mirrors:promote?validate_only=true",
                                Map.of("mirror_topic_name_pattern", ".*"))
                        .body())
                .contains("another topic of that name");
    }

    @Test
    void badInputAndDryRunsCreateNothing() {
        WEST.mirror("bad", EAST);
        WEST.create("dry");
        String topics = "/v3/clusters/" + result(WEST.admin.describeCluster().clusterId()) + "/topics/";
        assertThat(WEST.send("GET", topics + "%2Flinks%2Fbad/configs", "").statusCode())
                .isEqualTo(422);
        assertThat(EAST.tryLink("dry", WEST, "", Map.of("sasl.login.class", "x"))
                        .body())
                .contains("cannot have");
        assertThat(WEST.tryLink("bad", EAST, "", Map.of()).statusCode()).isEqualTo(409);
        assertThat(EAST.tryLink("bad", EAST, "", Map.of()).body()).contains("the source is this cluster");
        assertThat(EAST.tryLink("bad", WEST, "", Map.of()).body()).contains("mirrors bad from this cluster");
        assertThat(EAST.tryLink("dry", WEST, "", Map.of("topcis", "x")).body()).contains("unknown link setting topcis");
        assertThat(EAST.tryLink("dry", WEST, "&validate_only=yes", Map.of()).statusCode())
                .isEqualTo(400);
        assertThat(EAST.tryLink("dry", WEST, "&validate_only=true", Map.of()).body())
                .contains("mirroring");
        assertThat(EAST.tryLink(
                                "dry",
                                WEST,
                                "",
                                Map.of(
                                        "security.protocol",
                                        "SASL_PLAINTEXT",
                                        "sasl.mechanism",
                                        "PLAIN",
                                        "sasl.jaas.config",
                                        "org.apache.kafka.common.security.plain.PlainLoginModule hunter2"))
                        .body())
                .contains("error_code")
                .doesNotContain("hunter2");
        assertThat(EAST.send("GET", LINKS + "/dry", "").statusCode()).isEqualTo(404);
        assertThat(EAST.get(LINKS).path("data").size()).isZero();
        assertThat(result(EAST.admin.listTopics().names())).doesNotContain("dry");
    }

    @Test
    void anotherClusterAtTheAddressIsReportedAndSecretsAreHidden() {
        WEST.mirror("moved", EAST);
        String configs = LINKS + "/moved/configs";
        json(WEST.send("PUT", configs + "/ssl.key.password", Map.of("value", "hunter2")));
        assertThat(WEST.get(configs).toString()).contains("ssl.key.password").doesNotContain("hunter2");

        json(WEST.send("PUT", configs + "/bootstrap.servers", Map.of("value", WEST.cluster.bootstrapServers())));
        soon(() -> assertThat(
                        WEST.get(LINKS + "/moved").path("link_error_message").asText())
                .contains("but the source is cluster"));
        WEST.awaitLink("moved", "/stalled/reason", "cluster");
        EAST.write("moved", "b");
        json(WEST.send("PUT", configs + "/bootstrap.servers", Map.of("value", EAST.cluster.bootstrapServers())));
        WEST.awaitRecords("moved", "0:a", "1:b");
    }

    @Test
    void aLinkThatCopiesIsDeletedOnlyByForce() {
        WEST.mirror("gone", EAST);
        assertThat(WEST.send("DELETE", LINKS + "/gone", "").body()).contains("still mirrors");
        WEST.deleteLinks();
        soon(() -> WEST.write("gone", "b"));
        WEST.awaitRecords("gone", "0:a", "1:b");
    }

    @Test
    void theWayBackSavesATransactionWhoseMarkersReachedHalfOfThePartitions() {
        EAST.create("half-other");
        WEST.mirror("half", EAST);
        try (var open = EAST.begin("half", "b")) {
            Side.write(open, "half-other", "c");
            soon(() -> assertThat(WEST.latest("half").offset()).isEqualTo(2));
            assertThat(WEST.act("half", "failover")).contains("aborted", "half-0");
            open.commitTransaction();
        }
        WEST.awaitRecords("half-other", "0:c");
        WEST.awaitRecords("half", "0:a");
        json(EAST.tryLink("half", WEST, "", Map.of("topics", "half")));
        assertThat(EAST.act("half", "truncate-and-restore?confirm=true")).contains("saved 1 records");
        EAST.awaitRecords("half.cut", "0:b");
    }

    @Test
    void aDeletedTopicComesBackNeitherByItselfNorInACircle() {
        WEST.mirror("circle", EAST);
        WEST.act("circle", "failover");
        EAST.create("circle-before", "a");
        WEST.awaitRecords("circle-before", "0:a");
        result(WEST.admin.deleteTopics(List.of("circle")).all());
        EAST.create("circle-after", "a");
        WEST.awaitRecords("circle-after", "0:a");
        assertThat(result(WEST.admin.listTopics().names())).doesNotContain("circle");

        json(EAST.tryLink("circle", WEST, "", Map.of("topics", "none")));
        result(EAST.admin.deleteTopics(List.of("circle-after")).all());
        soon(() -> assertThat(EAST.send("POST", LINKS + "/circle/mirrors", Map.of("source_topic_name", "circle-after"))
                        .body())
                .contains("mirrors it from this cluster"));
    }

    @Test
    void deletingTheMirrorCancelsItsPromote() {
        WEST.mirror("dropped", EAST);
        try (var open = EAST.begin("dropped", "aborted")) {
            WEST.act("dropped", "promote");
            WEST.awaitStatus("dropped", "/reason", "transaction");
            assertThat(WEST.attempt("dropped", "pause").toString()).contains("being promoted");
            result(WEST.admin.deleteTopics(List.of("dropped")).all());
            soon(() -> EAST.write("dropped", "b"));
            open.abortTransaction();
        }
    }

    @Test
    void theRegistryIsReadOnlyUntilTheFailoverAndForgetsTruncatedSchemas() {
        Map<String, String> known = Map.of("schema", "\"string\"");
        Map<String, String> added = Map.of("schema", "\"long\"");
        int id = json(EAST.send("POST", "/subjects/a/versions", known))
                .path("id")
                .asInt();
        json(WEST.tryLink("_schemas", EAST, "", Map.of("schemas.sync.enable", "true")));
        soon(() -> assertThat(json(WEST.send("POST", "/subjects/a/versions", known))
                        .path("id")
                        .asInt())
                .isEqualTo(id));
        assertThat(WEST.send("POST", "/subjects/b/versions", added).body()).contains("42205", "link");

        WEST.act("_schemas", "failover");
        assertThat(json(WEST.send("POST", "/subjects/b/versions", added))
                        .path("id")
                        .asInt())
                .isEqualTo(id + 1);

        json(EAST.send("POST", "/subjects/b/versions", Map.of("schema", "\"double\"")));
        assertThat(EAST.get("/schemas/ids/" + (id + 1)).toString()).contains("double");
        EAST.link("_schemas", WEST);
        assertThat(EAST.act("_schemas", "truncate-and-restore?confirm=true")).contains("saved");
        soon(() -> assertThat(EAST.get("/schemas/ids/" + (id + 1)).toString()).contains("long"));
    }
}
