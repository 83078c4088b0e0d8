package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.level.Release;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator learns about clients, groups and problems, and what the page on erasure promises. */
@Tag("nodes")
@Tag("part:cli")
class OperatorsViewTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    private static OnNode cluster;

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> quick = Map.of(
                "ottla.problems.patience.ms",
                "2000",
                "log.retention.check.interval.ms",
                "200",
                "log.cleaner.backoff.ms",
                "200");
        cluster = new OnNode(
                Node.start(NodeOptions.dev(folder.resolve("node")).onFreePorts().withSettings(quick)), folder);
    }

    @AfterAll
    static void stop() {
        cluster.node().close();
    }

    private static KafkaProducer<String, String> producer(String clientId) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.node().kafka().toString(), "client.id", clientId),
                new StringSerializer(),
                new StringSerializer());
    }

    private static String metrics() throws IOException {
        try (InputStream in =
                URI.create(cluster.node().httpUrl() + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theHeaviestClientComesFirstAndBothPortsCount() throws Exception {
        try (var heavy = producer("importer");
                var light = producer("shop")) {
            light.send(new ProducerRecord<>("load", "tea")).get();
            for (int count = 0; count < 20; count++) {
                heavy.send(new ProducerRecord<>("load", "x".repeat(500_000))).get();
            }
        }
        cluster.http("GET", "/v3/clusters", "");

        String list = CapturedCli.run(0, "client list --url " + cluster.node().httpUrl(), "~")
                .out();

        assertThat(list.lines().skip(1).findFirst().orElseThrow())
                .contains("importer", "kafka", "127.0.0.1", "apache-kafka-java 4.");
        assertThat(list).containsPattern("shop +kafka").containsPattern("Java-http-client +http");
        assertThat(metrics())
                .containsPattern("ottla_client_received_bytes_total\\{client_id=\"importer\".* 1\\.00\\d*E7");
    }

    @Test
    void aSubscribedClientsMetricsAppear() throws Exception {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", cluster.node().kafka().toString()))) {
            List<AlterConfigOp> wish = Map.of(
                            "metrics",
                            "org.apache.kafka.producer.record.queue",
                            "match",
                            "client_id=push.*",
                            "interval.ms",
                            "200")
                    .entrySet()
                    .stream()
                    .map(one ->
                            new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "queues"), wish))
                    .all()
                    .get();
        }

        try (var pusher = producer("pusher");
                var other = producer("other")) {
            other.send(new ProducerRecord<>("pushed", "tea")).get();
            pusher.send(new ProducerRecord<>("pushed", "tea")).get();

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(metrics().lines().filter(line -> line.startsWith("ottla_client_pushed{")))
                                    .isNotEmpty()
                                    .allSatisfy(line -> assertThat(line)
                                            .contains("client_id=\"pusher\"", "producer.record.queue.time")));
            JsonNode page = cluster.http("GET", "/console/api/clients?client_id=pusher", "");
            assertThat(page.at("/pushed/0/values").findValuesAsText("name"))
                    .contains("org.apache.kafka.producer.record.queue.time.avg");
        }
    }

    @Test
    void aStoppedGroupHasALagAndAProblemThatCanPage() throws Exception {
        cluster.run(0, "produce bills --file " + cluster.file("a\nb\nc\n"));
        cluster.run(
                0, "group reset billing --topic bills --to-earliest --execute --undo-file " + folder.resolve("undo"));

        assertThat(cluster.run(0, "group list").out()).containsPattern("(?m)^billing .* 3$");
        assertThat(cluster.run(0, "group describe --all").out()).containsPattern("bills +0 +0 +3 +3");
        try (var producer = producer("bills")) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                producer.send(new ProducerRecord<>("bills", "d")).get();
                assertThat(metrics()).contains("ottla_problems{kind=\"lag\",name=\"billing\",severity=\"warning\"} 1");
            });
        }
    }

    @Test
    void eachNodeTellsItsVersion() throws IOException {
        assertThat(cluster.run(0, "cluster describe").out()).contains("  " + Release.VERSION);
        assertThat(metrics()).contains("ottla_build_info{version=\"" + Release.VERSION);
    }

    @Test
    void aDryRunFailsWhereTheDeletionWould() throws Exception {
        cluster.run(0, "topic create table --config cleanup.policy=compact");
        cluster.run(0, "produce table --key-separator : --file " + cluster.file("a:1\n"));

        assertThat(cluster.http("GET", "/console/api/topics/table/deletion-plan?before=end", "")
                        .path("message")
                        .asText())
                .contains("cleanup.policy lacks delete");
    }

    @Test
    void aTombstoneErasesOneKeyAndLeavesTheHistoryOfOthers() throws Exception {
        cluster.run(
                0,
                "topic create customers --config cleanup.policy=compact,delete --config ottla.compaction.versions=100000 --config max.compaction.lag.ms=1s");
        cluster.run(
                0, "produce customers --key-separator : --file " + cluster.file("ann:Köln\nbob:Bonn\n".repeat(2_000)));

        cluster.run(
                0,
                "produce customers --json --file "
                        + cluster.file("{\"key\": \"ann\", \"value\": null, \"partition\": 0}\n"));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.run(0, "tail customers --from beginning")
                                .out())
                        .doesNotContain("Köln"));
        assertThat(cluster.run(0, "tail customers --from beginning --key-equals bob")
                        .out())
                .hasLineCount(2_000);
    }
}
