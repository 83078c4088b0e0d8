package io.ottla.integration.console;

import static io.ottla.integration.console.ConsoleApiNode.API;
import static io.ottla.integration.console.ConsoleApiNode.LIMIT;
import static io.ottla.integration.console.ConsoleApiNode.WRITTEN_AT;
import static io.ottla.integration.console.ConsoleApiNode.call;
import static io.ottla.integration.console.ConsoleApiNode.cluster;
import static io.ottla.integration.console.ConsoleApiNode.delete;
import static io.ottla.integration.console.ConsoleApiNode.get;
import static io.ottla.integration.console.ConsoleApiNode.v3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** The console's endpoints that show, reset and delete groups. {@link ConsoleApiTest} runs them. */
abstract class ConsoleGroupCases {
    @Test
    void resetsAfterADryRunAndUndoes() throws Exception {
        String offsets = API + "group/offsets?group=billing";
        JsonNode stale = plan("end");
        call(200, "admin", offsets, plan("offset&at=4").toString());
        JsonNode rewind = plan("beginning");
        assertThat(get("group?group=billing").path("lag").asLong()).isEqualTo(2);
        call(409, "admin", offsets, stale.toString());
        call(403, "bob", offsets, rewind.toString());
        call(400, "admin", offsets, "{'changes':[{'topic':'orders','partition':0,'from':4}]}");
        JsonNode undo = call(200, "admin", offsets, rewind.toString()).path("undo");
        assertThat(get("group?group=billing").path("lag").asLong()).isEqualTo(10);
        call(200, "admin", offsets, "{'changes':" + undo + "}");
        assertThat(get("group?group=billing").findValuesAsText("committed")).containsExactly("4", "4");
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(get("groups?search=bill").findValuesAsText("lag")).containsExactly("2");
            assertThat(get("group/lag?group=billing&topic=orders&partition=1").findValuesAsText("value"))
                    .endsWith("1");
        });
    }

    @Test
    void anOpenTransactionDoesNotMoveTheEnd() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "transactional.id",
                "open",
                "transaction.timeout.ms",
                600_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("odd", 1, "k", "pending")).get();
            JsonNode plan = get("group/reset-plan?group=mistyped&topic=odd&partition=1&to=end");
            assertThat(plan.findValuesAsText("to")).containsExactly("1");
            assertThat(plan.path("warnings").toString()).contains("open transaction", "does not exist");
            assertThat(get("topics/odd/partitions").at("/data/1/end").asLong()).isEqualTo(1);
            assertThat(get("topics/odd/records?partition=1").toString())
                    .contains("\"records\":[]", "\"open_transactions\":[1]");
            producer.abortTransaction();
        }
    }

    @Test
    void anUnchangedOffsetKeepsItsMetadata() throws Exception {
        TopicPartition partition = new TopicPartition("orders", 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "noted");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(5, "note")));
            call(
                    200,
                    "admin",
                    API + "group/offsets?group=noted",
                    get("group/reset-plan?group=noted&topic=orders&to=end").toString());
            assertThat(consumer.committed(Set.of(partition)).values())
                    .extracting(OffsetAndMetadata::metadata)
                    .containsExactly("note");
        }
    }

    @Test
    void refusesToResetAGroupWithMembers() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "active");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().atMost(LIMIT)
                    .until(() -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            assertThat(get("group?group=active")
                            .at("/members/0/assignment/orders")
                            .toString())
                    .isEqualTo("[0,1]");
            assertThat(get("group?group=active").at("/members/0/host").asText()).isEqualTo("127.0.0.1");
            delete(409, "admin", "group?group=active");
            JsonNode plan = get("group/reset-plan?group=active&topic=orders");
            assertThat(plan.path("refusal").asText()).contains("Stop its consumers");
            call(409, "admin", API + "group/offsets?group=active", plan.toString());
        }
    }

    @Test
    void namesWhatALagHidesAndResetsAllTopicsOfAGroup() throws Exception {
        cluster.createTopic("_cut", 1);
        cluster.send(
                IntStream.range(0, 900)
                        .mapToObj(number -> new ProducerRecord<>("_cut", 0, WRITTEN_AT + number, "k", "v"))
                        .toList(),
                new StringSerializer(),
                new StringSerializer());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(), "group.id", "wide", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("_cut"));
            await().atMost(LIMIT)
                    .until(() -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            assertThat(get("group?group=wide").findValuesAsText("note"))
                    .containsExactly("no commit yet, 900 in the log");
            consumer.commitSync(Map.of(
                    new TopicPartition("_cut", 0), new OffsetAndMetadata(100),
                    new TopicPartition("orders", 0), new OffsetAndMetadata(5_000)));
            delete(409, "admin", "group/offsets?group=wide&topic=_cut");
        }
        assertThat(get("topics/_cut/use").toString())
                .contains(
                        "\"records\":900",
                        "\"last_write_ms\":" + (WRITTEN_AT + 899),
                        "[{\"group\":\"wide\",\"lag\":800}]");
        assertThat(call(200, "bob", API + "topics/orders/use", "").toString()).doesNotContain("wide");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("group/delay?group=wide")
                                .at("/delay_ms/_cut")
                                .asLong())
                        .isGreaterThan(590_000));

        JsonNode plan = get("topics/_cut/deletion-plan?before=timestamp&at=" + (WRITTEN_AT + 500));
        assertThat(plan.path("loss").asText()).contains("500 records", "wide (400)");
        call(400, "admin", API + "topics/_cut/deletion", "{'cuts':[{'partition':0,'before':-1}]}");
        call(403, "bob", API + "topics/orders/deletion", plan.toString());
        call(200, "admin", API + "topics/_cut/deletion", plan.toString());
        assertThat(get("group?group=wide").findValuesAsText("note"))
                .containsExactly("400 deleted unread", "4,995 beyond the end");

        assertThat(get("group/reset-plan?group=wide&to=end").findValuesAsText("to"))
                .containsExactly("900", "5", "5");
        delete(403, "bob", "group?group=billing");
        delete(200, "admin", "group/offsets?group=wide&topic=_cut");
        assertThat(get("group?group=wide").path("topics").findValuesAsText("topic"))
                .containsExactly("orders");
        delete(200, "admin", "group?group=wide");
        delete(404, "admin", "group?group=wide");
    }

    @Test
    void theQuestionForAMissingGroupIsNoError() throws Exception {
        await().atMost(LIMIT).untilAsserted(() -> {
            call(404, "admin", API + "group?group=missing", "");
            call(404, "admin", v3 + "/topics/missing/configs", "");
            assertThat(get("overview?history=true").path("errors").findValuesAsText("error"))
                    .contains("UNKNOWN_TOPIC_OR_PARTITION");
        });
        assertThat(get("overview?history=true").path("errors").toString())
                .doesNotContain(
                        "Describe\",\"error\":\"GROUP_ID_NOT_FOUND", "DescribeGroups\",\"error\":\"GROUP_ID_NOT_FOUND");
    }

    @Test
    void aShareGroupIsResetAndUndoneByThoseWhoMay() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.alterShareGroupOffsets(
                            "packers", Map.of(new TopicPartition("orders", 0), 3L, new TopicPartition("orders", 1), 5L))
                    .all()
                    .get();
        }
        call(403, "bob", API + "group/deliveries?group=packers", "");
        assertThat(get("group/deliveries?group=packers").path("data")).isEmpty();
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(2);

        JsonNode plan = get("group/reset-plan?group=packers&to=beginning");
        assertThat(plan.path("warnings").toString()).contains("delivered anew");
        JsonNode undo = call(200, "admin", API + "group/offsets?group=packers", plan.toString())
                .path("undo");
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(10);
        call(200, "admin", API + "group/offsets?group=packers", "{'changes':" + undo + "}");
        assertThat(get("group?group=packers").path("lag").asInt()).isEqualTo(2);

        delete(200, "admin", "group/offsets?group=packers&topic=orders");
        delete(200, "admin", "group?group=packers");
        call(404, "admin", API + "group?group=packers", "");
    }

    private static JsonNode plan(String to) throws Exception {
        return get("group/reset-plan?group=billing&topic=orders&to=" + to);
    }
}
