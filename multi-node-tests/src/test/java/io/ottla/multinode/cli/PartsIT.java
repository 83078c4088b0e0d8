package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records pass through each part of the built jar, and outlast their leader's process. This also finds what packing has lost: a class, a
 * service file, a page.
 */
@Tag("smoke")
@Tag("part:cli")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PartsIT {
    private static final String FROM_BEGINNING_TO_END = "?from=beginning&live=false";
    private static final int RECORDS_PER_STEP = 300;

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    /** The source of the link, and the cluster that loses a leader. */
    @RegisterExtension
    static final ClusterExtension EAST = ClusterExtension.of(3);

    @RegisterExtension
    final Peers peers = new Peers();

    @TempDir
    private Path folder;

    @Test
    void theRegistrysSchemaEncodesAndDecodesARecord() throws IOException {
        Path schema = Files.writeString(folder.resolve("tea.avsc"), "\"string\"");
        JavaClients.createTopic(NODE.bootstrap(), "teas", 1, Map.of());

        Ottla.run("schema", "register", "teas-value", schema.toString(), "--registry", NODE.httpUrl())
                .output();
        post(records("teas"), "{\"value\": {\"subject\": \"teas-value\", \"data\": \"sencha\"}}");

        assertThat(get("/subjects/teas-value/versions/1/schema")).contains("string");
        assertThat(values(NODE.bootstrap(), "teas"))
                .as("the magic byte, the schema's id, and a string of six bytes in Avro")
                .containsExactly("\0" + "\0\0\0\1" + "\14sencha");
        assertThat(get(records("teas") + FROM_BEGINNING_TO_END + "&value_format=AVRO"))
                .contains("\"AVRO\"", "\"data\":\"sencha\"");
    }

    @Test
    void theRestProxyWritesAndReadsRecords() throws IOException {
        JavaClients.createTopic(NODE.bootstrap(), "orders", 1, Map.of());
        JavaClients.produce(NODE.bootstrap(), "orders", 0, 2);

        post(records("orders"), "{\"value\": {\"type\": \"STRING\", \"data\": \"by HTTP\"}}");

        assertThat(values(NODE.bootstrap(), "orders")).containsExactly("value-0", "value-1", "by HTTP");
        assertThat(get(records("orders") + FROM_BEGINNING_TO_END + "&value_format=STRING"))
                .containsSubsequence("value-0", "value-1", "by HTTP");
        assertThat(get("/topics/orders/partitions/0/offsets")).contains("\"end_offset\":3");
    }

    @Test
    void connectRunsAPluginInAWorker() throws IOException {
        Path plugins = Plugins.of(NODE.process());
        Plugins.buildJar("FaultySource.java", jar(), folder.resolve("classes"), plugins.resolve("source.jar"));
        JavaClients.createTopic(NODE.bootstrap(), "copied", 1, Map.of());
        Path settings = Files.writeString(folder.resolve("source.properties"), """
                name=source
                connector.class=faulty.FaultySource
                topic=copied
                fault=none
                trigger=%s
                """.formatted(folder.resolve("absent")));

        Ottla.run("connect", "create", settings.toString(), "--url", NODE.httpUrl())
                .output();

        await().untilAsserted(() -> assertThat(JavaClients.readAll(NODE.bootstrap(), "copied"))
                .anyMatch(record -> record.value().contains("healthy")));
        JavaClients.createTopic(NODE.bootstrap(), "edited", 1, Map.of());
        assertThat(Ottla.run(
                                "connect",
                                "edit",
                                "source",
                                "--file",
                                settings.toString(),
                                "--set",
                                "topic=edited",
                                "--url",
                                NODE.httpUrl())
                        .output())
                .contains("changed topic of connector source");
        await().until(() -> !JavaClients.readAll(NODE.bootstrap(), "edited").isEmpty());
        Ottla.run("connect", "delete", "source", "--url", NODE.httpUrl()).output();
    }

    @Test
    void aStreamsApplicationCountsRecords() throws IOException {
        assertThat(get("/streams/applications")).contains("[]");
        JavaClients.createTopic(NODE.bootstrap(), "keys", 1, Map.of());
        JavaClients.produce(NODE.bootstrap(), "keys", 0, 2);
        JavaClients.produce(NODE.bootstrap(), "keys", 0, 1);
        Path dir = peers.folder("key-count");
        Plugins.buildJar("KeyCount.java", jar(), folder, dir.resolve("app.jar"));
        String data = NODE.process().data().toString();
        String brokers = "bootstrap.servers=" + NODE.bootstrap();

        peers.startOttla(
                dir,
                "streams",
                "run",
                "app.jar",
                "--class",
                "KeyCount",
                "--data",
                data,
                "--set",
                brokers,
                "--",
                "keys");

        await().ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(get("/streams/applications/keys/stores/counts"))
                        .contains("\"key\":\"key-0\",\"value\":2,", "\"key\":\"key-1\",\"value\":1,"));
    }

    @Test
    void aLinkCopiesTheRecordsOfAnotherCluster() {
        assertThat(Ottla.through(NODE.process(), "mirror", "link", "list", "--json")
                        .output())
                .isEqualToIgnoringWhitespace("[]");
        String east = EAST.cluster().bootstrap();
        JavaClients.createTopic(east, "linked", 1, Map.of());
        JavaClients.produce(east, "linked", 0, 3);

        Ottla.through(NODE.process(), "mirror", "link", "create", "east", "--source", east, "--topics", "linked")
                .output();

        await().untilAsserted(() ->
                assertThat(values(NODE.bootstrap(), "linked")).containsExactly("value-0", "value-1", "value-2"));
    }

    /** It comes last, because the killed node stays down. The fault tests also kill the controller's node, which takes longer. */
    @Test
    @Order(Integer.MAX_VALUE)
    void everyAcknowledgedRecordOutlastsItsKilledLeader() {
        ClusterOfProcesses cluster = EAST.cluster();
        int controller = cluster.controller();
        int leader = controller % 3 + 1;
        List<Integer> replicas = List.of(leader, leader % 3 + 1, controller);
        JavaClients.createTopic(
                cluster.bootstrap(),
                new NewTopic("payments", Map.of(0, replicas)).configs(Map.of("min.insync.replicas", "2")));
        List<Future<RecordMetadata>> sent = new ArrayList<>();

        try (Producer<String, String> producer =
                JavaClients.producer(cluster.bootstrap(), JavaClients.throughFaults(Map.of()))) {
            sendPayments(producer, sent);
            sent.forEach(JavaClients::get);
            assertThat(cluster.leader("payments", 0)).isEqualTo(leader);
            sendPayments(producer, sent);
            cluster.node(leader).kill9();
            sendPayments(producer, sent);
            sent.forEach(JavaClients::get);
        }

        assertThat(values(cluster.bootstrap(), "payments"))
                .isEqualTo(IntStream.range(0, 3 * RECORDS_PER_STEP)
                        .mapToObj(String::valueOf)
                        .toList());
    }

    @Test
    void theConsoleServesItsPage() throws IOException {
        assertThat(get("/")).contains("<title>Ottla</title>");
    }

    /** Sends the next numbers, and does not wait for their acknowledgements. */
    private static void sendPayments(Producer<String, String> producer, List<Future<RecordMetadata>> sent) {
        for (int i = 0; i < RECORDS_PER_STEP; i++) {
            sent.add(producer.send(new ProducerRecord<>("payments", String.valueOf(sent.size()))));
        }
    }

    private static List<String> values(String bootstrap, String topic) {
        return JavaClients.readAll(bootstrap, topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static String jar() {
        return Build.launcher().resolveSibling("server/target/ottla.jar").toString();
    }

    /** The REST proxy's path for the records of a topic. */
    private static String records(String topic) throws IOException {
        String cluster = new ObjectMapper()
                .readTree(get("/v3/clusters"))
                .at("/data/0/cluster_id")
                .asText();
        return "/v3/clusters/" + cluster + "/topics/" + topic + "/records";
    }

    private static void post(String path, String record) throws IOException {
        var connection = URI.create(NODE.httpUrl() + path).toURL().openConnection();
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Accept", "*/*");
        connection.setDoOutput(true);
        try (OutputStream body = connection.getOutputStream()) {
            body.write(record.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(answer(connection)).contains("\"error_code\":200");
    }

    private static String get(String path) throws IOException {
        var connection = URI.create(NODE.httpUrl() + path).toURL().openConnection();
        connection.setRequestProperty("Accept", path.equals("/") ? "text/html" : "*/*");
        return answer(connection);
    }

    private static String answer(URLConnection connection) throws IOException {
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
