package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.RunningFlow.awaitValues;
import static io.ottla.integration.mirror.RunningFlow.records;
import static io.ottla.integration.mirror.RunningFlow.setting;
import static io.ottla.integration.mirror.RunningFlow.values;
import static io.ottla.integration.mirror.Side.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.SmallClusters;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.StringConverter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What flows copy and what their status says when something is wrong. */
@Tag("system")
@Tag("part:mirror")
class FlowFaultsTest {
    private static final Side EAST = new Side();
    private static final Side WEST = new Side();

    @AfterAll
    static void stopClusters() {
        WEST.close();
        EAST.close();
    }

    @Test
    void anOversizedRecordStopsOnlyItsPartitionOrIsSkippedWithTolerance() {
        create(EAST, "big", Map.of());
        EAST.create("big-other", "a");
        try (var producer =
                EAST.clients.producer("test", Map.of("compression.type", "gzip", "max.request.size", 8 << 20))) {
            List.of("first", "x".repeat(3_000_000), "after").forEach(value -> Side.write(producer, "big", value));
        }
        try (RunningFlow flow = new RunningFlow("big", EAST, WEST)) {
            flow.awaitStall("partition big-0", "offset 1 cannot be copied");
            EAST.write("big-other", "b");
            awaitValues(WEST, "big.big-other", "a", "b");
            awaitValues(WEST, "big.big", "first");
            soon(() -> assertThat(flow.report().lag()).isEqualTo(2));
            flow.awaitStall("partition big-0");
        }
        try (RunningFlow flow = new RunningFlow("big", EAST, WEST, "errors.tolerance=all")) {
            awaitValues(WEST, "big.big", "first", "after");
            flow.awaitProblem("skipped in big-0", "offset 1");
            flow.awaitCaughtUp("skipped in big-0");
            assertThat(flow.metric("skipped_records_total")).containsExactly(1.0);
        }
    }

    @Test
    void aCopyThatHasStoodStillForLongerThanDeletionsLastStopsUntilItIsMadeAnew() {
        Map<String, String> compacted = Map.of(
                "cleanup.policy",
                "compact",
                "delete.retention.ms",
                "1",
                "max.compaction.lag.ms",
                "1",
                "segment.ms",
                "100");
        List.of("stale", "stale-quiet").forEach(topic -> create(EAST, topic, compacted));
        put("stale", "deleted", "old");
        try (var transaction = EAST.clients.producer("test", Map.of("transactional.id", "stale"))) {
            transaction.initTransactions();
            transaction.beginTransaction();
            transaction.send(new ProducerRecord<>("stale-quiet", new byte[1], "first".getBytes(UTF_8)));
            transaction.commitTransaction();
        }
        try (RunningFlow flow = new RunningFlow("stale", EAST, WEST)) {
            awaitValues(WEST, "stale.stale", "old");
            awaitValues(WEST, "stale.stale-quiet", "first");
            flow.awaitCaughtUp();
        }
        put("stale", "deleted", null);
        soon(() -> {
            put("stale", "kept", "new");
            assertThat(RunningFlow.records(EAST, "stale", "read_committed"))
                    .allMatch(record -> record.value() != null && record.offset() > 1);
        });
        EAST.configure("stale-quiet", "delete.retention.ms", "1000");
        // Its age is no reason to stop a copy that only a marker parts from a young record.
        try (var producer = EAST.clients.producer("test", Map.of())) {
            result(producer.send(new ProducerRecord<>(
                    "stale-quiet", 0, System.currentTimeMillis() + 600_000, new byte[2], "second".getBytes(UTF_8))));
        }

        try (RunningFlow flow = new RunningFlow("stale", EAST, WEST)) {
            flow.awaitStall("partition stale-0", "delete.retention.ms");
            awaitValues(WEST, "stale.stale-quiet", "first", "second");
            awaitValues(WEST, "stale.stale", "old");
        }
        result(WEST.admin.deleteTopics(List.of("stale.stale")).all());
        try (RunningFlow flow = new RunningFlow("stale", EAST, WEST)) {
            flow.awaitProblem("offsets of stale-0", "target topic was recreated");
            soon(() -> assertThat(RunningFlow.values(WEST, "stale.stale", "read_committed"))
                    .containsOnly("new"));
        }
    }

    private static void put(String topic, String key, String value) {
        try (var producer = EAST.clients.producer("test", Map.of())) {
            result(producer.send(
                    new ProducerRecord<>(topic, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8))));
        }
    }

    /** Fails as a converter does whose registry is down. */
    public static final class CutOffConverter extends StringConverter {
        @Override
        public byte[] fromConnectData(String topic, Schema schema, Object value) {
            throw new DataException("no registry", new ConnectException("Connection refused"));
        }
    }

    @Test
    void anOutageOfAConvertersRegistryIsNotTolerated(@TempDir Path plugins) throws IOException {
        String file = CutOffConverter.class.getName().replace('.', '/') + ".class";
        try (var jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("converter.jar")));
                var bytes = CutOffConverter.class.getResourceAsStream("/" + file)) {
            jar.putNextEntry(new JarEntry(file));
            bytes.transferTo(jar);
        }
        EAST.create("outage", "a");
        try (RunningFlow flow = new RunningFlow(
                "outage",
                EAST,
                WEST,
                "errors.tolerance=all",
                "plugin.path=" + plugins,
                "value.converter=" + CutOffConverter.class.getName())) {
            flow.awaitStall("partition outage-0", "offset 0 cannot be copied");
            assertThat(flow.status()).doesNotContainKey("skipped in outage-0");
        }
    }

    @Test
    void aRefusedRecordInsideABatchIsNamedAndItsPredecessorsAreCopied() {
        create(EAST, "keys", Map.of());
        create(WEST, "keys.keys", Map.of("cleanup.policy", "compact"));
        try (var producer = EAST.clients.producer("test", Map.of())) {
            for (byte i = 0; i < 6; i++) {
                result(producer.send(
                        new ProducerRecord<>("keys", i == 3 ? null : new byte[] {i}, ("v" + i).getBytes(UTF_8))));
            }
        }
        try (RunningFlow flow = new RunningFlow("keys", EAST, WEST, "sync.topic.configs.enabled=false")) {
            flow.awaitStall("partition keys-0", "offset 3 cannot be copied");
            awaitValues(WEST, "keys.keys", "v0", "v1", "v2");
        }
    }

    @Test
    void anOpenTransactionIsLagAndAStallUntilItEnds() {
        EAST.create("open", "a");
        try (var open = EAST.begin("open", "b");
                RunningFlow flow = new RunningFlow("open", EAST, WEST)) {
            EAST.write("open", "c", "d");
            flow.awaitStall("transaction in open-0", "at offset 1");
            soon(() -> assertThat(flow.metric("lag_records")).containsExactly(3.0));
            assertThat(flow.metric("lag_seconds").get(0)).isPositive();
            open.commitTransaction();
            awaitValues(WEST, "open.open", "a", "b", "c", "d");
            flow.awaitCaughtUp();
        }
    }

    /** The task joins its group each time, and then cannot start a transaction. */
    @Test
    void aTaskThatFailsAgainAndAgainKeepsItsProblem() {
        EAST.create("again", "a");
        try (RunningFlow flow =
                new RunningFlow("again", EAST, WEST, "there.producer.transaction.timeout.ms=2000000000")) {
            flow.awaitProblem("task-0", "transaction timeout");
            Awaitility.await()
                    .during(Duration.ofSeconds(2))
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(Duration.ofSeconds(3))
                    .until(() -> flow.status().containsKey("task-0"));
            flow.awaitStall("task-0", "transaction timeout");
            assertThat(flow.report().lag()).isNull();
            assertThat(flow.metric("lag_records")).isEmpty();
        }
    }

    @Test
    void aProcessThatIsCutOffCopiesOnlyWhileNoOtherDoes() {
        EAST.create("cut", "a");
        try (RunningFlow cut = new RunningFlow("cut", EAST, WEST)) {
            awaitValues(WEST, "cut.cut", "a");
            cut.cutOff(Optional.of("no broker 2"));
            cut.awaitProblem("node", "no broker 2");
            EAST.write("cut", "b");
            awaitValues(WEST, "cut.cut", "a", "b");

            try (RunningFlow other = new RunningFlow("cut", EAST, WEST)) {
                cut.awaitProblem("node", "so other processes copy");
                EAST.write("cut", "c");
                awaitValues(WEST, "cut.cut", "a", "b", "c");
                soon(() -> assertThat(other.metric("lag_records")).containsExactly(0.0));
                cut.awaitCaughtUp("node");
                assertThat(cut.metric("lag_records")).isEmpty();
            }
            EAST.write("cut", "d");
            awaitValues(WEST, "cut.cut", "a", "b", "c", "d");
            cut.cutOff(Optional.empty());
            cut.awaitCaughtUp();
        }
    }

    @Test
    void aProcessThatStandsAsideClaimsNoLagOfZeroOnceItsGroupIsSilent() {
        EAST.create("aside", "a");
        try (Side target = new Side();
                RunningFlow cut = new RunningFlow("aside", EAST, target)) {
            try (RunningFlow other = new RunningFlow("aside", EAST, target)) {
                awaitValues(target, "aside.aside", "a");
                cut.cutOff(Optional.of("no broker 2"));
                cut.awaitProblem("node", "so other processes copy");
                cut.awaitCaughtUp("node");
                soon(() -> assertThat(other.metric("lag_records")).containsExactly(0.0));

                target.cluster.stopBroker(1);

                cut.awaitStall("waits for the group");
                soon(() -> assertThat(cut.report().lag()).isNull());
                assertThat(cut.status().get("node")).isEqualTo("no broker 2");
                target.cluster.startAll();
            }
        }
    }

    @Test
    void membersWithDifferentTopicsSaySo() {
        try (RunningFlow first = new RunningFlow("teams", EAST, WEST)) {
            try (RunningFlow second = new RunningFlow("teams", EAST, WEST, "topics=teams-two")) {
                first.awaitProblem("selection", "teams-mm2-ottla");
                second.awaitProblem("selection", "same file");
            }
            first.awaitCaughtUp();
        }
    }

    @Test
    void aFlowThatCopiedWithoutTheAliasesKeepsItsNamesUntilItIsToldOtherwise() {
        EAST.create("named", "a");
        try (RunningFlow flow = new RunningFlow("named", EAST, WEST, "replication.policy.separator=")) {
            awaitValues(WEST, "namednamed", "a");
            flow.awaitCaughtUp();
        }
        EAST.write("named", "b");
        try (RunningFlow flow =
                new RunningFlow("named", EAST, WEST, "replication.policy.separator=", "source.cluster.alias=")) {
            awaitValues(WEST, "namednamed", "a", "b");
            flow.awaitCaughtUp("aliases");
        }
        try (RunningFlow flow = new RunningFlow(
                "named",
                EAST,
                WEST,
                "replication.policy.separator=",
                "source.cluster.alias=",
                "ottla.aliases.enabled=true")) {
            awaitValues(WEST, "named", "a", "b");
            flow.awaitCaughtUp();
        }
    }

    @Test
    void topicsThatABrokerCreatedGetTheirSettings() {
        create(EAST, "auto", Map.of("retention.ms", "123456789"));
        create(WEST, "mm2-offsets.auto.internal", Map.of());
        try (RunningFlow flow = new RunningFlow("auto", EAST, WEST)) {
            soon(() -> assertThat(setting(WEST, "mm2-offsets.auto.internal", "cleanup.policy"))
                    .isEqualTo("compact"));
            soon(() -> assertThat(setting(WEST, "auto.auto", "retention.ms")).isEqualTo("123456789"));
            soon(() -> {
                result(WEST.admin.deleteTopics(List.of("auto.auto")).all());
                create(WEST, "auto.auto", Map.of());
            });
            soon(() -> assertThat(setting(WEST, "auto.auto", "retention.ms")).isEqualTo("123456789"));
            flow.awaitCaughtUp();
        }
    }

    /** The key of a partition's progress then belongs to another partition of that topic. */
    @Test
    void morePartitionsInTheProgressTopicDoubleNothing() {
        EAST.create("grow", "a");
        try (RunningFlow flow = new RunningFlow("grow", EAST, WEST)) {
            awaitValues(WEST, "grow.grow", "a");
            result(WEST.admin
                    .createPartitions(Map.of("mm2-offsets.grow.internal", NewPartitions.increaseTo(7)))
                    .all());
            // Each new topic starts a new stream.
            EAST.create("grow-1", "x");
            awaitValues(WEST, "grow.grow-1", "x");
            EAST.write("grow", "b");
            awaitValues(WEST, "grow.grow", "a", "b");
            EAST.create("grow-2", "x");
            awaitValues(WEST, "grow.grow-2", "x");
            flow.awaitCaughtUp();
            assertThat(values(WEST, "grow.grow", "read_committed")).containsExactly("a", "b");
        }
    }

    @Test
    void aLostNoteIsReported() {
        String progress = "mm2-offsets.lost.internal";
        EAST.create("lost", "a");
        try (RunningFlow flow = new RunningFlow("lost", EAST, WEST, "offset.storage.partitions=1")) {
            awaitValues(WEST, "lost.lost", "a");
            EAST.write("lost", "b");
            awaitValues(WEST, "lost.lost", "a", "b");
            flow.awaitCaughtUp();
        }
        // After a crash the first record would be the latest.
        var first = records(WEST, progress, "read_committed").get(0);
        try (var producer = WEST.clients.producer("test", Map.of())) {
            result(producer.send(new ProducerRecord<>(progress, first.key(), first.value())));
        }
        soon(() -> result(
                WEST.admin.deleteConsumerGroups(List.of("lost-mm2-ottla")).all()));
        try (RunningFlow flow = new RunningFlow("lost", EAST, WEST)) {
            awaitValues(WEST, "lost.lost", "a", "b", "b");
            assertThat(flow.status().get("copy of lost-0")).contains("lost-mm2-ottla", "from source offset 1 ");
        }
    }

    @Test
    @Tag("long")
    void aTargetThatRefusesNotesGetsEachRecordOnce() {
        EAST.create("tight", "a");
        try (Side tight = new Side(
                        SmallClusters.builder()
                                .set("offset.metadata.max.bytes", "5")
                                .start(),
                        Map.of(),
                        Optional.empty());
                RunningFlow flow = new RunningFlow("tight", EAST, tight)) {
            awaitValues(tight, "tight.tight", "a");
            EAST.write("tight", "b");
            awaitValues(tight, "tight.tight", "a", "b");
            EAST.write("tight", "c");
            awaitValues(tight, "tight.tight", "a", "b", "c");
            flow.awaitCaughtUp();
            assertThat(values(tight, "tight.tight", "read_uncommitted"))
                    .as("only the first note is tried")
                    .hasSizeLessThanOrEqualTo(4);
        }
    }

    private static void create(Side side, String topic, Map<String, String> settings) {
        result(side.admin
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all());
    }
}
