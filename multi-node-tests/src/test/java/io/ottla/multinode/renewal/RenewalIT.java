package io.ottla.multinode.renewal;

import static io.ottla.multinode.renewal.MountedSecrets.NEW;
import static io.ottla.multinode.renewal.MountedSecrets.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.TlsPorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with mutual TLS on every port and with ACLs, a connector and a REST consumer. */
@Tag("long")
@Tag("part:security")
class RenewalIT {
    private static final String TOPIC = "orders";
    private static final String MEMBER = "/consumers/readers/instances/one";
    private static final String V2 = "application/vnd.kafka.v2+json";
    private static final Pattern SERIAL =
            Pattern.compile("ottla_certificate_expiry_timestamp_seconds\\{.*serial=\"(\\w+)\"");

    @TempDir
    static Path folder;

    private static MountedSecrets secrets;
    private static ClusterOfProcesses cluster;
    private static Https admin;

    @BeforeAll
    static void start() throws IOException {
        secrets = new MountedSecrets(folder);
        secrets.mount(OLD, List.of(OLD));
        Path plugins = Files.createDirectory(folder.resolve("plugins"));
        Plugins.installFileConnectors(plugins);
        cluster = ClusterOfProcesses.start(
                3,
                NodeSettings.named("RenewalIT")
                        .with("offsets.topic.num.partitions", "3")
                        .with("transaction.state.log.num.partitions", "3"),
                (node, settings) -> secrets.secure(
                        node, node == 1 ? settings.with("ottla.connect.plugin.path", plugins.toString()) : settings));
        TlsPorts.use(cluster, secrets.admin());
        admin = new Https(secrets.admin());
    }

    @AfterAll
    static void stop() {
        // A missing peer skips the tests before the cluster starts.
        if (cluster != null) {
            TlsPorts.use(cluster, Map.of());
            cluster.close();
        }
    }

    @Test
    void aCopyOfTheJournalIsNoLogin() throws Exception {
        Https stranger = new Https(secrets.stranger());
        Path journal = cluster.node(1).data().resolve("quorum/journal.log");

        assertThat(JournalCopy.secrets(journal)).isNotEmpty().allSatisfy(secret -> {
            String header = JournalCopy.passedOn(secret, "/topics", "User:CN=admin");
            assertThat(stranger.call(cluster.node(1), "GET", "/topics", "", "Ottla-Passed-On", header)
                            .statusCode())
                    .isEqualTo(401);
        });
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(journal)))
                .isEqualTo("rw-------");
        for (Path closed :
                List.of(journal.getParent(), cluster.node(1).logDirs().get(0))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(closed)))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void theSecretTheAuthoritiesAndAllCertificatesAreReplacedWithoutAFailedWrite() throws Exception {
        JavaClients.createTopic(
                cluster.bootstrap(),
                new NewTopic(TOPIC, Map.of(0, List.of(3, 2, 1), 1, List.of(2, 1, 3)))
                        .configs(Map.of("min.insync.replicas", "2")));
        Path copy = folder.resolve("copy.txt");
        startConnectorAndConsumer(copy);
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<List<String>> load =
                CompletableFuture.supplyAsync(() -> write(enough), task -> new Thread(task).start());
        try {
            mount(OLD, List.of(OLD, NEW));
            mount(NEW, List.of(OLD, NEW));
            mount(NEW, List.of(NEW));
            assertThat(ottla("cluster", "secret", "--replace")).contains("Replaced");
            assertThat(ottla("cluster", "secret")).contains("no replacement is in progress", "finished so far: 1");
            reconnectEverybodyToNodeThree();
            // Node 3 reads the consumer's descriptor anew, and the task has its owner checked anew.
            expect(200, 3, "GET", MEMBER + "/subscription", "");
            expect(204, 1, "POST", "/connectors/copy/tasks/0/restart", "");
        } finally {
            enough.set(true);
        }

        List<String> acknowledged = new ArrayList<>(load.get());
        produceOverHttp("last");
        acknowledged.add("last");
        assertThat(JavaClients.readAll(cluster.bootstrap(), TOPIC).stream()
                        .map(ConsumerRecord::value)
                        .sorted())
                .containsExactlyElementsOf(acknowledged.stream().sorted().toList());
        await().until(() -> new HashSet<>(Files.readAllLines(copy)).containsAll(acknowledged));
        assertThat(expect(200, 1, "GET", "/connectors/copy/status", ""))
                .contains("RUNNING")
                .doesNotContain("FAILED");
        assertThat(expect(200, 1, "GET", "/health/ready", "")).doesNotContain("security-settings");
    }

    private static void startConnectorAndConsumer(Path copy) {
        String sink = "{'connector.class':'FileStreamSink','topics':'" + TOPIC + "','file':'" + copy
                + "','value.converter':'org.apache.kafka.connect.storage.StringConverter'}";
        await().until(() -> admin.call(cluster.node(1), "PUT", "/connectors/copy/config", sink)
                        .statusCode()
                < 300);
        await().until(() -> expect(200, 1, "GET", "/connectors/copy/status", "").contains("\"id\":0"));
        HttpResponse<String> created =
                admin.call(cluster.node(2), "POST", "/consumers/readers", "{'name':'one'}", "Content-Type", V2);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(200);
        expect(200, 1, "GET", MEMBER + "/subscription", "");
    }

    /** Writes by Kafka's protocol and over HTTP in turn. Fails with the first write that fails. */
    private static List<String> write(AtomicBoolean enough) {
        List<String> acknowledged = new ArrayList<>();
        try (Producer<String, String> producer = JavaClients.producer(cluster.bootstrap(), Map.of("linger.ms", 20))) {
            for (int round = 0; !enough.get(); round++) {
                JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, round % 2, null, "kafka-" + round)));
                produceOverHttp("http-" + round);
                acknowledged.addAll(List.of("kafka-" + round, "http-" + round));
            }
        }
        return acknowledged;
    }

    private static void produceOverHttp(String value) {
        String record = "{'records':[{'partition':0,'value':'"
                + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)) + "'}]}";
        HttpResponse<String> answer = admin.call(
                cluster.node(1),
                "POST",
                "/topics/" + TOPIC,
                record,
                "Content-Type",
                "application/vnd.kafka.binary.v2+json");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).contains("\"error_code\":null");
    }

    private static void mount(String presented, List<String> trusted) throws Exception {
        secrets.mount(presented, trusted);
        for (int id = 1; id <= 3; id++) {
            int node = id;
            List<String> mounted = secrets.serials(node);
            await().untilAsserted(() -> assertThat(SERIAL.matcher(expect(200, node, "GET", "/metrics", ""))
                            .results()
                            .map(series -> series.group(1)))
                    .containsExactlyInAnyOrderElementsOf(mounted));
        }
    }

    /** The clients of the other nodes were created with certificates and tickets from before the replacement. */
    private static void reconnectEverybodyToNodeThree() {
        OttlaProcess three = cluster.node(3);
        three.terminate();
        three.restart();
        cluster.awaitAllInSync(TOPIC);
        try (Admin operator = JavaClients.admin(cluster.bootstrap())) {
            await().until(() -> {
                JavaClients.get(
                        operator.electLeaders(ElectionType.PREFERRED, null).partitions());
                return cluster.leader(TOPIC, 0) == 3;
            });
        }
    }

    private static String expect(int status, int node, String method, String path, String body) {
        HttpResponse<String> answer = admin.call(cluster.node(node), method, path, body);
        assertThat(answer.statusCode())
                .as("%s %s: %s", method, path, answer.body())
                .isEqualTo(status);
        return answer.body();
    }

    private static String ottla(String... words) throws IOException {
        Path settings = Files.write(
                folder.resolve("admin.properties"),
                secrets.admin().entrySet().stream().map(Object::toString).toList());
        return Ottla.at(cluster.bootstrap(), words)
                .environment("OTTLA_CLIENT_CONFIG", settings.toString())
                .output();
    }
}
