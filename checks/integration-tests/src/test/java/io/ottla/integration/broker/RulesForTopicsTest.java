package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules that are set while a node runs, as the admin client, REST and the node's own services meet them. */
@Tag("nodes")
@Tag("part:security")
class RulesForTopicsTest {
    private static final String RULES = "ottla.topic.rules.";
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource OLD = new ConfigResource(ConfigResource.Type.TOPIC, "old");

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                OttlaCluster.builder().set("offsets.topic.num.partitions", "5").start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        create(new NewTopic("old", 1, (short) 1).configs(Map.of("retention.ms", "-1")))
                .get();
        set(ALL_BROKERS, RULES + "names", "shop\\..+").get();
        set(ALL_BROKERS, RULES + "partitions.min", "2").get();
        set(ALL_BROKERS, RULES + "partitions.max", "4").get();
        set(ALL_BROKERS, RULES + "replicas.max", "1").get();
        set(ALL_BROKERS, RULES + "retention.ms.max", "604800000").get();
    }

    @AfterAll
    static void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void everyFormOfCreationIsChecked() throws Exception {
        assertBreaks("names", create(new NewTopic("other", 2, (short) 1)));
        assertBreaks("partitions.min", create(new NewTopic("shop.a", Optional.empty(), Optional.empty())));
        assertBreaks("partitions.min", create(new NewTopic("shop.a", Map.of(0, List.of(1)))));
        assertBreaks("replicas.max", create(new NewTopic("shop.a", Map.of(0, List.of(1, 2), 1, List.of(1, 2)))));
        assertBreaks(
                "retention.ms.max", create(new NewTopic("shop.a", 2, (short) 1).configs(Map.of("retention.ms", "-1"))));
        assertBreaks(
                "partitions.max",
                admin.createTopics(
                                List.of(new NewTopic("shop.a", 5, (short) 1)),
                                new CreateTopicsOptions().validateOnly(true))
                        .all());

        create(new NewTopic("shop.a", 2, (short) 1)).get();
    }

    @Test
    void whatIsWrongAnywayKeepsItsError() {
        assertThatThrownBy(create(new NewTopic("old", 1, (short) 1))::get)
                .hasCauseInstanceOf(TopicExistsException.class);
        assertThatThrownBy(create(new NewTopic("shop.b", 0, (short) 1))::get)
                .hasCauseInstanceOf(InvalidPartitionsException.class);
    }

    @Test
    void anOlderTopicMayChangeOnlyTowardsTheRules() throws Exception {
        set(OLD, "segment.ms", "100000").get();
        grow(4).get();
        reassign(List.of(1)).get();

        assertBreaks("partitions.max", grow(5));
        assertBreaks("replicas.max", reassign(List.of(1, 2)));
        set(OLD, "retention.ms", "5000").get();
        assertBreaks("retention.ms.max", set(OLD, "retention.ms", "-1"));
    }

    @Test
    void contradictoryRulesAndRulesOfOneBrokerAreRefused() {
        assertThatThrownBy(set(ALL_BROKERS, RULES + "partitions.min", "5")::get)
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("must not be above");
        assertThatThrownBy(set(new ConfigResource(ConfigResource.Type.BROKER, "1"), RULES + "names", ".*")::get)
                .hasMessageContaining("holds for all brokers");
    }

    @Test
    void restNamesTheRule() throws Exception {
        String topics = "/v3/clusters/" + admin.describeCluster().clusterId().get() + "/topics";

        HttpResponse<String> created = post(topics, "application/json", "{\"topic_name\": \"rest\"}");
        HttpResponse<String> written =
                post("/topics/rest", "application/vnd.kafka.json.v2+json", "{\"records\": [{\"value\": 1}]}");

        assertThat(List.of(created, written)).allSatisfy(response -> {
            assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
            assertThat(response.body()).contains(RULES + "names");
        });
    }

    @Test
    void theServicesCreateTheirOwnTopics() throws Exception {
        admin.alterConsumerGroupOffsets("group", Map.of(new TopicPartition("old", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        post("/subjects/s/versions", "application/json", "{\"schema\": \"\\\"int\\\"\"}");
        try (Admin connect = Admin.create(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "ottla-connect-topics"))) {
            connect.createTopics(List.of(new NewTopic("connect-configs", 1, (short) 1)))
                    .all()
                    .get();
        }

        await().untilAsserted(
                        () -> assertThat(admin.listTopics().names().get()).contains("_schemas", "connect-configs"));
    }

    private static void assertBreaks(String rule, KafkaFuture<?> result) {
        assertThatThrownBy(result::get)
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining(RULES + rule + "=");
    }

    private static KafkaFuture<Void> create(NewTopic topic) {
        return admin.createTopics(List.of(topic)).all();
    }

    private static KafkaFuture<Void> grow(int partitions) {
        return admin.createPartitions(Map.of("old", NewPartitions.increaseTo(partitions)))
                .all();
    }

    private static KafkaFuture<Void> reassign(List<Integer> replicas) {
        return admin.alterPartitionReassignments(
                        Map.of(new TopicPartition("old", 0), Optional.of(new NewPartitionReassignment(replicas))))
                .all();
    }

    private static KafkaFuture<Void> set(ConfigResource resource, String name, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all();
    }

    private static HttpResponse<String> post(String path, String type, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.httpUrl() + path))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }
}
