package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What plugins and their surroundings do wrong, and what the status then says. Commits happen only on events. */
@Tag("system")
@Tag("part:connect")
class ConnectFaultsIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with(
                    "ottla.connect.config",
                    Build.peerSources().resolve("connect-worker.properties").toString())
            .with("group.initial.rebalance.delay.ms", "0")
            // Only removal ends a member of the consumer protocol while a test waits.
            .with("group.consumer.max.session.timeout.ms", "900000")
            .with("group.consumer.session.timeout.ms", "900000")
            .with("ottla.connect.restart.backoff.ms", "100")
            .with("ottla.connect.restart.backoff.max.ms", "400")
            .with("ottla.connect.stall.ms", "5000")
            .with("ottla.connect.offset.flush.interval.ms", "3600000")
            .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter"));

    @TempDir
    static Path dir;

    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @BeforeAll
    static void installPlugin(@TempDir Path classes) throws IOException {
        Plugins.installScripted(Plugins.of(NODE.process()), classes);
    }

    @AfterEach
    void deleteConnectors() {
        api.get("/connectors")
                .body()
                .forEach(name -> api.expect(204, "DELETE", "/connectors/" + name.asText(), Map.of()));
    }

    @Test
    void aTaskStaysFailedOnOneRecordButOutlastsAnOutage() throws IOException {
        ScriptedConnector source = start("oversized", false, "poison=0:7");
        ScriptedConnector sink = start("refusing", true, "poison=0:7");
        ScriptedConnector outage = connector("outage", true);
        outage.set("always-put-runtime");
        api.create("outage", outage.config());
        api.awaitStall("oversized", "stays failed");
        api.awaitStall("refusing", "stays failed");
        assertThat(api.task("oversized").path("trace").asText())
                .contains("topic oversized, source partition {partition=0}, source offset {next=8}");
        assertThat(api.task("refusing").path("trace").asText()).contains("topic refusing, partition 0, offset 7:");
        assertThat(metrics())
                .contains("kafka_connect_task_error_total_record_errors{connector=\"oversized\",task=\"0\"} 3");
        api.awaitStall("outage", "scripted failure in put");
        await().until(() -> outage.lines("started").size() > 5);
        assertThat(source.lines("started")).hasSize(3);
        assertThat(sink.lines("started")).hasSize(3);

        outage.clear("always-put-runtime");
        api.awaitHealthy("outage");
        await().untilAsserted(() -> assertThat(outage.output()).containsExactlyInAnyOrderElementsOf(outage.input()));
    }

    @ParameterizedTest
    @CsvSource({"runtime, scripted failure", "memory, OutOfMemoryError"})
    void aSnapshotThatFailsIsWrittenThreeTimesUntilItIsRestarted(String kind, String cause) throws IOException {
        String name = "snapshot-" + kind;
        ScriptedConnector source = connector(name, false);
        source.set(name);
        api.create(name, source.config("snapshot=true"));

        api.awaitStall(name, "stays failed");
        assertThat(api.task(name).path("state").asText()).isEqualTo("FAILED");
        assertThat(api.task(name).path("trace").asText()).contains("3 times in a row", cause);
        assertThat(source.lines("started")).hasSize(3);

        source.clear(name);
        api.expect(204, "POST", "/connectors/" + name + "/tasks/0/restart", Map.of());
        api.awaitHealthy(name);
    }

    @Test
    void aNewerVersionBesideThePluginIsTakenOnlyByARestartOnRequest() throws IOException {
        ScriptedConnector sink = start("kept", true);
        api.awaitHealthy("kept");
        String first = api.task("kept").path("version").asText();
        Path plugins = Plugins.of(NODE.process());
        Path newer = Files.copy(plugins.resolve("scripted.jar"), plugins.resolve("scripted-2.0.jar"));
        try {
            assertThat(api.get("/connector-plugins").body().findValuesAsText("version"))
                    .contains("2.0");

            Workers.kill9(NODE.process());
            await().until(() -> sink.lines("started").size() == 2);
            api.awaitHealthy("kept");
            sink.set("always-put-runtime");
            sink.feed(10);
            await().until(() -> sink.lines("started").size() > 3);
            sink.clear("always-put-runtime");
            api.awaitHealthy("kept");
            assertThat(api.status("kept").findValuesAsText("version")).containsExactly(first, first);

            api.expect(202, "POST", "/connectors/kept/restart?includeTasks=true", Map.of());
            await().untilAsserted(() ->
                    assertThat(api.status("kept").findValuesAsText("version")).containsExactly("2.0", "2.0"));
        } finally {
            Files.delete(newer);
        }
    }

    @Test
    void aSourceThatGoesOnAfterEachFailureKeepsRestarting() throws IOException {
        ScriptedConnector source = connector("limited", false);
        source.set("snapshot-runtime");
        api.create("limited", source.config());

        await().untilAsserted(() -> assertThat(source.lines("started")).hasSize(2));
        for (int starts : List.of(3, 4, 5)) {
            source.feed(10);
            await().untilAsserted(() -> assertThat(source.lines("started")).hasSize(starts));
        }
        assertThat(source.output()).containsExactlyInAnyOrderElementsOf(source.input());
    }

    @Test
    void lostConnectionsEndNoRestarts() throws IOException {
        ScriptedConnector source = connector("reset", false);
        source.set("snapshot-connection");
        api.create("reset", source.config("snapshot=true"));

        await().until(() -> source.lines("started").size() > 5);
        source.clear("snapshot-connection");
        api.awaitHealthy("reset");
    }

    @Test
    void showsWhatStandsStillUntilItMovesAndWritesNothingForIdleTasks() throws IOException {
        ScriptedConnector blocked = connector("blocked", true);
        blocked.set("always-put-block");
        api.create("blocked", blocked.config());
        ScriptedConnector retrying = connector("retrying", false);
        retrying.set("always-poll-retriable");
        api.create("retrying", retrying.config());
        api.awaitStall("blocked", "has not returned from put");
        api.awaitStall("retrying", "scripted failure in poll");
        await().until(() -> api.task("blocked").path("lag").isNull());
        JsonNode plain = api.get("/connectors/blocked/tasks/0/status").body();
        assertThat(plain.fieldNames()).toIterable().containsOnly("id", "state", "worker_id", "version", "trace");
        assertThat(plain.path("trace").asText())
                .startsWith("Stalled since "
                        + api.task("blocked").at("/stalled/since").asText());
        assertThat(metrics())
                .containsPattern("ottla_connect_stalled_seconds\\{connector=\"blocked\",task=\"0\"} [1-9]");
        assertThat(Ottla.run("connect", "status", "blocked", "--url", NODE.httpUrl())
                        .output())
                .contains("unknown", "has not returned from put");
        assertThat(Ottla.run("cluster", "health", "--url", NODE.httpUrl()).run().out())
                .contains(
                        "critical: Connector blocked does not work since",
                        "task 0: the plugin has not returned from put");

        blocked.clear("always-put-block");
        retrying.clear("always-poll-retriable");
        List.of("blocked", "retrying").forEach(api::awaitHealthy);
        assertThat(metrics()).contains("ottla_connect_stalled_seconds{connector=\"blocked\",task=\"0\"} 0.0");
        await().until(() -> {
            var ends = JavaClients.ends(NODE.bootstrap(), "_ottla-connect-status");
            long ageMs = api.task("retrying").path("last_record_age_ms").asLong();
            await().until(() -> api.task("retrying").path("last_record_age_ms").asLong() > ageMs + 3_000);
            return ends.equals(JavaClients.ends(NODE.bootstrap(), "_ottla-connect-status"));
        });
    }

    @Test
    void aPauseFlushesAndCommitsAlsoBehindAnInterceptor() throws IOException {
        ScriptedConnector sink =
                start("paused", true, "buffer=true", "consumer.override.interceptor.classes=scripted.Scripted$Copying");
        await().until(sink::hasAcceptedAll);
        api.expect(202, "PUT", "/connectors/paused/pause", Map.of());
        api.awaitTask("paused", "state", "PAUSED");
        assertThat(sink.output()).containsExactlyInAnyOrderElementsOf(sink.input());
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            await().until(() -> sink.hasCommittedAll(admin));
        }
    }

    @Test
    void aDeadLetterThatIsTooLargeIsWrittenWithoutItsData() throws IOException {
        ScriptedConnector sink = new ScriptedConnector(NODE.bootstrap(), dir, "large", true).withTopic();
        try (var producer = JavaClients.producer(NODE.bootstrap(), Map.of("max.request.size", 4_000_000))) {
            Stream.of("1", "{".repeat(1_500_000), "2")
                    .forEach(value -> JavaClients.get(producer.send(new ProducerRecord<>("large", 0, null, value))));
        }
        api.create(
                "large",
                sink.config(
                        "value.converter=org.apache.kafka.connect.json.JsonConverter",
                        "value.converter.schemas.enable=false",
                        "errors.tolerance=all",
                        "errors.deadletterqueue.topic.name=letters",
                        "errors.deadletterqueue.topic.replication.factor=1"));
        await().until(sink::output, List.of("1", "2")::equals);
        ConsumerRecord<String, String> letter = await().until(
                        () -> JavaClients.readAll(NODE.bootstrap(), "letters"), all -> all.size() == 1)
                .get(0);
        assertThat(letter.value()).isEmpty();
        assertThat(letter.headers().lastHeader("__connect.errors.offset").value())
                .asString()
                .isEqualTo("1");
        api.awaitTask("large", "last_error", "topic large, partition 0, offset 1");
        assertThat(api.task("large").path("restarts").asInt()).isZero();
    }

    /** The record is smaller than a producer's batch, and has tiny ones on both sides. */
    @Test
    void aSourceSkipsARecordAboveALowLimitOfItsTopic() throws IOException {
        JavaClients.createTopic(NODE.bootstrap(), "low", 2, Map.of("max.message.bytes", "2000"));
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "low", false);
        source.feed(10);
        api.create("low", source.config("poison=0:7", "poison.bytes=3000", "errors.tolerance=all"));

        api.awaitTask("low", "last_error", "topic low, source partition {partition=0}, source offset {next=8}");
        await().until(source::hasAcceptedAll);
        assertThat(source.output()).hasSize(19).doesNotHaveDuplicates();
    }

    @Test
    void aRestartOfTheConnectorGivesItsTasksARotatedSecret() throws IOException {
        Path secret = Files.writeString(dir.resolve("secret"), "key=old");
        ScriptedConnector source = start("rotated", false, "secret=${file:" + secret + ":key}");
        await().until(source::hasAcceptedAll);
        Files.writeString(secret, "key=new");
        api.expect(204, "POST", "/connectors/rotated/restart", Map.of());
        await().until(() -> source.lines("started"), List.of("0 old", "0 new")::equals);
    }

    @Test
    void aSinkOfTheConsumerProtocolReplacesItsKilledPredecessor() throws IOException {
        ScriptedConnector sink = start("next", true, "consumer.override.group.protocol=consumer");
        await().until(sink::hasAcceptedAll);
        Workers.kill9(NODE.process());
        sink.feed(1);
        await().until(sink::hasAcceptedAll);
        api.awaitHealthy("next");
        assertThat(api.task("next").path("last_error").asText()).contains("exited with code 137");
    }

    @Test
    void anOrdinaryConsumerInConnectsGroupChangesNothing() throws IOException {
        ScriptedConnector source = start("undisturbed", false);
        await().until(source::hasAcceptedAll);
        try (var consumer = JavaClients.consumer(
                NODE.bootstrap(), Map.of("group.id", "ottla-connect", "auto.offset.reset", "earliest"))) {
            consumer.subscribe(List.of("undisturbed"));
            await().pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            // The node looks at the group as often as a task reports.
            long ageMs = api.task("undisturbed").path("last_record_age_ms").asLong();
            await().until(() ->
                    api.task("undisturbed").path("last_record_age_ms").asLong() > ageMs + 4_500);
            api.expect(200, "GET", "/health", Map.of());
        }
        assertThat(source.lines("started")).hasSize(1);
    }

    private ScriptedConnector start(String name, boolean sink, String... settings) throws IOException {
        ScriptedConnector connector = connector(name, sink);
        api.create(name, connector.config(settings));
        return connector;
    }

    private static ScriptedConnector connector(String name, boolean sink) throws IOException {
        ScriptedConnector connector = new ScriptedConnector(NODE.bootstrap(), dir, name, sink).withTopic();
        connector.feed(10);
        return connector;
    }

    private static String metrics() throws IOException {
        try (InputStream metrics =
                URI.create(NODE.httpUrl() + "/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
