package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.json;
import static io.ottla.integration.mirror.Side.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.integration.SmallClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a link copies and tells while topics are paused, moved one by one, or changed at the source. */
@Tag("system")
@Tag("part:mirror")
class LinkOperationsTest {
    private static final Side EAST = new Side(
            SmallClusters.builder().set("log.cleaner.backoff.ms", "100").start(), Map.of(), Optional.empty());
    private static final Side WEST = new Side(
            SmallClusters.builder()
                    .set("log.retention.check.interval.ms", "200")
                    .set("log.initial.task.delay.ms", "0")
                    .start(),
            Map.of(),
            Optional.empty());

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
    void offsetsWaitForAPausedMirrorUntilTheirOwnTopicFailsOver() {
        EAST.create("held-out");
        WEST.mirror("held", EAST);
        EAST.commit("rewound", "held", new OffsetAndMetadata(1));
        WEST.awaitRounds("held", EAST);
        WEST.actOn("held", "held-out", "pause");
        EAST.write("held-out", "result");
        EAST.commit("held", 1);
        EAST.commit("rewound", "held", new OffsetAndMetadata(0));

        WEST.awaitLink("held", "/problems/group offsets", "held-out-0");
        WEST.awaitLink("held", "/stalled/reason", "held back");
        assertThat(WEST.committed("held")).isEmpty();
        assertThat(WEST.act("held", "failover")).contains("offsets were copied although");
        assertThat(WEST.committed("held")).containsEntry(new TopicPartition("held", 0), 1L);
        assertThat(WEST.committed("rewound")).containsValue(0L);
    }

    @Test
    void offsetsWaitForTheMarkerOfTheirResults() {
        EAST.create("marker-out");
        WEST.mirror("marker", EAST);
        try (var results = EAST.begin("marker-out", "result")) {
            EAST.commit("marker", 1);
            WEST.awaitLink("marker", "/problems/group offsets", "marker-out-0");
            assertThat(WEST.committed("marker")).isEmpty();

            results.commitTransaction();
        }
        WEST.awaitCommitted("marker", 1);
    }

    @Test
    void aLinkBeginsAtATimeOrAtTheEndAndCopiesCompactedAndLaterTopicsWhole() {
        List.of("timed", "ended", "ended-table").forEach(EAST::create);
        EAST.configure("ended-table", "cleanup.policy", "compact");
        long hourAgoMs = System.currentTimeMillis() - 3_600_000;
        try (var producer = EAST.clients.producer("test", Map.of("linger.ms", 60_000))) {
            for (int second = 0; second < 3; second++) {
                if (second == 1) {
                    producer.flush();
                }
                byte[] text = {(byte) ('a' + second)};
                for (String topic : List.of("timed", "ended", "ended-table")) {
                    producer.send(new ProducerRecord<>(topic, 0, hourAgoMs + second * 1_000L, text, text));
                }
            }
            producer.flush();
        }
        String start = "mirror.start.offset.spec";
        assertThat(WEST.tryLink("timed", EAST, "", Map.of(start, "yesterday")).body())
                .contains("use earliest, latest, or a time");

        json(WEST.tryLink(
                "timed",
                EAST,
                "",
                Map.of(start, Instant.ofEpochMilli(hourAgoMs + 1_500).toString())));
        json(WEST.tryLink("ended", EAST, "", Map.of(start, "latest")));
        EAST.write("ended", "d");
        EAST.create("ended-later");
        try (var producer = EAST.clients.producer("test", Map.of())) {
            List.of("x", "y")
                    .forEach(text -> result(producer.send(
                            new ProducerRecord<>("ended-later", 0, hourAgoMs, null, text.getBytes(UTF_8)))));
        }
        EAST.commit("ended", 1);

        // A mirror copies whole batches, and the time lies in the second one.
        WEST.awaitRecords("timed", "1:b", "2:c");
        WEST.awaitRecords("ended", "3:d");
        WEST.awaitRecords("ended-table", "0:a", "1:b", "2:c");
        WEST.awaitRecords("ended-later", "0:x", "1:y");
        soon(() -> assertThat(WEST.committed("ended")).containsValue(3L));
        WEST.awaitLink("ended", "/warnings/unread records", "ended will skip");
        WEST.awaitStatus("timed", "/mirror_lags/0/lost_records", "0");
    }

    @Test
    void aFirstCopySkipsWhatTheSourceDeletesAndSaysSo() {
        deleteDuringTheFirstCopy("first", Map.of());

        WEST.awaitRecords("first", "50:new");
        WEST.awaitStatus("first", "/reason", "offsets were given up");
    }

    @Test
    void aFirstCopyWithItsOwnRetentionSkipsNothing() {
        deleteDuringTheFirstCopy("archive", Map.of("ottla.mirror.keep", "retention.ms"));

        WEST.awaitStatus("archive", "/state", "GAP");
        assertThat(WEST.latest("archive").offset()).isLessThan(50);
    }

    private void deleteDuringTheFirstCopy(String name, Map<String, String> more) {
        EAST.create(
                name,
                IntStream.range(0, 50).mapToObj(number -> "x".repeat(100_000)).toArray(String[]::new));
        Map<String, String> settings = new HashMap<>(more);
        settings.put("ottla.mirror.max.bytes.per.second", "100000");
        json(WEST.tryLink(name, EAST, "", settings));
        soon(() -> assertThat(WEST.latest(name).offset()).isPositive());

        result(EAST.admin
                .deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(50)))
                .all());
        EAST.write(name, "new");
    }

    @Test
    void warnsOfAMatchingTopicThatItNeverMirrors() {
        EAST.create("__heartbeat.skips");

        WEST.mirror("skips", EAST, Map.of("topics", ".*skips"));

        WEST.awaitLink("skips", "/warnings/topics", "__heartbeat.skips");
    }

    @Test
    void aFailoverOfAPausedMirrorNamesTheOffsetsThatWereHeldBack() {
        EAST.create("frozen-out");
        WEST.mirror("frozen", EAST);
        WEST.actOn("frozen", "frozen-out", "pause");
        EAST.write("frozen-out", "result");
        EAST.commit("frozen", 1);
        WEST.awaitLink("frozen", "/problems/group offsets", "frozen-out-0");

        WEST.act("frozen", "pause");
        soon(() -> assertThat(WEST.get(LINKS + "/frozen").path("problems")).isEmpty());
        assertThat(WEST.act("frozen", "failover")).contains("held back");
        assertThat(WEST.actOn("frozen", "frozen-out", "failover")).isEqualTo("writable");
        soon(() -> assertThat(WEST.get(LINKS + "/frozen").path("warnings").fieldNames())
                .toIterable()
                .containsExactly("not mirrored"));
    }

    @Test
    void aPromoteAndASettingCopyOffsetsThatAreAhead() {
        EAST.create("ahead-out");
        WEST.mirror("ahead", EAST, Map.of("consumer.offset.hold.back", "false"));
        WEST.actOn("ahead", "ahead-out", "pause");
        EAST.write("ahead-out", "result");
        EAST.commit("ahead", 0);
        WEST.awaitCommitted("ahead", 0);

        json(WEST.send("DELETE", LINKS + "/ahead/configs/consumer.offset.hold.back", ""));
        WEST.awaitRounds("ahead", EAST);
        EAST.commit("ahead", 1);
        WEST.awaitLink("ahead", "/problems/group offsets", "ahead-out-0");
        WEST.act("ahead", "promote");
        WEST.awaitStatus("ahead", "/source_frozen", "true");
        assertThat(WEST.committed("ahead")).containsEntry(new TopicPartition("ahead", 0), 1L);
    }

    @Test
    void aPromoteWaitsForAGroupThatHasMembersHere() {
        EAST.create("members-other", "a");
        EAST.create("members-moved", "a");
        WEST.mirror("members", EAST);
        try (var member = WEST.clients.consumer("test", Map.of("group.id", "members"))) {
            member.subscribe(List.of("members-moved"));
            soon(() -> {
                member.poll(Duration.ofMillis(50));
                assertThat(member.assignment()).isNotEmpty();
            });
            for (String topic : List.of("members", "members-other", "members-moved")) {
                EAST.commit("members", topic, new OffsetAndMetadata(1, "note"));
            }
            WEST.awaitLink("members", "/problems/groups of members-other", "offsets of members are not copied");
            assertThat(WEST.get(LINKS + "/members").path("problems").has("groups of members-moved"))
                    .isFalse();

            assertThat(WEST.actOn("members", "members-other", "failover?validate_only=true"))
                    .contains("offsets of members");
            WEST.actOn("members", "members-other", "promote?skip_groups=true");
            soon(() -> WEST.write("members-other", "b"));
            WEST.act("members", "promote");
            WEST.awaitStatus("members", "/reason", "--skip-groups");
            EAST.write("members", "the source is not frozen meanwhile");
        }
        WEST.awaitStatus("members", "/state", "WRITABLE");
        WEST.awaitCommitted("members", 1);
    }

    @Test
    void aResetAtTheSourceArrivesAfterARestartAndAGroupThatReadsAheadStays() {
        WEST.mirror("reset", EAST);
        EAST.write("reset", "b", "c");
        EAST.commit("reset", 3);
        EAST.commit("reader", "reset", new OffsetAndMetadata(1));
        WEST.awaitCommitted("reset", 3);
        soon(() -> assertThat(WEST.committed("reader")).containsValue(1L));
        WEST.awaitRounds("reset", EAST);
        WEST.commit("reader", "reset", new OffsetAndMetadata(3));

        WEST.cluster.stopBroker(1);
        try {
            EAST.commit("reset", 1);
        } finally {
            WEST.cluster.startAll();
        }
        WEST.awaitCommitted("reset", 1);
        assertThat(WEST.committed("reader")).containsValue(3L);
    }

    @Test
    void anOffsetOfRecordsThatTheSourceHasLostIsLoweredToTheEndOfItsEpoch() {
        EAST.create("lost", "a", "b");
        int epoch = EAST.latest("lost").leaderEpoch().orElseThrow();
        EAST.cluster.killBroker(1);
        EAST.cluster.startAll();
        soon(() -> assertThat(EAST.latest("lost").leaderEpoch().orElseThrow()).isGreaterThan(epoch));
        EAST.write("lost", "new");
        // The group had read up to 5 in the old epoch.
        EAST.commit("lost", "lost", new OffsetAndMetadata(5, Optional.of(epoch), ""));

        WEST.link("lost", EAST);
        soon(() -> assertThat(WEST.committed("lost")).containsValue(2L));
    }

    @Test
    void aPausedMirrorCountsTheSourcesNewPartitionsAndHasNoLagGauge() {
        WEST.mirror("grown", EAST);
        soon(() -> assertThat(WEST.metrics()).contains("ottla_mirror_lag_records{link=\"grown\""));
        WEST.act("grown", "pause");
        result(EAST.admin
                .createPartitions(Map.of("grown", NewPartitions.increaseTo(2)))
                .all());
        try (var producer = EAST.clients.producer("test", Map.of())) {
            for (int count = 0; count < 500; count++) {
                producer.send(new ProducerRecord<>("grown", 1, null, new byte[100]));
            }
        }

        WEST.awaitStatus("grown", "/lag", "500");
        assertThat(WEST.metrics())
                .contains("ottla_mirror_lag_seconds{link=\"grown\"")
                .doesNotContain("ottla_mirror_lag_records{link=\"grown\"");
        assertThat(WEST.act("grown", "failover?validate_only=true")).contains("would lose 500 offsets", "1 of 2");
        WEST.awaitLink("grown", "/problems/topic grown", "1 of 2");
        assertThat(WEST.act("grown", "failover")).contains("fewer partitions");
    }

    @Test
    @Tag("long")
    void aTombstoneThatTheSourceRemovedByANewSettingMakesTheMirrorStale() {
        EAST.create("stale");
        Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01")
                .forEach((name, value) -> EAST.configure("stale", name, value));
        try (var producer = EAST.clients.producer("test", Map.of())) {
            byte[] key = "deleted".getBytes(UTF_8);
            result(producer.send(new ProducerRecord<>("stale", key, key)));
            // The keeper's next round is far away, so it cannot copy the setting first.
            json(WEST.tryLink("stale", EAST, "", Map.of("sync.interval.ms", "3600000")));
            WEST.awaitRecords("stale", "0:deleted");
            // A mirror that is paused while it aligns does not know its lag.
            soon(() -> assertThat(WEST.get(LINKS + "/stale/mirrors/stale")
                            .path("state")
                            .asText())
                    .isEqualTo("MIRRORING"));
            WEST.act("stale", "pause");
            EAST.configure("stale", "delete.retention.ms", "1");
            result(producer.send(new ProducerRecord<>("stale", key, null)));
            soon(() -> {
                result(producer.send(new ProducerRecord<>("stale", new byte[1], new byte[1])));
                assertThat(WEST.metrics()).containsPattern("lag_seconds.link=\"stale\".* (1[1-9]|[2-9]\\d)\\.");
            });
        }
        soon(() -> {
            WEST.act("stale", "resume");
            assertThat(WEST.get(LINKS + "/stale/mirrors/stale").path("state").asText())
                    .isEqualTo("STALE");
        });
    }

    @Test
    void aKeptRetentionHoldsInBothDirections() {
        WEST.mirror("kept", EAST, Map.of("ottla.mirror.keep", "retention.ms"));
        WEST.configure("kept", "retention.ms", "-1");
        result(EAST.admin
                .deleteRecords(Map.of(new TopicPartition("kept", 0), RecordsToDelete.beforeOffset(1)))
                .all());
        EAST.write("kept", "b");
        WEST.awaitRecords("kept", "0:a", "1:b");

        WEST.configure("kept", "retention.ms", "1");
        WEST.awaitRecords("kept");
        WEST.configure("kept", "retention.ms", "-1");
        WEST.awaitRounds("kept", EAST);
        EAST.write("kept", "c");
        WEST.awaitRecords("kept", "2:c");
    }

    @Test
    void aBackfillStaysInItsMirrorAfterAFailover() {
        EAST.create("backfill");
        backfill(EAST, "backfill");
        json(WEST.tryLink("backfill", EAST, "", Map.of()));
        WEST.awaitRecords("backfill", "0:old");

        WEST.act("backfill", "failover");
        WEST.awaitStatus("backfill", "/state", "WRITABLE");

        // Each of these goes in a check of its own, so the mirror has been through one.
        WEST.create("by-timestamp");
        WEST.configure("by-timestamp", "ottla.retention.by", "timestamp");
        for (int check = 0; check < 2; check++) {
            backfill(WEST, "by-timestamp");
            WEST.awaitRecords("by-timestamp");
        }
        WEST.awaitRecords("backfill", "0:old");
    }

    private static void backfill(Side side, String topic) {
        try (var producer = side.clients.producer("test", Map.of())) {
            result(producer.send(new ProducerRecord<>(topic, 0, 1_000L, null, "old".getBytes(UTF_8))));
        }
    }

    @Test
    void afterAFailoverOfAllTopicsANewOneAtTheOldSourceIsNoMirror() {
        WEST.mirror("all", EAST);
        Map<String, String> all = Map.of("mirror_topic_name_pattern", ".*");
        json(WEST.send("POST", LINKS + "/all/mirrors:failover", all));
        assertThat(WEST.get(LINKS + "/all").path("finds_topics").asBoolean(true))
                .isFalse();
        // A mirror that is added by name shows that the keeper has seen the other new topic too.
        EAST.create("named", "a");
        json(WEST.send("POST", LINKS + "/all/mirrors", Map.of("source_topic_name", "named")));
        EAST.create("all-late", "stale");
        for (int offset = 0; offset < 2; offset++) {
            EAST.commit("named", offset);
            WEST.awaitCommitted("named", offset);
        }
        assertThat(result(WEST.admin.listTopics().names())).doesNotContain("all-late");

        json(WEST.send("POST", LINKS + "/all/mirrors:resume", all));
        WEST.awaitRecords("all-late", "0:stale");
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote", "failover"})
    void aCommandOnAllTopicsNamesOneThatHasNoMirrorYet(String command) {
        String link = "unseen-" + command;
        WEST.mirror(link, EAST, Map.of("sync.interval.ms", "600000"));
        EAST.create(link + "-late", "a");

        JsonNode results = json(WEST.send(
                "POST", LINKS + "/" + link + "/mirrors:" + command, Map.of("mirror_topic_name_pattern", ".*")));

        assertThat(results.findValuesAsText("mirror_topic_name")).containsExactly(link, link + "-late");
    }

    @Test
    void oneCallSwapsTheDirectionAndAnotherSwapsItBackPaused() {
        WEST.mirror("swap", EAST);
        assertThat(WEST.send(
                                "POST",
                                LINKS + "/swap/mirrors:reverse-and-start-mirror",
                                Map.of("mirror_topic_names", List.of("swap")))
                        .body())
                .contains("0 links to this cluster");
        json(EAST.tryLink("swap", WEST, "", Map.of("topics", "none")));

        WEST.act("swap", "reverse-and-start-mirror");
        soon(() -> WEST.write("swap", "b"));
        EAST.awaitRecords("swap", "0:a", "1:b");
        EAST.awaitStatus("swap", "/state", "MIRRORING");
        assertThatThrownBy(() -> EAST.write("swap", "x")).isInstanceOf(PolicyViolationException.class);

        EAST.act("swap", "reverse-and-pause-mirror");
        WEST.awaitStatus("swap", "/state", "PAUSED");
        EAST.write("swap", "c");
        WEST.awaitStatus("swap", "/lag", "1");
        WEST.act("swap", "resume");
        WEST.awaitRecords("swap", "0:a", "1:b", "2:c");
    }

    @Test
    void aLostSourceIsAStallThatOutlastsARestartAndEndsWithProgress() {
        WEST.mirror("stall", EAST);
        String address = LINKS + "/stall/configs/bootstrap.servers";
        json(WEST.send("PUT", address, Map.of("value", WEST.cluster.bootstrapServers())));
        WEST.awaitStatus("stall", "/stalled/reason", "belongs to cluster");
        assertThat(WEST.act("stall", "failover?validate_only=true")).startsWith("what it would lose is unknown");
        JsonNode since = WEST.get(LINKS + "/stall/mirrors/stall").at("/stalled/since");
        assertThat(WEST.metrics())
                .containsPattern("ottla_mirror_stalled_seconds.link=\"stall\". [1-9]")
                .doesNotContain("ottla_mirror_lag_records{link=\"stall\"");

        soon(() -> assertThat(WEST.get("/console/api/problems").toString())
                .contains("Link stall is in trouble", "\"page\":\"mirrors\""));

        WEST.cluster.stopBroker(1);
        WEST.cluster.startAll();
        soon(() -> assertThat(WEST.metrics()).containsPattern("ottla_mirror_stalled_seconds.link=\"stall\". [1-9]"));
        assertThat(WEST.get(LINKS + "/stall/mirrors/stall").at("/stalled/since"))
                .isEqualTo(since);

        json(WEST.send("PUT", address, Map.of("value", EAST.cluster.bootstrapServers())));
        soon(() ->
                assertThat(WEST.get(LINKS + "/stall").path("stalled").isNull()).isTrue());
    }
}
