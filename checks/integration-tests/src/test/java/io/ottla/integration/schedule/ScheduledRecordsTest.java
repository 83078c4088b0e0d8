package io.ottla.integration.schedule;

import static io.ottla.integration.schedule.ScheduleSite.LIMIT;
import static io.ottla.integration.schedule.ScheduleSite.scheduled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.integration.SmallClusters;
import io.ottla.limits.conventions.ScheduledTopic;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Delivery at a time on two nodes that create no topics by themselves (G8). */
@Tag("nodes")
@Tag("part:queues")
class ScheduledRecordsTest {
    private static final String TOMORROW = "delay.ms=86400000";

    private static ScheduleSite site;

    @BeforeAll
    static void start() {
        site = ScheduleSite.of(SmallClusters.builder().brokers(2).set("auto.create.topics.enable", "false"));
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static void create(String topic, int partitions, Map<String, String> settings) throws Exception {
        site.create(new NewTopic(topic, partitions, (short) 2).configs(settings));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void aRecordComesAtItsTimeAsItWasWritten(String codec) throws Exception {
        create(codec, 5, Map.of());
        try (Producer<String, String> producer = site.producer(Map.of("compression.type", codec))) {
            int ofKey = producer.send(new ProducerRecord<>(codec, "alice", "now"))
                    .get()
                    .partition();
            long dueMs = System.currentTimeMillis() + 3_000;
            ProducerRecord<String, String> later = scheduled(codec, "alice", "later", "at=" + dueMs);
            later.headers().add("trace", Utils.utf8("17"));
            producer.send(later).get();
            producer.send(scheduled(codec, "alice", null, "at=" + (dueMs + 1)));
            producer.send(scheduled(codec, null, "past", "at=2020-01-01T00:00:00Z", "partition=" + ofKey));
            producer.send(scheduled(codec, "alice", "tomorrow", TOMORROW)).get();

            List<ConsumerRecord<String, String>> records = site.read(codec, 4);

            assertThat(records).extracting(ConsumerRecord::partition).containsOnly(ofKey);
            assertThat(records)
                    .extracting(ConsumerRecord::value)
                    .containsExactlyInAnyOrder("now", "past", "later", null)
                    .containsSubsequence("later", null);
            assertThat(records)
                    .filteredOn(one -> "later".equals(one.value()))
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.timestamp()).isGreaterThanOrEqualTo(dueMs);
                        assertThat(one.key()).isEqualTo("alice");
                        assertThat(one.headers()).containsExactly(new RecordHeader("trace", Utils.utf8("17")));
                    });
            site.awaitPending(1, codec, 1);
        }
    }

    @Test
    void anIdReplacesAndCancelsAlsoInTransactions() throws Exception {
        create("ids", 1, Map.of());
        try (Producer<String, String> plain = site.producer(Map.of());
                Producer<String, String> inTransactions = site.producer(Map.of("transactional.id", "ids"))) {
            for (String id : List.of("a", "b", "c")) {
                plain.send(scheduled("ids", null, "first " + id, TOMORROW, "id=" + id));
            }
            plain.send(scheduled("ids", null, null, "cancel=true", "id=b")).get();
            inTransactions.initTransactions();
            inTransactions.beginTransaction();
            inTransactions
                    .send(scheduled("ids", null, "aborted", "delay.ms=0", "id=c"))
                    .get();
            inTransactions.abortTransaction();
            inTransactions.beginTransaction();
            inTransactions
                    .send(scheduled("ids", null, "second a", "delay.ms=0", "id=a"))
                    .get();
            plain.send(scheduled("ids", null, "beside an open transaction", "delay.ms=0"))
                    .get();

            assertThat(site.values("ids", 1)).containsExactly("beside an open transaction");
            inTransactions.commitTransaction();

            assertThat(site.values("ids", 2)).containsExactly("beside an open transaction", "second a");
            site.awaitPending(2, "ids", 1);
            assertThat(site.json(1, "GET /scheduled?topic=ids", "")
                            .at("/records/0/id")
                            .asText())
                    .isEqualTo("c");
        }
    }

    @Test
    void refusesWhatCannotBeDeliveredWhenItIsSent() throws Exception {
        create("table", 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "1000"));
        Map<ProducerRecord<String, String>, String> reasons = Map.of(
                scheduled("table", null, "v", "at=" + System.currentTimeMillis() / 1_000),
                "epoch seconds",
                scheduled("table", "k", "v", "delay.ms=40000000000"),
                "more than a year",
                scheduled("table", null, "v", TOMORROW),
                "need a key",
                scheduled("table", "k", "v".repeat(1_000), TOMORROW),
                "max.message.bytes",
                scheduled("table", "k", "v", TOMORROW, "partition=1"),
                "no partition 1",
                scheduled("missing", "k", "v", TOMORROW),
                "does not exist",
                scheduled("__consumer_offsets", "k", "v", TOMORROW),
                "Only nodes",
                scheduled(ScheduledTopic.NAME, "k", "v", TOMORROW),
                "Only nodes",
                scheduled("table", "k", "v".repeat(9 << 20), TOMORROW),
                "8 MiB",
                new ProducerRecord<>(ScheduledTopic.NAME, "k", null),
                "must name the record's topic");
        try (Producer<String, String> producer =
                site.producer(Map.of("compression.type", "lz4", "max.request.size", 10 << 20))) {
            reasons.forEach((record, reason) ->
                    assertThatThrownBy(() -> producer.send(record).get()).hasMessageContaining(reason));
        }
        site.awaitPending(1, "table", 0);
    }

    @Test
    void httpSchedulesListsAndCancelsOnEveryNode() throws Exception {
        create("web", 1, Map.of());
        String produce = "POST " + site.topic("web") + "/records";
        String value = "'value':{'type':'STRING','data':'hi'}}";
        JsonNode answer = site.json(1, produce, "{'delay_ms':90000000,'schedule_id':'a b+ü&c'," + value);
        assertThat(answer.has("offset")).as("%s", answer).isFalse();
        assertThat(answer.path("topic_name").asText()).isEqualTo("web");
        String sooner =
                Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.SECONDS).toString();
        long number = site.json(2, produce, "{'deliver_at':'" + sooner + "'," + value)
                .path("schedule_number")
                .asLong();
        site.json(2, produce, "{'delay_ms':1," + value);
        assertThat(site.values("web", 1)).containsExactly("hi");
        site.awaitPending(1, "web", 2);

        for (int node = 1; node <= 2; node++) {
            JsonNode page = site.json(node, "GET /scheduled?topic=web&limit=1", "");
            assertThat(page.at("/records/0/deliver_at").asText()).isEqualTo(sooner);
            JsonNode last = site.json(
                    node, "GET /scheduled?topic=web&after=" + page.path("next").asText(), "");
            assertThat(last.at("/records/0/deliver_at")).isEqualTo(answer.path("deliver_at"));
            assertThat(last.hasNonNull("next")).isFalse();
        }
        int follower = 3 - site.leader();
        String byId = "DELETE /scheduled?topic=web&id=a%20b%2B%C3%BC%26c";
        assertThat(site.send(follower, byId, "").statusCode()).isEqualTo(200);
        assertThat(site.send(follower, byId, "").statusCode()).isEqualTo(404);
        assertThat(site.send(1, "DELETE /scheduled?topic=other&number=" + number, "")
                        .statusCode())
                .isEqualTo(404);
        assertThat(site.send(1, "DELETE /scheduled?topic=web&number=" + number, "")
                        .statusCode())
                .isEqualTo(200);
        assertThat(site.send(1, "DELETE /scheduled?topic=web", "").statusCode()).isEqualTo(400);
        assertThat(site.send(1, produce, "{'deliver_at':1803891600," + value).body())
                .contains("epoch seconds");
        assertThat(site.send(1, produce, "{'schedule_id':'a'," + value).body()).contains("either a time or a delay");
        assertThat(site.send(1, produce, "{'delay_ms':1,'timestamp':5," + value).body())
                .contains("leave out the field timestamp");
        site.awaitPending(1, "web", 0);
        assertThat(site.values("web", 1)).hasSize(1);
    }

    @Test
    void theCommandsScheduleListAndCancel() throws Exception {
        create("shell", 1, Map.of());
        assertThat(site.run(1, 0, "produce shell --delay 7d --id order-17", "first\n"))
                .contains("scheduled for");
        site.run(1, 0, "produce shell --delay 1d --id order-17", "second\n");
        site.run(1, 0, "produce shell --at 2020-01-01", "one\ntwo\n");
        assertThat(site.values("shell", 2)).containsExactly("one", "two");
        site.awaitPending(1, "shell", 1);

        assertThat(site.run(2, 0, "scheduled list shell", "")).containsOnlyOnce("order-17");
        assertThat(site.run(2, 0, "scheduled cancel shell --id order-17", "")).contains("Cancelled");
        assertThat(site.run(2, 1, "scheduled cancel shell --id order-17", "")).contains("No such record is pending");
        assertThat(site.run(1, 2, "produce shell --at 1803891600", "x\n")).contains("epoch seconds");
        assertThat(site.run(1, 2, "produce shell --at 15m", "x\n")).contains("use --delay");
        assertThat(site.run(1, 2, "produce shell --delay 15", "x\n")).contains("with its unit");
        assertThat(site.run(1, 1, "produce shell --delay 1d --id one", "x\ny\n"))
                .contains("line 2", "would replace the first");
    }

    @Test
    void anUndeliverableRecordStaysIsAProblemAndHoldsUpNoOther() throws Exception {
        create("shrunk", 1, Map.of());
        create("gone", 1, Map.of());
        try (Producer<String, String> producer = site.producer(Map.of("transactional.id", "undeliverable"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(scheduled("shrunk", null, "large".repeat(1_000), "delay.ms=0"));
            producer.send(scheduled("gone", null, "homeless", "delay.ms=0"));
            IntStream.range(0, 50)
                    .forEach(number -> producer.send(scheduled("shrunk", null, "small " + number, "delay.ms=0")));
            producer.flush();
            limit("shrunk", "500");
            site.admin().deleteTopics(List.of("gone")).all().get();
            create("witness", 1, Map.of());
            producer.commitTransaction();
        }

        assertThat(site.values("shrunk", 50)).hasSize(50).startsWith("small 0").endsWith("small 49");
        int leader = site.leader();
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(site.send(leader, "GET /metrics", "").body())
                    .contains("ottla_scheduled_undeliverable_records{topic=\"shrunk\"} 1");
            assertThat(site.send(1, "GET /console/api/overview", "").body())
                    .contains("Scheduled records for gone are not delivered", "max.message.bytes");
        });
        assertThat(site.run(1, 0, "scheduled list gone", "")).contains("Topic gone does not exist");

        limit("shrunk", "100000");
        create("gone", 1, Map.of());
        assertThat(site.values("shrunk", 51)).hasSize(51);
        assertThat(site.values("gone", 1)).containsExactly("homeless");
    }

    /** Only the partition's leader finds that a record is larger than a segment, so the transaction fails. */
    @Test
    void aRecordThatFailsItsTransactionHoldsUpNoOtherAndCanBeCancelled() throws Exception {
        create("narrow", 1, Map.of("segment.bytes", "1048576", "max.message.bytes", "4000000"));
        create("beside", 1, Map.of());
        try (Producer<String, String> producer =
                site.producer(Map.of("transactional.id", "narrow", "max.request.size", 4 << 20))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(scheduled("beside", null, "other topic", "delay.ms=0"));
            producer.send(scheduled("narrow", null, "before", "delay.ms=0"));
            producer.send(scheduled("narrow", null, "x".repeat(2 << 20), "delay.ms=0", "id=large"));
            producer.send(scheduled("narrow", null, "after", "delay.ms=0"));
            producer.commitTransaction();
        }

        assertThat(site.values("beside", 1)).containsExactly("other topic");
        assertThat(site.values("narrow", 2)).containsExactly("before", "after");
        assertThat(site.run(1, 0, "scheduled list narrow", "")).contains("narrow-0 has not taken the record");
        site.run(1, 0, "scheduled cancel narrow --id large", "");
        site.awaitPending(1, "narrow", 0);
    }

    private static void limit(String topic, String bytes) throws Exception {
        site.admin()
                .incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("max.message.bytes", bytes), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }
}
