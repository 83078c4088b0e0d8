package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One cluster for a class, described by its superclass, itself and a nested class. */
@Tag("nodes")
@Tag("part:clients")
@OttlaTest(
        topics = {"orders:3", "audit"},
        partitions = 2,
        settings = "log.retention.hours=2")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SharedClusterTest extends SharedClusterBase {
    private static OttlaCluster first;

    private final String addressAtCreation = System.getProperty("spring.kafka.bootstrap-servers");

    @BeforeAll
    void springFindsItBeforeTheFirstTest(OttlaCluster cluster) {
        first = cluster;
        assertThat(addressAtCreation).isEqualTo(cluster.bootstrapServers());
    }

    @Test
    void addsItsSettingsAndTopicsToThoseOfItsSuperclass(OttlaCluster cluster) throws Exception {
        assertThat(cluster).isSameAs(first);
        assertThat(cluster.settings())
                .isEqualTo(Map.of("auto.create.topics.enable", "false", "log.retention.hours", "2"));
        assertThat(List.of(partitions("orders"), partitions("audit"), partitions("inherited")))
                .containsExactly(3, 2, 2);
    }

    @Test
    @OttlaTest(apply = "src/test/resources/cluster")
    void appliesTheFilesOfALargerClusterWithLogins(OttlaCluster cluster, @TempDir Path folder) throws Exception {
        assertThat(partitions("shop.orders")).isEqualTo(4);

        Path file = Files.writeString(
                folder.resolve("more.yaml"), "topics:\n  shop.orders:\n    partitions: ${env:COUNT}\n");
        cluster.apply(List.of(file), Map.of("COUNT", "5"));

        assertThat(partitions("shop.orders")).isEqualTo(5);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.apply(List.of(file), Map.of("COUNT", "2")))
                .withMessageContaining("more.yaml:3: topic shop.orders: it has 5 partitions");
    }

    @Test
    void sendsAndAwaitsRecords(OttlaCluster cluster) {
        List<ProducerRecord<Integer, String>> records = IntStream.range(0, 2_000)
                .mapToObj(number -> new ProducerRecord<>("orders", number, "x".repeat(500)))
                .toList();
        cluster.send(records, new IntegerSerializer(), new StringSerializer());

        assertThat(cluster.awaitRecords(
                        "orders", 2_000, Duration.ofSeconds(30), new IntegerDeserializer(), new StringDeserializer()))
                .extracting(ConsumerRecord::key)
                .hasSize(2_000)
                .doesNotHaveDuplicates();
    }

    @Test
    void saysWhatDidNotArrive(OttlaCluster cluster) {
        assertThatThrownBy(() -> awaitBriefly("audit"))
                .hasMessage("expected 1 records in audit within 200 ms, but it has 0");
        assertThatThrownBy(() -> awaitBriefly("odrers")).hasMessageEndingWith("the topic does not exist");
        assertThatThrownBy(() -> cluster.createTopic("audit", 1)).hasMessageContaining("already exists");
    }

    @Nested
    @OttlaTest(topics = "nested:1")
    class Inner {
        @Test
        @OttlaTest(topics = "own")
        void usesTheClusterOfItsEnclosingClass(OttlaCluster cluster) throws Exception {
            assertThat(cluster).isSameAs(first);
            assertThat(partitions("own")).isEqualTo(2);
            assertThat(cluster.send("nested", "key", "tea").offset()).isZero();
            assertThat(cluster.awaitRecords("nested", 1))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("tea");
        }
    }

    private static void awaitBriefly(String topic) {
        first.awaitRecords(topic, 1, Duration.ofMillis(200), new StringDeserializer(), new StringDeserializer());
    }

    private static int partitions(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            return admin.describeTopics(List.of(topic))
                    .allTopicNames()
                    .get()
                    .get(topic)
                    .partitions()
                    .size();
        }
    }
}
