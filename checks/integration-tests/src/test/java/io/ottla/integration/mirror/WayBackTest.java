package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.RunningFlow.awaitValues;
import static io.ottla.integration.mirror.RunningFlow.setting;
import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.json;
import static io.ottla.integration.mirror.Side.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.group.GroupPositions;
import io.ottla.integration.SmallClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way back after a failover loses nothing, and names what it leaves out. */
@Tag("system")
@Tag("part:mirror")
class WayBackTest {
    private static final Map<String, String> FROM_THE_END = Map.of("mirror.start.offset.spec", "latest");
    private static final String IDENTITY =
            "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy";
    private static final Side EAST =
            new Side(SmallClusters.builder().set("log.retention.ms", "-1").start(), Map.of(), Optional.empty());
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
    void aReversedTopicKeepsTheRecordsThatItsStandbyNeverHad() {
        EAST.create("late", "old");
        json(WEST.tryLink("late", EAST, "", FROM_THE_END));
        EAST.write("late", "a");
        WEST.awaitRecords("late", "1:a");
        WEST.act("late", "failover");
        EAST.link("late", WEST);

        assertThat(EAST.act("late", "truncate-and-restore")).contains("keeps older records");
        followsTwoWrites("late", "0:old", "1:a", "2:b", "3:c");
        EAST.awaitLink("late", "/warnings/history of late", "keeps older records");
    }

    @Test
    void soDoesOneThatHasBecomeCompactedAndItsRestingGroupKeepsItsPlace() {
        EAST.create("table", "old");
        EAST.commit("table", 0);
        json(WEST.tryLink("table", EAST, "", FROM_THE_END));
        EAST.write("table", "a");
        WEST.awaitRecords("table", "1:a");
        soon(() -> assertThat(WEST.committed("table")).containsValue(1L));
        WEST.act("table", "failover");
        EAST.configure("table", "cleanup.policy", "compact");
        EAST.link("table", WEST);

        assertThat(EAST.act("table", "truncate-and-restore")).contains("keeps older records");

        followsTwoWrites("table", "0:old", "1:a", "2:b", "3:c");
        EAST.awaitRounds("table", WEST);
        assertThat(EAST.committed("table")).containsValue(0L);
    }

    @Test
    void reversingAllLeavesTheTopicsOfOtherLinksAlone() {
        EAST.create("seeded", "a");
        WEST.link("seeded", EAST);
        WEST.awaitRecords("seeded", "0:a");
        WEST.act("seeded", "failover");
        EAST.write("seeded", "b");
        EAST.link("unrelated", WEST);

        json(EAST.send(
                "POST",
                Side.LINKS + "/unrelated/mirrors:truncate-and-restore?confirm=true",
                Map.of("mirror_topic_name_pattern", ".*")));

        EAST.write("seeded", "c");
        EAST.awaitRecords("seeded", "0:a", "1:b", "2:c");
    }

    @Test
    void aGroupThatStaysAheadOfTheSourceIsNamed() {
        EAST.create("further", "a", "b");
        EAST.commit("further", 1);
        WEST.link("further", EAST);
        WEST.awaitCommitted("further", 1);
        WEST.awaitRounds("further", EAST);

        WEST.commit("further", 2);

        WEST.awaitLink("further", "/warnings/groups ahead in further", "further are higher here");

        try (var moved = WEST.clients.consumer("test", Map.of("group.id", "further"))) {
            moved.subscribe(List.of("further"));
            soon(() -> {
                moved.poll(Duration.ofMillis(50));
                assertThat(WEST.get(LINKS + "/further").path("warnings")).isEmpty();
            });
        }
    }

    @Test
    void theOldSourceOfASwapKeepsThemToo() {
        EAST.create("swapped", "old");
        json(EAST.tryLink("swapped", WEST, "", Map.of("topics.exclude", ".*")));
        json(WEST.tryLink("swapped", EAST, "", FROM_THE_END));
        EAST.write("swapped", "a");
        WEST.awaitRecords("swapped", "1:a");

        WEST.act("swapped", "reverse-and-start-mirror");
        EAST.awaitStatus("swapped", "/state", "MIRRORING");

        followsTwoWrites("swapped", "0:old", "1:a", "2:b", "3:c");
    }

    @Test
    void aReversedTopicKeepsARetentionThatIsLongerThanItsStandbys() {
        EAST.create("short", "a");
        json(WEST.tryLink("short", EAST, "", Map.of("ottla.mirror.keep", "retention.ms")));
        WEST.awaitRecords("short", "0:a");
        WEST.act("short", "failover");
        EAST.link("short", WEST);
        assertThat(EAST.act("short", "truncate-and-restore")).contains("keeps its retention");

        result(WEST.admin
                .deleteRecords(Map.of(new TopicPartition("short", 0), RecordsToDelete.beforeOffset(1)))
                .all());

        followsTwoWrites("short", "0:a", "1:b", "2:c");
        EAST.awaitRounds("short", WEST);
        assertThat(setting(EAST, "short", "retention.ms")).isEqualTo("-1");
    }

    @Test
    void aReversedTopicTakesItsSourcesRetentionOnceThatIsLonger() {
        EAST.create("raised", "a");
        EAST.configure("raised", "retention.ms", "7200000");
        WEST.link("raised", EAST);
        WEST.awaitRecords("raised", "0:a");
        WEST.act("raised", "failover");
        WEST.configure("raised", "retention.ms", "3600000");
        EAST.link("raised", WEST);
        assertThat(EAST.act("raised", "truncate-and-restore")).contains("keeps its retention");

        WEST.configure("raised", "retention.ms", "-1");

        soon(() -> assertThat(setting(EAST, "raised", "retention.ms")).isEqualTo("-1"));
    }

    @Test
    void aCompactedTopicThatIsCopiedAgainSavesItsHistory() {
        EAST.create("windows", "old", "shared");
        json(WEST.tryLink("windows", EAST, "", Map.of("ottla.mirror.keep", "retention.ms")));
        WEST.awaitRecords("windows", "0:old", "1:shared");
        WEST.awaitLink("windows", "/warnings/retention", "windows is shorter here");
        WEST.act("windows", "failover");
        result(WEST.admin
                .deleteRecords(Map.of(new TopicPartition("windows", 0), RecordsToDelete.beforeOffset(1)))
                .all());
        EAST.write("windows", "stranded");
        EAST.configure("windows", "cleanup.policy", "compact,delete");
        EAST.link("windows", WEST);

        assertThat(EAST.act("windows", "truncate-and-restore?confirm=true")).contains("saved 2 records");

        EAST.awaitRecords("windows.cut", "0:old", "1:stranded");
    }

    @Test
    void theSyncsOfADeletedCopyMoveNoGroup() {
        EAST.create("twice", "a", "b", "c", "d");
        try (RunningFlow flow = new RunningFlow(
                        "twice",
                        EAST,
                        WEST,
                        "sync.group.offsets.enabled=true",
                        "sync.group.offsets.interval.seconds=1");
                var producer = EAST.clients.producer("test", Map.of())) {
            soon(() -> assertThat(syncsOf("twice")).hasSize(1));
            ConsumerRecord<byte[], byte[]> stale = syncsOf("twice").get(0);
            result(EAST.admin
                    .deleteRecords(Map.of(new TopicPartition("twice", 0), RecordsToDelete.beforeOffset(2)))
                    .all());
            result(WEST.admin.deleteTopics(List.of("twice.twice")).all());
            awaitValues(WEST, "twice.twice", "c", "d");
            soon(() -> assertThat(syncsOf("twice")).hasSize(2));

            // So the topic looks until the new copy's first sync has arrived.
            result(producer.send(new ProducerRecord<>(stale.topic(), 0, stale.key(), stale.value(), stale.headers())));
            EAST.commit("twice", 2);

            soon(() ->
                    assertThat(WEST.committed("twice")).as("%s", flow.status()).containsValue(0L));
        }
    }

    @Test
    void aGroupThatIsResetAtAFlowsSourceGoesBackAtItsTarget() {
        EAST.create("replay", "a", "b", "c", "d");
        EAST.commit("replay", 3);
        try (RunningFlow flow = new RunningFlow(
                "replay", EAST, WEST, "sync.group.offsets.enabled=true", "sync.group.offsets.interval.seconds=1")) {
            soon(() -> assertThat(WEST.committed("replay")).containsValue(3L));

            EAST.commit("replay", 1);

            soon(() ->
                    assertThat(WEST.committed("replay")).as("%s", flow.status()).containsValue(1L));
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> syncsOf(String topic) {
        return RunningFlow.records(EAST, "mm2-offset-syncs.there.internal", "read_committed").stream()
                .filter(sync -> new String(sync.key(), UTF_8).contains(topic))
                .toList();
    }

    /** The second fetch would apply the source's log start at the latest. */
    private static void followsTwoWrites(String topic, String... expected) {
        for (String value : List.of("b", "c")) {
            WEST.write(topic, value);
            soon(() -> assertThat(EAST.latest(topic).offset())
                    .isEqualTo(WEST.latest(topic).offset()));
        }
        EAST.awaitRecords(topic, expected);
    }

    @Test
    void aGroupThatWasAheadAtTheOldSourceReadsAgain() {
        EAST.create("work", "a", "b");
        EAST.commit("work", 1);
        WEST.link("work", EAST);
        WEST.awaitCommitted("work", 1);
        WEST.awaitRecords("work", "0:a", "1:b");
        WEST.act("work", "failover");
        EAST.commit("work", 2);
        EAST.commit("only-here", "work", new OffsetAndMetadata(2));
        EAST.link("work", WEST);

        assertThat(EAST.act("work", "truncate-and-restore")).endsWith("results were cut: only-here");
        assertThat(EAST.committed("work")).containsValue(1L);
    }

    @Test
    void aDrillEndsWithADeletionAndAResume() {
        EAST.create("drill", "a");
        WEST.link("drill", EAST);
        WEST.awaitRecords("drill", "0:a");
        WEST.act("drill", "failover");
        result(WEST.admin.deleteTopics(List.of("drill")).all());
        WEST.awaitLink("drill", "/warnings/not mirrored", "drill left the link");

        onAll(WEST, "drill", "resume");

        WEST.awaitRecords("drill", "0:a");
    }

    @Test
    void aTopicThatTheSourceHasMadeAnewIsNamed() {
        EAST.create("anew", "a");
        WEST.link("anew", EAST);
        WEST.awaitRecords("anew", "0:a");
        WEST.act("anew", "failover");
        result(EAST.admin.deleteTopics(List.of("anew")).all());
        soon(() -> EAST.create("anew"));

        WEST.awaitLink("anew", "/problems/topic anew", "recreated");
        assertThat(onAll(WEST, "anew", "truncate-and-restore").toString()).contains("no writable copy of this one");
    }

    @Test
    void aFlowTakesAQueueAndTheRetentionOfTheBrokersAlong() {
        EAST.create("jobs", "a", "b", "c");
        result(EAST.admin
                .alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 2L))
                .all());

        try (RunningFlow flow = new RunningFlow(
                "jobs", EAST, WEST, "sync.group.offsets.enabled=true", "sync.group.offsets.interval.seconds=1")) {
            awaitValues(WEST, "jobs.jobs", "a", "b", "c");
            long third = RunningFlow.records(WEST, "jobs.jobs", "read_committed")
                    .get(2)
                    .offset();

            soon(() -> assertThat(
                            GroupPositions.read(WEST.admin, "workers", true).numbers())
                    .containsValue(third));
            soon(() -> assertThat(setting(WEST, "jobs.jobs", "retention.ms")).isEqualTo("-1"));
            flow.awaitCaughtUp();
        }
    }

    private static JsonNode onAll(Side side, String link, String action) {
        return json(side.send(
                "POST", LINKS + "/" + link + "/mirrors:" + action, Map.of("mirror_topic_name_pattern", ".*")));
    }

    @Test
    void recordsThatTheSourceTakesAfterAPromoteAreAProblemUntilTheirLossIsAccepted() {
        promoteAndUnfreeze("forgot");
        EAST.write("forgot", "b", "c");

        assertThat(WEST.attempt("forgot", "promote").path("error_message").asText())
                .contains("taken 2 offsets");
        assertThat(onAll(WEST, "forgot", "promote").at("/data/0/error_message").asText())
                .contains("taken 2 offsets");
        assertThat(WEST.send("DELETE", LINKS + "/forgot", "").body())
                .contains("forgot: the source has taken 2 offsets");
        WEST.awaitStatus("forgot", "/reason", "taken 2 offsets");
        assertThat(WEST.metrics()).containsPattern("ottla_mirror_left_behind_records.*forgot.* 2");

        assertThat(WEST.act("forgot", "promote?accept_loss=true")).contains("accepted", "2 offsets");
        onAll(WEST, "forgot", "promote");
        soon(() -> assertThat(WEST.get(LINKS + "/forgot").path("problems")).isEmpty());
        assertThat(WEST.metrics()).doesNotContain("ottla_mirror_left_behind_records{");
        EAST.write("forgot", "d");
        WEST.awaitLink("forgot", "/problems/left behind forgot", "taken 1 offsets");
        json(WEST.send("DELETE", LINKS + "/forgot?accept_loss=true", ""));
    }

    @Test
    void abortedRecordsAreNoLossButARecordThatRepeatsAnotherIs() {
        promoteAndUnfreeze("echo");
        try (var producer = EAST.begin("echo", "aborted")) {
            assertThat(WEST.attempt("echo", "promote").path("error_message").asText())
                    .contains("open transaction");
            producer.abortTransaction();
        }
        soon(() -> assertThat(WEST.act("echo", "promote")).isEqualTo("writable"));
        WEST.awaitRounds("echo", EAST);
        assertThat(WEST.get(LINKS + "/echo").path("problems")).isEmpty();

        var record = new ProducerRecord<>("echo", 0, System.currentTimeMillis(), new byte[1], new byte[2]);
        for (Side side : List.of(WEST, EAST)) {
            try (var producer = side.clients.producer("test", Map.of())) {
                result(producer.send(record));
            }
        }

        WEST.awaitLink("echo", "/problems/left behind echo", "taken 1 offsets");
    }

    @Test
    void aTopicThatTheSourceGetsAfterTheLastPromoteIsLeftBehind() {
        WEST.mirror("daily", EAST, Map.of("topics", "daily.*"));
        onAll(WEST, "daily", "promote");
        WEST.awaitStatus("daily", "/state", "WRITABLE");
        EAST.create("daily-empty");
        EAST.create("daily-2", "a", "b");

        WEST.awaitLink("daily", "/problems/left behind daily-2", "taken 2 offsets");
        assertThat(WEST.send("DELETE", LINKS + "/daily", "").body())
                .contains("daily-2: the source has taken 2 offsets")
                .doesNotContain("daily-empty");
        assertThat(onAll(WEST, "daily", "promote").toString()).contains("the topic is new");

        onAll(WEST, "daily", "resume");
        WEST.awaitRecords("daily-2", "0:a", "1:b");
    }

    @Test
    void aLinkThatWouldMirrorNothingIsNotCreated() {
        EAST.create("taken", "a");
        WEST.create("taken", "other");
        EAST.create("wide", "a");

        assertThat(WEST.tryLink("taken", EAST, "", Map.of()).body())
                .contains("mirror nothing", "already has the topic");
        assertThat(WEST.tryLink("wide", EAST, "", Map.of("replication.factor", "9"))
                        .body())
                .contains("mirror nothing");
        assertThat(WEST.get(LINKS).path("data")).isEmpty();
    }

    @Test
    void aSourceThatCannotBeComparedIsAWarningAndBlocksNothing() {
        WEST.mirror("away", EAST);
        onAll(WEST, "away", "promote");
        WEST.awaitStatus("away", "/state", "WRITABLE");
        json(WEST.send(
                "PUT", LINKS + "/away/configs/bootstrap.servers", Map.of("value", WEST.cluster.bootstrapServers())));

        WEST.awaitLink("away", "/warnings/promoted topics", "is unknown");
        soon(() -> assertThat(WEST.get(LINKS + "/away").path("problems")).isEmpty());
        assertThat(WEST.act("away", "promote")).startsWith("writable; whether the source");
        json(WEST.send("DELETE", LINKS + "/away", ""));
    }

    @Test
    void theLastPromoteNamesATopicThatHasGoneBack() {
        promoteAndUnfreeze("back");
        result(EAST.admin.deleteTopics(List.of("back")).all());
        soon(() -> EAST.create("back"));
        String dryRun = "promote?validate_only=true";

        assertThat(onAll(WEST, "back", dryRun).at("/data/0/error_message").asText())
                .contains("recreated");
        result(WEST.admin.deleteTopics(List.of("back")).all());
        soon(() -> assertThat(
                        onAll(WEST, "back", dryRun).at("/data/0/error_message").asText())
                .contains("deleted here", "resume --all"));
    }

    @Test
    void aRegistryThatMovesBeforeTheOtherTopicsIsWatched() {
        json(EAST.send("POST", "/subjects/a/versions", Map.of("schema", "\"string\"")));
        WEST.mirror("staged", EAST, Map.of("schemas.sync.enable", "true"));
        soon(() -> assertThat(WEST.actOn("staged", "_schemas", "promote")).contains("other topics are still mirrored"));
        unfreezeOnceWritable("staged", "_schemas");
        try (var producer = EAST.clients.producer("test", Map.of())) {
            byte[] key = "{\"keytype\":\"NOOP\",\"magic\":0}".getBytes(UTF_8);
            result(producer.send(new ProducerRecord<>("_schemas", key, null)));
        }
        assertThat(WEST.actOn("staged", "_schemas", "promote")).isEqualTo("writable");

        soon(() -> json(EAST.send("POST", "/subjects/b/versions", Map.of("schema", "\"long\""))));

        WEST.awaitLink("staged", "/problems/left behind _schemas", "one id can mean two schemas");
    }

    /** Leaves a source that takes writes, as Apache Kafka does after a promote. */
    private static void promoteAndUnfreeze(String topic) {
        WEST.mirror(topic, EAST);
        WEST.act(topic, "promote");
        unfreezeOnceWritable(topic, topic);
    }

    private static void unfreezeOnceWritable(String link, String topic) {
        soon(() -> assertThat(WEST.get(LINKS + "/" + link + "/mirrors/" + topic)
                        .path("state")
                        .asText())
                .isEqualTo("WRITABLE"));
        json(EAST.send("POST", LINKS + "/-/mirrors:unfreeze", Map.of("topic_name", topic)));
    }

    @Test
    void aGroupThatIsResetOnAMirrorKeepsThatOffset() {
        EAST.create("again", "a", "b", "c");
        EAST.commit("again", 3);
        WEST.link("again", EAST);
        WEST.awaitCommitted("again", 3);
        WEST.awaitRounds("again", EAST);

        WEST.commit("again", 1);

        WEST.awaitLink("again", "/warnings/groups behind in again", "again were lowered here");
        WEST.awaitRounds("again", EAST);
        assertThat(WEST.committed("again")).containsValue(1L);
    }

    @Test
    void aGapIsSkippedOnceAllGroupsOfTheSourceHavePassedIt() {
        WEST.mirror("purged", EAST);
        WEST.act("purged", "pause");
        EAST.write("purged", "b", "c", "d");
        EAST.commit("purged", 3);
        EAST.commit("slower", "purged", new OffsetAndMetadata(2));
        result(EAST.admin
                .deleteRecords(Map.of(new TopicPartition("purged", 0), RecordsToDelete.beforeOffset(3)))
                .all());
        WEST.act("purged", "resume");
        WEST.awaitStatus("purged", "/state", "GAP");
        WEST.awaitRounds("purged", EAST);
        WEST.awaitRecords("purged", "0:a");

        EAST.commit("slower", "purged", new OffsetAndMetadata(3));

        WEST.awaitRecords("purged", "3:d");
        WEST.awaitStatus("purged", "/mirror_lags/0/lost_records", "2");
        WEST.awaitCommitted("purged", 3);
    }
}
