package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.rest.RestClient.Answer;
import io.ottla.testkit.OttlaCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("part:http")
class NewestRecordTest {
    private static final String TOPIC = "prices";
    private static final int OTHERS = 200_000;

    private static OttlaCluster broker;
    private static RestClient rest;
    private static String newest;

    @BeforeAll
    static void start() throws Exception {
        broker = OttlaCluster.start();
        rest = new RestClient(broker.httpUrl());
        newest = "/v3/clusters/"
                + rest.get("/v3/clusters").json().at("/data/0/cluster_id").asText() + "/topics/" + TOPIC
                + "/records:newest";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1))).all().get();
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", TOPIC),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, System.currentTimeMillis() - 2 * OTHERS);
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, 1, "moved", "aborted")).get();
            producer.abortTransaction();
        }
    }

    private static void write(KafkaProducer<String, String> producer, long startMs) {
        producer.send(new ProducerRecord<>(TOPIC, 2, startMs, "oldest", "found"));
        producer.send(new ProducerRecord<>(TOPIC, 0, startMs, "deleted", "once"));
        for (int other = 1; other <= OTHERS; other++) {
            producer.send(new ProducerRecord<>(TOPIC, other % 3, startMs + other, "k" + other % 1_000, "v" + other));
        }
        producer.send(new ProducerRecord<>(TOPIC, 2, startMs + OTHERS + 1, "moved", "by one client"));
        producer.send(new ProducerRecord<>(TOPIC, 1, startMs + OTHERS + 2, "moved", "by another"));
        producer.send(new ProducerRecord<>(TOPIC, 0, startMs + OTHERS + 3, "deleted", (String) null));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void findsTheNewestCommittedRecordInAnyPartition() {
        assertThat(value("?key=moved")).isEqualTo("by another");
        assertThat(value("?key=moved&partition=2")).isEqualTo("by one client");
        assertThat(value("?key=k7")).isEqualTo("v199007");
        assertThat(value("?key=b2xkZXN0&key_format=BINARY&timeout_ms=50000")).isEqualTo("found");
    }

    @Test
    void aDeletedKeyHasItsTombstone() {
        Answer answer = rest.get(newest + "?key=deleted");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().required("value").isNull()).isTrue();
    }

    @Test
    void onlyAWholeSearchSaysThatThereIsNone() {
        Answer answer = rest.get(newest + "?key=oldest&timeout_ms=0");
        assertThat(answer.errorCode()).isEqualTo(42210);

        String goesOn =
                "&timeout_ms=50000&before=" + answer.json().path("before").asText();
        assertThat(value("?key=oldest" + goesOn)).isEqualTo("found");
        assertThat(rest.get(newest + "?key=never" + goesOn).errorCode()).isEqualTo(40410);
    }

    @Test
    void anOpenTransactionHidesNoNewerRecord() throws Exception {
        String held = newest.replace(TOPIC, "held") + "?key=bolt&timeout_ms=0";
        broker.send("held", "bolt", "old");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "held"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("held", "other", "open")).get();
            broker.send("held", "bolt", "new");

            assertThat(rest.get(held).raw().body()).contains("503", "open transaction");
            producer.commitTransaction();
        }
        assertThat(rest.get(held).raw().body()).contains("\"new\"");
    }

    @Test
    void refusesWhatItDoesNotUnderstand() {
        assertThat(rest.get(newest).raw().body()).contains("400", "key is missing");
        assertThat(rest.get(newest + "?key=a&partiton=1").raw().body()).contains("400", "partiton is unknown");
        assertThat(rest.get(newest + "?key=a&partition=3").status()).isEqualTo(404);
        assertThat(rest.get(newest.replace(TOPIC, "absent") + "?key=a").errorCode())
                .isEqualTo(40403);
    }

    private static String value(String query) {
        Answer answer = rest.get(newest + query);
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json().at("/value/data").asText();
    }
}
