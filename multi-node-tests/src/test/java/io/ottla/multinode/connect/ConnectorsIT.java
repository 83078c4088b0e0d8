package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Connectors on one shared node. */
@Tag("system")
@Tag("part:connect")
class ConnectorsIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(settings -> settings.with("ottla.connect.heap", "192m")
            .with(
                    "ottla.connect.config",
                    Build.peerSources().resolve("connect-worker.properties").toString())
            .with("ottla.connect.restart.backoff.ms", "200")
            .with("ottla.connect.stall.ms", "5000")
            .with(
                    "ottla.connect.jvm.options",
                    "-Dcom.sun.management.jmxremote.port="
                            + FreePorts.addresses(1).get(0).replaceFirst(".*:", "")
                            + " -Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false")
            .with("ottla.connect.offset.flush.interval.ms", "200")
            .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter"));

    @RegisterExtension
    final Peers peers = new Peers();

    private final Path dir = peers.folder("connect-files");
    private final ConnectClient api =
            new ConnectClient(NODE.process().addresses().http());

    @BeforeAll
    static void installPlugins(@TempDir Path classes) throws IOException {
        Path plugins = Plugins.of(NODE.process());
        Plugins.installFileConnectors(plugins);
        Plugins.installFaultySource(plugins, classes);
        Plugins.installPeer(plugins, "mongodb");
        Plugins.installPeer(plugins, "iceberg");
        Files.writeString(plugins.resolve("broken.jar"), "not a zip file");
    }

    @AfterEach
    void deleteConnectors() {
        api.get("/connectors")
                .body()
                .forEach(name -> api.expect(204, "DELETE", "/connectors/" + name.asText(), Map.of()));
    }

    @Test
    void createsUpdatesPausesAndDeletesAConnector() throws IOException {
        FileCopy first = running("life");
        api.expect(409, "POST", "/connectors", Map.of("name", "life", "config", first.source()));
        api.expect(400, "PUT", "/connectors/life/config", first.source("batch.size=many"));
        api.expect(202, "PUT", "/connectors/life/pause", Map.of());
        api.awaitTask("life", "state", "PAUSED");
        first.append("b");
        assertThat(first.values()).containsExactly("a");
        api.resume("life");
        first.awaitTopic("a", "b");
        FileCopy second = copy("updated", "c");
        api.expect(200, "PUT", "/connectors/life/config", second.source());
        second.awaitTopic("c");
        api.expect(204, "DELETE", "/connectors/life", Map.of());
        api.expect(404, "GET", "/connectors/life", Map.of());
    }

    @Test
    void describesPatchesRestartsAndValidates() throws IOException {
        // An awaited create activates Connect, so that the single requests below do not time out.
        running("before-rest");
        new RestEndpoints(api, copy("described", "a")).check();
    }

    @Test
    void servesItsVersionHealthAndMetrics() throws IOException {
        running("measured");
        assertThat(api.get("/").body().path("kafka_cluster_id").asText()).isNotBlank();
        api.expect(200, "GET", "/health", Map.of());
        assertThat(NODE.process().log()).doesNotContain("GROUP_ID_NOT_FOUND");
        await().untilAsserted(() -> {
            try (InputStream metrics =
                    URI.create(NODE.httpUrl() + "/metrics").toURL().openStream()) {
                assertThat(metrics)
                        .asString(StandardCharsets.UTF_8)
                        .contains("kafka_connect_source_task_source_record_poll_total{")
                        .containsPattern("kafka_connect_worker_task_startup_success_total [1-9]")
                        .containsPattern("kafka_connect_worker_rebalance_completed_rebalances_total [1-9]");
            }
        });
    }

    @Test
    void commandsCreateShowAndDeleteAConnector() throws IOException {
        FileCopy copy = copy("cli", "a");
        Path file = Files.write(
                dir.resolve("cli.properties"),
                copy.source("name=cli").entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
        assertThat(command("create", file.toString()).output()).contains("created connector cli");
        copy.awaitTopic("a");
        api.awaitTask("cli", "state", "RUNNING");
        assertThat(command("status", "cli").output()).contains("RUNNING");
        command("delete", "cli").output();
        ClientProcess.Result missing = command("pause", "cli").run();
        assertThat(missing.exitCode()).isNotZero();
        assertThat(missing.err()).contains("cli").hasLineCount(1);
    }

    @Test
    void transformsByPredicateAndConvertsThroughTheRegistry() throws IOException {
        FileCopy copy = copy("avro", "a");
        String converter = "value.converter=io.ottla.connect.convert.avro.AvroConverter";
        String builtIn = "org.apache.kafka.connect.transforms.";
        api.create(
                "avro",
                copy.source(
                        converter,
                        "transforms=drop,wrap",
                        "predicates=empty",
                        "predicates.empty.type=" + builtIn + "predicates.RecordIsTombstone",
                        "transforms.drop.type=" + builtIn + "Filter",
                        "transforms.drop.predicate=empty",
                        "transforms.wrap.type=" + builtIn + "HoistField$Value",
                        "transforms.wrap.field=line",
                        "transforms.wrap.predicate=empty",
                        "transforms.wrap.negate=true"));
        api.create("avro-sink", copy.sink(converter));
        copy.awaitSink("Struct{line=a}");
        assertThat(api.get("/subjects/avro-value/versions/1")
                        .body()
                        .path("schema")
                        .asText())
                .contains("\"line\"");
    }

    @Test
    void sendsUnreadableRecordsToTheDeadLetterTopic() throws IOException {
        FileCopy copy = copy("mixed", "1", "{broken", "2");
        FileCopy dead = copy("dead");
        api.create("mixed", copy.source());
        api.create(
                "mixed-sink",
                copy.sink(
                        "value.converter=org.apache.kafka.connect.json.JsonConverter",
                        "value.converter.schemas.enable=false",
                        "errors.tolerance=all",
                        "errors.deadletterqueue.topic.name=dead",
                        "errors.deadletterqueue.context.headers.enable=true"));
        copy.awaitSink("1", "2");
        dead.awaitTopic("{broken");
        assertThat(JavaClients.readAll(NODE.bootstrap(), "dead")
                        .get(0)
                        .headers()
                        .lastHeader("__connect.errors.offset")
                        .value())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("1");
    }

    @Test
    void readsATopicThatWasAddedWhileTheSinkWasFailing() throws IOException {
        FileCopy old = running("old");
        FileCopy added = running("added");
        api.create("growing", old.sink("value.converter=LongConverter"));
        api.awaitTask("growing", "trace", "topic old, partition 0, offset 0");
        api.expect(200, "PUT", "/connectors/growing/config", added.sink("topics=old,added"));
        added.awaitSink("a", "a");
        api.awaitHealthy("growing");
    }

    @Test
    void readsAPartitionThatWasAddedJustBeforeItsWorkerDied() throws IOException {
        FileCopy copy = running("widened");
        api.create("widening", copy.sink());
        awaitOffset("widening", "kafka_offset", 1);
        try (Admin admin = JavaClients.admin(copy.bootstrap());
                Producer<String, String> producer = JavaClients.producer(copy.bootstrap(), Map.of())) {
            JavaClients.get(admin.createPartitions(Map.of("widened", NewPartitions.increaseTo(2)))
                    .all());
            JavaClients.get(producer.send(new ProducerRecord<>("widened", 1, null, "a")));
        }
        Workers.kill9(NODE.process());
        copy.awaitSink("a", "a");
    }

    @Test
    void altersAndResetsSourceOffsets() throws IOException {
        FileCopy copy = copy("rewound", "a", "b");
        api.create("rewound", copy.source());
        awaitOffset("rewound", "position", 4);
        alter("rewound", Map.of("filename", copy.file().toString()), Map.of("position", 2));
        copy.awaitTopic("a", "b", "b");
        reset("rewound");
        copy.awaitTopic("a", "b", "b", "a", "b");
    }

    @Test
    void altersAndResetsSinkOffsets() throws IOException {
        FileCopy copy = running("replayed");
        copy.append("b");
        api.create("replay", copy.sink());
        awaitOffset("replay", "kafka_offset", 2);
        alter("replay", Map.of("kafka_topic", "replayed", "kafka_partition", 0), Map.of("kafka_offset", 1));
        copy.awaitSink("a", "b", "b");
        reset("replay");
        copy.awaitSink("a", "b", "b", "a", "b");
    }

    @Test
    void restartsAFailedTaskUntilItWorks() throws IOException {
        FileCopy faulty = faulty("throw");
        api.awaitTask("throw", "trace", "planned failure");
        await().until(() -> api.task("throw").path("restarts").asInt() >= 2);
        api.awaitStall("throw", "planned failure");
        Files.delete(faulty.file());
        await().until(() -> faulty.values().contains("healthy"));
        api.awaitHealthy("throw");
    }

    @Test
    void createsItsTopicAndKeepsSecretsOutOfTheConfigTopic() throws IOException {
        FileCopy copy = new FileCopy(NODE.bootstrap(), "hidden-name", Files.writeString(dir.resolve("in"), "a\n"));
        Path secrets = Files.writeString(dir.resolve("secrets"), "topic=hidden-name");
        api.create(
                "secret",
                copy.source(
                        "topic=${file:" + secrets + ":topic}",
                        "topic.creation.default.partitions=1",
                        "topic.creation.default.replication.factor=1",
                        "topic.creation.groups=wide",
                        "topic.creation.wide.include=hidden.*",
                        "topic.creation.wide.partitions=3"));
        awaitOffset("secret", "position", 2);
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            assertThat(JavaClients.get(
                                    admin.describeTopics(List.of(copy.topic())).allTopicNames())
                            .values())
                    .singleElement()
                    .satisfies(topic -> assertThat(topic.partitions()).hasSize(3));
        }
        assertThat(JavaClients.readAll(NODE.bootstrap(), "_ottla-connect-configs")
                        .toString())
                .contains("${file:")
                .doesNotContain("hidden-name");
    }

    @Test
    void hidesSettingsFromCallersWhoMayNotChangeThem(@TempDir Path dir) throws IOException {
        FileCopy copy = new FileCopy(NODE.bootstrap(), "masked", Files.writeString(dir.resolve("in"), "a\n"));
        api.create("masked", copy.source("database.password=hunter2"));
        api.awaitHealthy("masked");

        for (String path : List.of("?expand=info", "/masked", "/masked/config", "/masked/tasks")) {
            String url = "http://" + api.id() + "/connectors" + path;
            assertThat(read(url, "http://localhost")).contains("hunter2");
            assertThat(read(url, "https://elsewhere.example"))
                    .contains("FileStreamSource")
                    .doesNotContain("hunter2");
        }
    }

    private static String read(String url, String origin) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url)).header("Origin", origin).build();
        return HttpClient.newHttpClient()
                .sendAsync(request, BodyHandlers.ofString())
                .join()
                .body();
    }

    @Test
    void refusesTenThousandTasksAndNamesTheJar() throws IOException {
        faulty("tasks");
        await().untilAsserted(() ->
                assertThat(api.status("tasks").at("/connector/trace").asText()).contains("10000 tasks", "faulty.jar"));
    }

    /** The sink blocks in put while its pipe is open and nobody reads it. Its successor waits for that call. */
    @Test
    @SuppressWarnings("try") // the pipe only has to be open
    void showsAndReplacesTasksThatBlockInPollPutAndStop() throws IOException {
        FileCopy piped = copy("piped", "x".repeat(200_000));
        ClientProcess.command("mkfifo", piped.file() + ".out").output();
        try (var unused = new RandomAccessFile(piped.file() + ".out", "rw")) {
            api.create("piped", piped.source());
            api.create("put", piped.sink());
            faulty("stop");
            FileCopy faulty = faulty("block");
            api.awaitTask("block", "plugin_call", "poll");
            running("beside-block");
            api.awaitStall("block", "has not returned from poll");
            api.awaitStall("put", "has not returned from put");
            Files.delete(faulty.file());
            await().until(
                            () -> api.task("put"),
                            task -> task.path("plugin_call").asText().equals("put")
                                    && task.path("plugin_call_ms").asInt() > 0);
            Files.delete(Path.of(piped.file() + ".out"));
            api.awaitTask("stop", "state", "RUNNING");
            FileCopy successor = copy("after-stop", "a");
            api.expect(200, "PUT", "/connectors/stop/config", successor.source());
            List.of("block", "put")
                    .forEach(name -> api.expect(204, "POST", "/connectors/" + name + "/tasks/0/restart", Map.of()));
            await().until(() -> faulty.values().contains("healthy"));
            successor.awaitTopic("a");
            assertThat(Path.of(piped.file() + ".out")).doesNotExist();
            api.awaitStall("put", "has not returned from put");
        }
        piped.awaitSink("x".repeat(200_000));
        List.of("block", "put", "stop").forEach(api::awaitHealthy);
    }

    @Test
    void isolatesAConnectorThatExhaustsMemory() throws IOException {
        FileCopy healthy = running("beside-memory");
        FileCopy faulty = faulty("memory");
        await().untilAsserted(() -> assertThat(api.status("memory").toString()).contains("OutOfMemoryError"));
        Files.delete(faulty.file());
        healthy.append("b");
        healthy.awaitTopic("a", "b");
        await().until(() -> faulty.values().contains("healthy"));
        assertThat(Workers.of(NODE.process())).hasSize(2);
        List.of("memory", "beside-memory").forEach(api::awaitHealthy);
    }

    @Test
    void loadsThirdPartyConnectorsAndReportsABrokenJar() {
        List<String> listed = api.get("/connector-plugins").body().findValuesAsText("class");
        Map.of(
                        "com.mongodb.kafka.connect.MongoSourceConnector",
                        "connection.uri",
                        "com.mongodb.kafka.connect.MongoSinkConnector",
                        "connection.uri",
                        "org.apache.iceberg.connect.IcebergSinkConnector",
                        "iceberg.tables")
                .forEach((plugin, setting) -> {
                    assertThat(listed).contains(plugin);
                    assertThat(api.expect(200, "GET", "/connector-plugins/" + plugin + "/config", Map.of())
                                    .findValuesAsText("name"))
                            .contains(setting);
                });
        await().untilAsserted(() -> assertThat(NODE.process().log()).contains("broken.jar"));
    }

    @Test
    void icebergsSinkGetsTheWorkersConnection() {
        JavaClients.createTopic(NODE.bootstrap(), "iceberg", 1, Map.of());
        api.create(
                "iceberg",
                Map.of(
                        "connector.class", "org.apache.iceberg.connect.IcebergSinkConnector",
                        "topics", "iceberg",
                        "iceberg.tables", "db.orders",
                        "iceberg.catalog.catalog-impl", "org.apache.iceberg.inmemory.InMemoryCatalog"));

        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            await().untilAsserted(
                            () -> assertThat(JavaClients.get(admin.listGroups().all()))
                                    .as("%s", api.status("iceberg"))
                                    .anyMatch(group -> group.groupId().equals("connect-iceberg-coord")));
        }
    }

    @Test
    void resumesFromItsOffsetsAfterANodeRestart() throws IOException {
        FileCopy copy = running("resumed");
        api.create("resumed-sink", copy.sink());
        awaitOffset("resumed-sink", "kafka_offset", 1);
        NODE.process().terminate();
        copy.append("b");
        NODE.process().restart();
        copy.awaitSink("a", "b");
        List.of("resumed", "resumed-sink").forEach(api::awaitHealthy);
    }

    private FileCopy copy(String name, String... lines) throws IOException {
        FileCopy copy = FileCopy.create(NODE.bootstrap(), name, dir);
        copy.append(lines);
        return copy;
    }

    /** Starts a source and waits until it has committed its first line. */
    private FileCopy running(String name) throws IOException {
        FileCopy copy = copy(name, "a");
        api.create(name, copy.source());
        awaitOffset(name, "position", 2);
        return copy;
    }

    private FileCopy faulty(String fault) throws IOException {
        FileCopy copy = copy(fault);
        api.create(
                fault,
                Map.of(
                        "connector.class",
                        "faulty.FaultySource",
                        "fault",
                        fault,
                        "topic",
                        fault,
                        "trigger",
                        copy.file().toString()));
        return copy;
    }

    private void awaitOffset(String name, String field, int value) {
        await().until(
                        () -> api.get(offsets(name)).body(),
                        body -> body.findPath(field).asInt() == value);
    }

    private void alter(String name, Map<String, ?> partition, Map<String, ?> offset) {
        Map<String, ?> body = Map.of("offsets", List.of(Map.of("partition", partition, "offset", offset)));
        api.expect(400, "PATCH", offsets(name), body);
        api.stop(name);
        api.expect(200, "PATCH", offsets(name), body);
        api.resume(name);
        api.awaitTask(name, "state", "RUNNING");
    }

    private void reset(String name) {
        api.stop(name);
        api.expect(200, "DELETE", offsets(name), Map.of());
        api.resume(name);
    }

    private static String offsets(String name) {
        return "/connectors/" + name + "/offsets";
    }

    private static ClientProcess command(String verb, String argument) {
        return Ottla.run("connect", verb, argument, "--url", NODE.httpUrl());
    }
}
