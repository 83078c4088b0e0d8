package io.ottla.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.Node;
import io.ottla.server.cli.CapturedCli;
import io.ottla.server.options.NodeOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets quotas with the command line, and checks what Kafka's clients see. */
@Tag("nodes")
@Tag("part:cli")
class QuotasOnNodeTest {
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    private static Node node;

    @BeforeAll
    static void start() {
        node = Node.start(NodeOptions.dev(folder).onFreePorts().withSettings(Map.of("quota.window.num", "2")));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void setsListsAndDeletesQuotas() {
        run(0, "quota set --user bob --default-client-id producer_byte_rate=1e7 request_percentage=0.5");
        assertThat(run(0, "quota list --user bob")).contains("user=bob,client-id=<default>", "10000000", "0.5");

        run(0, "quota delete --user bob --default-client-id request_percentage");
        assertThat(run(0, "quota list --user bob --json")).contains("producer_").doesNotContain("request_");
        run(0, "quota delete --user bob --default-client-id");
        assertThat(run(1, "quota delete --user bob --default-client-id")).contains("no such quota");
        assertThat(run(2, "quota set --user bob request_percentage=1MB")).contains("not a number");
        assertThat(run(0, "quota set --user Group:billing producer_byte_rate=1"))
                .contains("do not apply to groups");
        assertThat(run(2, "quota set producer_byte_rate=1")).contains("--user");
    }

    @Test
    void throttledClientsSeeTheDelayAndLoseNothing() {
        run(0, "topic create slow");
        run(0, "quota set --client-id slow producer_byte_rate=10000 consumer_byte_rate=10000");
        List<String> values = List.of("a".repeat(11_000), "b", "c");
        try (var producer = new KafkaProducer<>(client("slow"), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                assertThat(producer.send(new ProducerRecord<>("slow", value))).succeedsWithin(WITHIN);
            }
            assertThat(metric(producer.metrics(), "produce-throttle-time-max")).isPositive();
        }
        try (var consumer = new KafkaConsumer<>(client("slow"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("slow", 0)));
            consumer.seekToBeginning(consumer.assignment());
            List<String> read = new ArrayList<>();
            Awaitility.await().atMost(WITHIN).pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(one -> read.add(one.value()));
                assertThat(read).isEqualTo(values);
            });
            assertThat(metric(consumer.metrics(), "fetch-throttle-time-max")).isPositive();
        }
    }

    @Test
    void aNewConnectionIsAcknowledgedOnlyWhenTheClientsDebtIsPaid() {
        run(0, "topic create script");
        run(0, "quota set --client-id script producer_byte_rate=10000");
        sendByNewProducer("x".repeat(40_000));

        // The response has waited for the debt, so it tells only of what its own record added.
        assertThat(sendByNewProducer("x")).isLessThan(100);
    }

    /** Returns the throttle time of the response. */
    private static double sendByNewProducer(String value) {
        try (var producer = new KafkaProducer<>(client("script"), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>("script", value))).succeedsWithin(WITHIN);
            return metric(producer.metrics(), "produce-throttle-time-max");
        }
    }

    @Test
    void refusesTopicChangesOverTheMutationQuota() {
        run(0, "quota set --client-id busy controller_mutation_rate=0.001");
        create("first");

        assertThatThrownBy(() -> create("second")).isInstanceOf(ThrottlingQuotaExceededException.class);
        assertThatThrownBy(() -> asBusy(admin -> admin.createPartitions(
                                Map.of("first", NewPartitions.increaseTo(2)),
                                new CreatePartitionsOptions().retryOnQuotaViolation(false))
                        .all()))
                .isInstanceOf(ThrottlingQuotaExceededException.class);
        assertThatThrownBy(() -> asBusy(admin -> admin.deleteTopics(
                                List.of("first"), new DeleteTopicsOptions().retryOnQuotaViolation(false))
                        .all()))
                .isInstanceOf(ThrottlingQuotaExceededException.class);
        assertThat(run(0, "topic list")).contains("first").doesNotContain("second");
    }

    @Test
    void servesConnectionsThatTheCreationRateDelayed() {
        try (Admin admin = Admin.create(client("operator"))) {
            changeCreationRate(admin, AlterConfigOp.OpType.SET);
            assertThat(run(0, "topic list")).contains("TOPIC");
            changeCreationRate(admin, AlterConfigOp.OpType.DELETE);
        }
    }

    private static void changeCreationRate(Admin admin, AlterConfigOp.OpType type) {
        var allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        var change = new AlterConfigOp(new ConfigEntry("max.connection.creation.rate", "1"), type);
        Await.result(admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(change)))
                .all());
    }

    private static void create(String topic) {
        asBusy(admin -> admin.createTopics(
                        List.of(new NewTopic(topic, 1, (short) 1)),
                        new CreateTopicsOptions().retryOnQuotaViolation(false))
                .all());
    }

    /** Uses a new connection, because a refusal mutes the old one. */
    private static void asBusy(Function<Admin, KafkaFuture<Void>> call) {
        try (Admin admin = Admin.create(client("busy"))) {
            Await.result(call.apply(admin));
        }
    }

    private static Map<String, Object> client(String id) {
        return Map.of("bootstrap.servers", node.kafka().toString(), "client.id", id);
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    private static String run(int exitCode, String line) {
        return CapturedCli.expect(exitCode, line + " --bootstrap " + node.kafka());
    }
}
