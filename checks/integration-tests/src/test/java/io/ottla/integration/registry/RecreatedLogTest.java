package io.ottla.integration.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody tries the registry, deletes its topic, and copies that of another registry. */
@Tag("nodes")
@Tag("part:http")
@OttlaTest
class RecreatedLogTest {
    private static final String KEY = "{'keytype':'SCHEMA','subject':'real%d','version':1,'magic':1}";
    private static final String VALUE =
            "{'subject':'real%1$d','version':1,'id':%1$d,'schema':'\\'long\\'','deleted':false}";

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void aLongerTopicIsReadFromItsStart(OttlaCluster cluster) throws Exception {
        HttpRequest trial = request(cluster, "/subjects/trial/versions")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json("{'schema':'\\'int\\''}")))
                .build();
        assertThat(send(trial)).contains("\"id\":1");

        Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(client);
                Producer<String, String> copier =
                        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.deleteTopics(List.of("_schemas")).all().get();
            admin.createTopics(List.of(
                            new NewTopic("_schemas", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
            for (int id = 1; id <= 50; id++) {
                copier.send(new ProducerRecord<>("_schemas", json(KEY.formatted(id)), json(VALUE.formatted(id))))
                        .get();
            }
        }

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(send(request(cluster, "/subjects").build()))
                                .contains("\"real1\"")
                                .doesNotContain("trial"));
        assertThat(send(request(cluster, "/schemas/ids/1").build())).contains("long");
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static HttpRequest.Builder request(OttlaCluster cluster, String path) {
        return HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path));
    }

    private String send(HttpRequest request) throws Exception {
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
