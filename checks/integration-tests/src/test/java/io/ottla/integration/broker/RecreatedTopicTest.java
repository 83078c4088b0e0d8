package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("part:broker")
class RecreatedTopicTest {
    private static final String TOPIC = "orders";

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerThatSleptThroughItReadsTheNewTopicFromItsStart(String protocol) throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .set("auto.create.topics.enable", "false")
                        .topic(TOPIC, 1)
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                Consumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrapServers(),
                                "group.id",
                                "billing",
                                "group.protocol",
                                protocol,
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            List<String> old = write(cluster, "old", 100);
            assertThat(readUpToLast(consumer, old)).isEqualTo(old);

            admin.deleteTopics(List.of(TOPIC)).all().get();
            cluster.createTopic(TOPIC, 1);
            List<String> fresh = write(cluster, "new", 300);

            assertThat(readUpToLast(consumer, fresh)).containsAll(fresh);
        }
    }

    private static List<String> write(OttlaCluster cluster, String prefix, int count) {
        List<String> values =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
        cluster.send(
                values.stream()
                        .map(value -> new ProducerRecord<String, String>(TOPIC, value))
                        .toList(),
                new StringSerializer(),
                new StringSerializer());
        return values;
    }

    private static List<String> readUpToLast(Consumer<String, String> consumer, List<String> written) {
        List<String> read = new ArrayList<>();
        await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
            return read.contains(written.get(written.size() - 1));
        });
        return read;
    }
}
