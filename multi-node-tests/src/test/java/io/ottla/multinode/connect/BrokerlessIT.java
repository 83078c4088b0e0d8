package io.ottla.multinode.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose roles leave the broker out. */
@Tag("faults")
@Tag("part:connect")
class BrokerlessIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String RECORD = "{\"records\": [{\"value\": 1}]}";

    @TempDir
    Path dir;

    @Test
    void restAndAConnectorRunThereThroughKillsUntilItIsRemoved() throws IOException {
        NodeSettings settings = NodeSettings.named("brokerless").with("offsets.topic.num.partitions", "1");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, settings.with("ottla.roles", "broker"))) {
            OttlaProcess node = cluster.join(same -> same.with("ottla.roles", "connect,http")
                    .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter")
                    .with("ottla.connect.offset.flush.interval.ms", "100"));
            Plugins.installFileConnectors(Plugins.of(node));
            JavaClients.createTopic(node.bootstrap(), new NewTopic("lines", 4, (short) 3));
            FileCopy copy = new FileCopy(cluster.bootstrap(), "lines", Files.createFile(dir.resolve("in")));
            new ConnectClient(node.addresses().http()).create("copy", copy.source());
            awaitCopied(copy, "first");
            assertARegistryConverterIsRefused(node, copy);

            assertThat(cluster.seenBy(4).brokers()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(cluster.holders("lines")).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(cluster.voters()).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(node.health("stoppable")).isEqualTo(200);
            awaitDescribed(cluster, "up");

            OttlaProcess controller = cluster.node(cluster.controller());
            controller.kill9();
            awaitCopied(copy, "without the first controller");
            awaitAnswer(node, "", "/topics/lines", RECORD, "\"error_code\":null");

            node.kill9();
            awaitDescribed(cluster, "down");
            node.restart();
            awaitCopied(copy, "after the kill");

            assertThat(decommission(cluster)).contains("stop its process");
            assertThat(node.terminate()).isZero();
            await().untilAsserted(() -> assertThat(decommission(cluster)).contains("no longer part"));
            assertThat(describe(cluster)).doesNotContain("ROLES");
            cluster.closeAndForget();
        }
    }

    @Test
    void aTaskRunsOnceAmongNodesWithOneHttpAddress() throws IOException {
        String address = FreePorts.addresses(1).get(0);
        NodeSettings settings = NodeSettings.named("one-address")
                .with("offsets.topic.num.partitions", "1")
                .with("ottla.http.advertised.url", "http://" + address)
                .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(1, settings)) {
            List<OttlaProcess> nodes =
                    List.of(cluster.node(1), cluster.join(same -> same.with("ottla.roles", "connect")));
            for (OttlaProcess node : nodes) {
                Plugins.installFileConnectors(Plugins.of(node));
            }
            List<ConnectClient> apis = nodes.stream()
                    .map(node -> new ConnectClient(node.addresses().http()))
                    .toList();
            FileCopy copy = FileCopy.create(cluster.bootstrap(), "lines", dir);
            apis.get(0).create("copy", copy.source());
            apis.forEach(api -> api.awaitHealthy("copy"));

            awaitCopied(copy, "first");
            awaitCopied(copy, "second");

            assertThat(copy.values()).containsExactly("first", "second");
            assertThat(apis.get(1).task("copy").path("worker_id").asText()).isEqualTo(address);
            cluster.closeAndForget();
        }
    }

    @Test
    @Tag("long")
    void aSecuredOneIsUnreadyWithoutBrokersAndLeavesTheControllerToAYoungerNode() {
        Ottla.run("cluster", "certificates", "--dir", dir.toString(), "n,127.0.0.1")
                .output();
        NodeSettings secured = NodeSettings.named("brokerless-secured")
                .with("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"a\" user_bob=\"b\";")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:admin")
                .with("ottla.cluster.certificates", dir.resolve("n").toString());
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(1, secured)) {
            OttlaProcess node = cluster.join(same -> same.with("ottla.roles", "console,http"));
            awaitAnswer(node, "admin:a", "/console/api/session", "", "\"user\":\"admin\"");
            awaitAnswer(node, "admin:a", "/topics/orders", RECORD, "\"offset\":0");
            awaitAnswer(node, "bob:b", "/topics/orders", RECORD, "\"error_code\":403");
            awaitAnswer(cluster.node(1), "admin:a", "/console/api/overview", "", "\"problems\":[]");

            cluster.node(1).kill9();
            node.awaitHealth("ready", 503);
            assertThat(node.readiness().body()).contains("no controller is heard");
            cluster.node(1).restart();

            node.awaitHealth("ready", 200);
            awaitAnswer(node, "admin:a", "/topics/orders", RECORD, "\"error_code\":null");
            assertThat(node.log()).doesNotContain("controller of epoch", "new incarnation");
            cluster.closeAndForget();
        }
    }

    @Test
    @Tag("long")
    void oneWithoutTheBrokersSecuritySettingsIsNotReady() {
        NodeSettings secured = NodeSettings.named("brokerless-mismatch")
                .with("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"a\";");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(1, secured)) {
            OttlaProcess node = cluster.join(same -> same.with("ottla.roles", "console"));
            node.awaitHealth("ready", 200);

            node.terminate();
            node.reconfigure(node.settings().with("listeners", "PLAINTEXT://127.0.0.1:0"));
            node.relaunch();

            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(node.readiness().body()).contains("no broker has the listener"));
            cluster.closeAndForget();
        }
    }

    @Test
    @Tag("long")
    void theFolderOfAVoterIsRefused() {
        try (OttlaProcess voter = OttlaProcess.start(NodeSettings.named("brokerless-voter"))) {
            voter.terminate();
            voter.reconfigure(voter.settings().with("ottla.roles", "http"));
            voter.relaunch();
            assertRefused(voter, "node 1 is a broker");
        }
    }

    private static void assertARegistryConverterIsRefused(OttlaProcess node, FileCopy copy) {
        ConnectClient api = new ConnectClient(node.addresses().http());
        api.create(
                "avro", copy.source("value.converter=io.confluent.connect.avro.AvroConverter", "errors.tolerance=all"));
        api.awaitTask("avro", "trace", "add registry to --roles");
        assertThat(api.delete("/connectors/avro").status()).isEqualTo(204);
    }

    private static void assertRefused(OttlaProcess node, String reason) {
        assertThat(node.awaitExit()).isNotZero();
        assertThat(node.log()).contains(reason).doesNotContain("joining the cluster");
        node.closeAndForget();
    }

    private static void awaitCopied(FileCopy copy, String line) throws IOException {
        copy.append(line);
        await().atMost(ClusterOfProcesses.WITHIN)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(copy.values()).contains(line));
    }

    private static void awaitDescribed(ClusterOfProcesses cluster, String state) {
        await().untilAsserted(
                        () -> assertThat(describe(cluster)).containsPattern("4 +127.0.0.1 +connect,http +" + state));
    }

    private static String describe(ClusterOfProcesses cluster) {
        return Ottla.at(cluster.bootstrap(), "cluster", "describe").output();
    }

    private static String decommission(ClusterOfProcesses cluster) {
        return Ottla.at(cluster.bootstrap(), "cluster", "decommission", "4").output();
    }

    /** A call with a body is a POST. */
    private static void awaitAnswer(OttlaProcess node, String login, String path, String body, String expected) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + node.addresses().http() + path));
        if (!login.isEmpty()) {
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        }
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/vnd.kafka.json.v2+json")
                    .POST(HttpRequest.BodyPublishers.ofString(body));
        }
        await().atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains(expected));
    }
}
