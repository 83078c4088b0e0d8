package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster without a setting for replicas grows from one node to three, and takes writes while any follower is down (safety rules S1, C7). */
@Tag("faults")
@Tag("part:cluster")
class SafeDefaultsTest {
    private static final String ORDERS = "orders";
    private static final String SINGLE = "single";
    private static final List<String> GROWING = List.of(ORDERS, "__transaction_state");

    @Test
    void topicsGainReplicasAndAMinimumAsBrokersJoin() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .set("transaction.state.log.num.partitions", "2")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(1)))) {
            admin.createTopics(List.of(
                            new NewTopic(ORDERS, Optional.of(1), Optional.empty()), new NewTopic(SINGLE, 1, (short) 1)))
                    .all()
                    .get();
            commit(cluster, "alone");
            assertThat(get(cluster, "/health/stoppable")).doesNotContain(SINGLE);

            cluster.addBroker();
            awaitInSync(admin, 2);
            assertThat(minimum(admin, ORDERS)).isEqualTo("1");
            cluster.stopBroker(2);
            commit(cluster, "one of two");
            cluster.startBroker(2);

            cluster.addBroker();
            awaitInSync(admin, 3);
            await().untilAsserted(() -> assertThat(minimum(admin, ORDERS)).isEqualTo("2"));
            commit(cluster, "three");

            assertThat(cluster.awaitRecords(ORDERS, 3))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("alone", "one of two", "three");
            assertThat(minimum(admin, SINGLE)).isEqualTo("1");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(get(cluster, "/health/stoppable"))
                            .startsWith("200 ")
                            .contains("only copy here, and go offline: 1 (single)"));
        }
    }

    private static void awaitInSync(Admin admin, int replicas) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(admin.describeTopics(GROWING)
                                .allTopicNames()
                                .get()
                                .values())
                        .flatMap(topic -> topic.partitions())
                        .allSatisfy(partition -> assertThat(partition.isr()).hasSize(replicas)));
    }

    private static String minimum(Admin admin, String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get("min.insync.replicas")
                .value();
    }

    private static void commit(OttlaCluster cluster, String value) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(1), "transactional.id", "clerk");
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>(ORDERS, value));
            producer.commitTransaction();
        }
    }

    private static String get(OttlaCluster cluster, String path) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(cluster.httpUrl(1) + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
