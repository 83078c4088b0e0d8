package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.LINKS;
import static io.ottla.integration.mirror.Side.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.admin.Settings;
import io.ottla.integration.SmallClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The start offsets of share groups follow a link. */
@Tag("system")
@Tag("part:mirror")
class LinkQueuesTest {
    private static final Side EAST = new Side();
    private static final Side WEST = new Side(
            SmallClusters.builder()
                    .set("log.initial.task.delay.ms", "0")
                    .set("log.retention.check.interval.ms", "100")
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
    void aQueueWhoseMemberHereFinishesNothingIsAProblemBeforeAnyPromote() {
        WEST.mirror("held", EAST);
        TopicPartition held = new TopicPartition("held", 0);
        result(EAST.admin.alterShareGroupOffsets("held", Map.of(held, 0L)).all());
        awaitStartOffset(WEST, held, 0);
        Map<String, Object> worker = Map.of(
                "bootstrap.servers",
                WEST.cluster.bootstrapServers(),
                "group.id",
                "held",
                "share.acknowledgement.mode",
                "explicit");
        try (var consumer = new KafkaShareConsumer<>(worker, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("held"));
            soon(() -> assertThat(consumer.poll(Duration.ofMillis(100))).isNotEmpty());

            result(EAST.admin.alterShareGroupOffsets("held", Map.of(held, 1L)).all());

            soon(() -> assertThat(WEST.get(LINKS + "/held").toString()).contains("are not copied", "a lease"));
        }
    }

    @Test
    void aShareGroupsStartOffsetFollowsUntilTheFailoverAndIsCutOnTheWayBack() {
        TopicPartition jobs = new TopicPartition("jobs", 0);
        WEST.mirror("jobs", EAST);
        EAST.write("jobs", "b", "c");
        result(EAST.admin.alterShareGroupOffsets("jobs", Map.of(jobs, 2L)).all());
        awaitStartOffset(WEST, jobs, 2);
        result(EAST.admin.alterShareGroupOffsets("jobs", Map.of(jobs, 1L)).all());
        awaitStartOffset(WEST, jobs, 1);

        WEST.awaitRecords("jobs", "0:a", "1:b", "2:c");
        WEST.act("jobs", "failover");
        Map<String, Object> worker = Map.of("bootstrap.servers", WEST.cluster.bootstrapServers(), "group.id", "jobs");
        try (var consumer = new KafkaShareConsumer<>(worker, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            List<String> taken = new ArrayList<>();
            soon(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> taken.add(record.value()));
                assertThat(taken).containsExactly("b", "c");
            });
        }

        EAST.write("jobs", "e1", "e2");
        result(EAST.admin.alterShareGroupOffsets("jobs", Map.of(jobs, 5L)).all());
        EAST.link("jobs", WEST);
        // The source's offsets must not hide a missing rewind.
        soon(() -> result(WEST.admin.deleteShareGroups(List.of("jobs")).all()));
        EAST.act("jobs", "truncate-and-restore?confirm=true");
        awaitStartOffset(EAST, jobs, 3);
    }

    @Test
    void unfinishedJobsOutlastTheDefaultRetentionAfterAFailover() {
        TopicPartition backlog = new TopicPartition("backlog", 0);
        EAST.create("backlog");
        WEST.link("backlog", EAST);
        result(EAST.admin.alterShareGroupOffsets("backlog", Map.of(backlog, 0L)).all());
        awaitStartOffset(WEST, backlog, 0);
        WEST.act("backlog", "failover");
        WEST.create("no-queue");

        writeOld("backlog");
        // The second expiry proves that a whole check has passed since.
        for (long end : List.of(1L, 2L)) {
            writeOld("no-queue");
            soon(() -> assertThat(logStart("no-queue")).isEqualTo(end));
        }
        assertThat(logStart("backlog")).isZero();

        result(WEST.admin.alterShareGroupOffsets("backlog", Map.of(backlog, 1L)).all());
        soon(() -> assertThat(logStart("backlog")).isOne());
    }

    private static void writeOld(String topic) {
        WEST.configure(topic, "ottla.retention.by", "timestamp");
        soon(() -> assertThat(WEST.setting(topic, "ottla.retention.by")).isEqualTo("timestamp"));
        long eightDaysAgo = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
        try (var producer = WEST.clients.producer("test", Map.of())) {
            result(producer.send(new ProducerRecord<>(topic, 0, eightDaysAgo, null, new byte[1])));
        }
    }

    private static long logStart(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        return result(WEST.admin
                        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition))
                .offset();
    }

    @Test
    void aShareGroupDoesNotSkipAPartitionInWhichItHasAcknowledgedNothing() {
        Settings.ofGroup(EAST.admin, "fresh").set(Map.of("share.auto.offset.reset", "latest"));
        WEST.mirror("fresh", EAST);
        result(EAST.admin
                .createPartitions(Map.of("fresh", NewPartitions.increaseTo(2)))
                .all());
        result(EAST.admin
                .alterShareGroupOffsets("fresh", Map.of(new TopicPartition("fresh", 1), 0L))
                .all());
        awaitStartOffset(WEST, new TopicPartition("fresh", 0), 1);
        WEST.awaitLink("fresh", "/warnings/share groups", "no start offset of fresh in fresh-0");

        EAST.write("fresh", "waits");
        WEST.awaitRecords("fresh", "0:a", "1:waits");
        WEST.awaitRounds("fresh", EAST);

        awaitStartOffset(WEST, new TopicPartition("fresh", 0), 1);
    }

    @Test
    void aLinkGoesOnAndWarnsWhereThisClusterHasNoShareGroups() {
        var off = Map.of("share.version", new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE));
        result(WEST.admin.updateFeatures(off, new UpdateFeaturesOptions()).all());
        try {
            WEST.mirror("noshare", EAST);
            result(EAST.admin
                    .alterShareGroupOffsets("noshare-workers", Map.of(new TopicPartition("noshare", 0), 1L))
                    .all());
            EAST.commit("noshare", 1);
            WEST.awaitCommitted("noshare", 1);
            soon(() -> assertThat(WEST.send("GET", "/kafka/v3/clusters/-/links/noshare", "")
                            .body())
                    .contains("this cluster has no share groups"));
            WEST.act("noshare", "promote");
            WEST.awaitStatus("noshare", "/state", "WRITABLE");
        } finally {
            var on = Map.of("share.version", new FeatureUpdate((short) 2, FeatureUpdate.UpgradeType.UPGRADE));
            result(WEST.admin.updateFeatures(on, new UpdateFeaturesOptions()).all());
        }
    }

    private static void awaitStartOffset(Side side, TopicPartition partition, long offset) {
        String group = partition.topic();
        soon(() -> assertThat(result(side.admin
                                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo(group))
                        .get(partition))
                .isNotNull()
                .extracting(SharePartitionOffsetInfo::startOffset)
                .isEqualTo(offset));
    }
}
