package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What installations bring along from Kafka: a login class in its {@code libs} folder, a config provider, and MirrorMaker's connectors. */
@Tag("long")
@Tag("part:connect")
class KafkasJarsIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    static final NodeExtension CLUSTER = NodeExtension.with(settings -> settings.renamed("foreign-login")
            .with("sasl.enabled.mechanisms", "PLAIN")
            .with("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + " user_connect=\"from-the-vault\";"));

    private static String secured;

    @BeforeAll
    static void addListenerWithLogin() {
        secured = FreePorts.addresses(1).get(0);
        OttlaProcess cluster = CLUSTER.process();
        cluster.restartWith(cluster.settings()
                .with("listeners", "PLAINTEXT://" + CLUSTER.bootstrap() + ",SASL_PLAINTEXT://" + secured));
    }

    @Test
    void theNodeLogsInWithAPasswordFromAProviderThatIsAPlugin(@TempDir Path dir) throws IOException {
        OttlaProcess node = NODE.process();
        Path vault = Files.writeString(dir.resolve("vault.properties"), "");
        String reference = "${vault:" + vault + ":password}";
        Path worker = Files.write(
                dir.resolve("worker.properties"),
                List.of(
                        "bootstrap.servers=" + secured,
                        "group.id=with-vault",
                        "offset.storage.partitions=1",
                        "status.storage.partitions=1",
                        "config.providers=vault",
                        "config.providers.vault.class=com.example.Vault",
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=PLAIN",
                        "sasl.jaas.config=" + PLAIN + " username=\"connect\" password=\"" + reference + "\";"));
        node.restartWith(node.settings().with("ottla.connect.config", worker.toString()));

        awaitProblem("cannot resolve " + reference + " in sasl.jaas.config", "no plugin is named com.example.Vault");
        Plugins.buildJar(
                "Vault.java",
                connectJars(),
                dir.resolve("classes"),
                Plugins.of(node).resolve("vault.jar"));
        awaitProblem("has no value for " + reference);
        Files.writeString(vault, "password=from-the-vault");

        ConnectClient api = new ConnectClient(node.addresses().http());
        await().untilAsserted(() -> assertThat(api.get("/connectors").status()).isEqualTo(200));
        try (Admin admin = JavaClients.admin(CLUSTER.bootstrap())) {
            assertThat(api.get("/").body().path("kafka_cluster_id").asText())
                    .isEqualTo(JavaClients.get(admin.describeCluster().clusterId()));
        }
        assertThat(node.log()).doesNotContain("from-the-vault", "Invalid username or password");
    }

    private static void awaitProblem(String... words) {
        await().untilAsserted(() -> assertThat(Ottla.run("cluster", "health", "--url", NODE.httpUrl())
                        .run()
                        .out())
                .contains(words));
    }

    private static String connectJars() {
        return Plugins.files("kafka-connect", ".jar").stream()
                .map(Path::toString)
                .collect(Collectors.joining(":"));
    }

    @Test
    void mirrorMakersConnectorsCopyRecordsAndOffsetsIntoAClusterThatNeedsAForeignLogin(@TempDir Path dir)
            throws IOException {
        OttlaProcess node = NODE.process();

        install(node, dir);
        List<String> worker = new ArrayList<>(
                List.of("bootstrap.servers=" + secured, "offset.storage.partitions=1", "status.storage.partitions=1"));
        for (String client : List.of("", "producer.", "consumer.")) {
            worker.add(client + "security.protocol=SASL_PLAINTEXT");
            worker.add(client + "sasl.mechanism=PLAIN");
            worker.add(client + "sasl.jaas.config=" + PLAIN + ";");
            worker.add(client + "sasl.client.callback.handler.class=com.example.CompanyLogin");
        }
        String plain = CLUSTER.bootstrap();

        node.restartWith(node.settings()
                .with(
                        "ottla.connect.config",
                        Files.write(dir.resolve("worker.properties"), worker).toString()));
        JavaClients.createTopic(plain, "orders", 1, Map.of());
        JavaClients.produce(plain, "orders", 0, 1_000);
        ConnectClient api = new ConnectClient(node.addresses().http());

        try (Admin admin = JavaClients.admin(plain)) {
            JavaClients.get(admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1_000)))
                    .all());
            for (String kind : List.of("Source", "Checkpoint", "Heartbeat")) {
                api.create(kind, mirrorMaker(kind, plain));
            }
            await().ignoreExceptions().untilAsserted(() -> {
                assertThat(JavaClients.readAll(plain, "east.orders"))
                        .as("%s", api.status("Source"))
                        .hasSize(1_000);
                assertThat(JavaClients.readAll(plain, "heartbeats")).isNotEmpty();
                assertThat(JavaClients.get(
                                admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()))
                        .as("%s", api.status("Checkpoint"))
                        .containsKey(new TopicPartition("east.orders", 0));
            });
        }
        assertThat(node.log())
                .contains("CompanyLogin runs in")
                .doesNotContain("CompanyLogin runs in process " + node.pid() + ".");
        await().untilAsserted(() -> {
            try (InputStream metrics =
                    URI.create(NODE.httpUrl() + "/metrics").toURL().openStream()) {
                assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines())
                        .filteredOn(line -> line.startsWith("kafka_connect_mirror") && line.contains("record_count"))
                        .anyMatch(line -> line.contains("topic=\"east.orders\"") && line.endsWith(" 1000.0"));
            }
        });
    }

    private static void install(OttlaProcess node, Path dir) throws IOException {
        Path plugin = Files.createDirectory(Plugins.of(node).resolve("mirror-maker"));
        List<Path> jars = Plugins.files("kafka-connect", ".jar");
        for (Path jar : jars) {
            if (jar.getFileName().toString().startsWith("connect-mirror")) {
                Files.copy(jar, plugin.resolve(jar.getFileName()));
            }
        }
        Plugins.buildJar(
                "CompanyLogin.java",
                connectJars(),
                dir.resolve("classes"),
                Files.createDirectory(node.data().resolve("libs")).resolve("login.jar"));
    }

    private static Map<String, String> mirrorMaker(String kind, String bootstrap) {
        Map<String, String> config = new HashMap<>(Map.of(
                "connector.class",
                "org.apache.kafka.connect.mirror.Mirror" + kind + "Connector",
                "source.cluster.alias",
                "east",
                "target.cluster.alias",
                "west",
                "source.cluster.bootstrap.servers",
                bootstrap,
                "target.cluster.bootstrap.servers",
                bootstrap,
                "topics",
                "orders",
                "sync.group.offsets.enabled",
                "true",
                "heartbeats.replication.enabled",
                "false",
                "sync.topic.acls.enabled",
                "false"));
        for (String side : List.of("key", "value")) {
            config.put(side + ".converter", "org.apache.kafka.connect.converters.ByteArrayConverter");
        }
        for (String topic : List.of("", "offset-syncs.topic.", "checkpoints.topic.", "heartbeats.topic.")) {
            config.put(topic + "replication.factor", "1");
        }
        for (String job : List.of("refresh.topics", "refresh.groups", "emit.checkpoints", "sync.group.offsets")) {
            config.put(job + ".interval.seconds", "1");
        }
        return config;
    }
}
