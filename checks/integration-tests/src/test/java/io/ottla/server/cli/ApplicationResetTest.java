package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.clients.KafkaResults;
import io.ottla.testkit.OttlaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ottla streams reset}. */
@Tag("system")
@Tag("part:streams")
class ApplicationResetTest {
    private static OttlaCluster cluster;
    private static Operator operator;
    private static Admin admin;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.builder()
                .set("group.streams.initial.rebalance.delay.ms", "0")
                .start();
        operator = new Operator(cluster);
        admin = Admin.create(connection());
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "streams"})
    void anApplicationCountsItsInputAgainFromNothing(String protocol) {
        String id = "count-" + protocol;
        fill(id + "-in", id + "-through");
        List<Long> counts = new CopyOnWriteArrayList<>();
        try (KafkaStreams first = counting(id, protocol, counts)) {
            first.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> counts.size() == 2);
            assertThat(operator.run(1, "streams reset " + id + " --execute --yes"))
                    .contains("stop all its instances");
        }
        String reset = "streams reset " + id + " --intermediate " + id + "-through";

        assertThat(operator.run(0, reset))
                .contains(id + "-in 0 2 0", id + "-through 0 2 2", id + "-counts-changelog", id + "-counts-repartition")
                .contains("Nothing was changed", "local state");
        assertThat(operator.run(2, reset + " --execute")).contains("--yes");
        assertThat(topics()).contains(id + "-counts-changelog");

        operator.run(0, reset + " --execute --yes");

        await().until(() -> topics().stream().noneMatch(topic -> topic.startsWith(id + "-counts")));
        try (KafkaStreams second = counting(id, protocol, counts)) {
            second.cleanUp();
            second.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> counts.size() >= 4);
        }
        assertThat(counts).containsExactly(1L, 2L, 1L, 2L);
    }

    @Test
    void deletesNoTopicWhoseNameFitsAnotherApplicationUnlessTold() {
        fill("shop-in", "shop-a-changelog", "shop-eu-a-changelog", "shop-eu-b-changelog", "shopping-a-changelog");
        commit("shop", "shop-in");
        commit("shop-eu", "shop-in");
        commit("audit", "shop-a-changelog");

        assertThat(operator.run(2, "streams reset shop --keep shop-c-changelog"))
                .contains("no internal topic of shop");
        assertThat(operator.run(1, "streams reset shop-eu --execute --yes"))
                .contains("may belong to shop: shop-eu-a-changelog, shop-eu-b-changelog");
        assertThat(operator.run(1, "streams reset shop --keep shop-eu-a-changelog --execute --yes"))
                .contains("may belong to shop-eu: shop-eu-b-changelog.");
        assertThat(
                        operator.run(
                                0,
                                "streams reset shop --keep shop-eu-a-changelog --delete shop-eu-b-changelog --to-offset 1 --execute --yes"))
                .contains("shop-in 0 0 1", "Tables lose the rows", "The group audit also reads");

        await().untilAsserted(() -> assertThat(topics().stream().filter(topic -> topic.startsWith("shop")))
                .containsExactlyInAnyOrder("shop-in", "shop-eu-a-changelog", "shopping-a-changelog"));
    }

    @Test
    void resetsAnInputWhoseNameLooksInternal() {
        fill("orders-db-changelog", "orders-own-repartition");
        commit("orders", "orders-db-changelog");
        commit("orders", "orders-own-repartition");

        assertThat(operator.run(0, "streams reset orders --keep orders-own-repartition --to-latest --execute --yes"))
                .contains("orders-db-changelog 0 0 2", "orders-own-repartition 0 0 0");

        assertThat(topics()).contains("orders-db-changelog", "orders-own-repartition");
    }

    @Test
    void deletesTheTopicsOfAnApplicationWhoseGroupHasExpired() {
        fill("expired-in", "expired-a-changelog");

        operator.run(0, "streams reset expired --execute --yes");

        await().untilAsserted(() -> assertThat(topics()).contains("expired-in").doesNotContain("expired-a-changelog"));
    }

    @Test
    void refusesAnApplicationThatHasNeitherGroupNorTopics() {
        assertThat(operator.run(1, "streams reset absent --execute --yes")).contains("does not exist");
    }

    private KafkaStreams counting(String id, String protocol, List<Long> counts) {
        StreamsBuilder builder = new StreamsBuilder();
        // The optimizer makes the input the changelog of this table.
        builder.table(id + "-in", Materialized.as("rows")).toStream().to(id + "-through");
        builder.stream(id + "-through")
                .groupBy((key, value) -> value)
                .count(Materialized.as("counts"))
                .toStream()
                .foreach((word, count) -> counts.add(count));
        return new KafkaStreams(
                builder.build(Utils.mkProperties(Map.of("topology.optimization", "all"))),
                new StreamsConfig(Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "application.id",
                        id,
                        "group.protocol",
                        protocol,
                        "topology.optimization",
                        "all",
                        "state.dir",
                        folder.toString(),
                        "statestore.cache.max.bytes",
                        0,
                        "default.key.serde",
                        Serdes.StringSerde.class,
                        "default.value.serde",
                        Serdes.StringSerde.class)));
    }

    /** Creates the topics, and writes one word twice to the first. */
    private static void fill(String... topics) {
        KafkaResults.result(admin.createTopics(List.of(topics).stream()
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all());
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            List.of("a", "b").forEach(key -> producer.send(new ProducerRecord<>(topics[0], key, "word")));
        }
    }

    private static void commit(String group, String topic) {
        KafkaResults.result(
                admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                        .all());
    }

    private static Set<String> topics() {
        return KafkaResults.result(admin.listTopics().names());
    }

    private static Map<String, Object> connection() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }
}
