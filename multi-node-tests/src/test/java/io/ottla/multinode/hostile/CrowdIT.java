package io.ottla.multinode.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Requirement;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many connections that do nothing, only take, or fill each share of a small heap: memory stays bounded and everyone else is served. */
@Tag("system")
@Tag("part:broker")
class CrowdIT {

    /** A principal's denials, and five lines for each kind of refusal. */
    private static final int MAX_LINES_PER_SECOND = 150;

    private static final int CROWD = 10_000;
    private static final int CROWD_MIN = 2_000;
    /** Heap and direct memory, and as much again for code, threads and what sockets hold. */
    private static final long RESIDENT_MAX = 4L * CrowdedNode.HEAP_MIB * 1024 * 1024;

    private static final CrowdedNode SET_UP = CrowdedNode.in(Folders.fresh(Build.nodes(), "CrowdIT-certificates"));

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(SET_UP::settings);

    private final List<RawConnection> connections = new ArrayList<>();

    @AfterAll
    static void deleteCertificates() {
        Folders.delete(SET_UP.folder());
    }

    @AfterEach
    void closeConnections() {
        connections.forEach(RawConnection::close);
    }

    @Test
    void servesOthersBesideACrowdThatIsIdleOrStoppedInTheMiddleOfARequest() {
        int files = openFilesMax();
        Requirement.require(files > 2 * CROWD_MIN, "only " + files + " open files are allowed (ulimit -n)");
        int crowd = Math.min(CROWD, files / 2);
        for (int i = 0; i < crowd; i++) {
            RawConnection connection = connect();
            if (i % 2 == 0) {
                connection.send(new byte[] {0, 0, 4}); // Not even a whole length.
            }
            if (i % 4 == 1) {
                connection.send(new byte[] {0, 0, 4, 0, 0, 3, 0, 1}); // A header that never ends.
            }
        }
        assertServes("crowd");
        assertThat(NODE.process().residentBytes()).isLessThan(RESIDENT_MAX);
    }

    @Test
    void boundsWhatItHoldsForClientsThatAskAndNeverRead() {
        JavaClients.createTopic(NODE.bootstrap(), "never-read", 1, Map.of());
        fill("never-read", 8);
        for (int i = 0; i < 50; i++) {
            RawConnection connection = connect();
            for (int request = 0; request < 200; request++) {
                connection.request(Requests.fetch(request, "never-read", 4 << 20));
            }
        }
        // 50 clients that asked for 4 MiB 200 times each are 40 GB.
        assertServes("others");
        assertThat(NODE.process().residentBytes()).isLessThan(RESIDENT_MAX);
        assertThat(NODE.process().isAlive()).isTrue();
    }

    @Test
    void boundsWhatItHoldsForClientsThatSendAndNeverRead() {
        JavaClients.createTopic(NODE.bootstrap(), "never-acknowledged", 1, Map.of());
        // A new partition that is not open yet holds few requests and refuses the others; this one waits for it.
        JavaClients.produce(NODE.bootstrap(), "never-acknowledged", 0, 1);
        for (int i = 0; i < 20; i++) {
            RawConnection connection = connect();
            for (int request = 0; request < 1_000; request++) {
                connection.request(Requests.produce(request, "never-acknowledged", Requests.batch("v" + request)));
            }
        }
        Awaitility.await()
                .untilAsserted(() -> assertThat(JavaClients.readAll(NODE.bootstrap(), "never-acknowledged")
                                .size())
                        .isEqualTo(20_001));
        assertThat(NODE.process().residentBytes()).isLessThan(RESIDENT_MAX);
    }

    @Test
    void endsProduceStreamsWhoseUnfinishedRecordsWouldFillTheHeap() throws Exception {
        JavaClients.createTopic(NODE.bootstrap(), "streamed", 1, Map.of());
        String clusterId;
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            clusterId = JavaClients.get(admin.describeCluster().clusterId());
        }
        String head =
                "POST /v3/clusters/" + clusterId + "/topics/streamed/records HTTP/1.1\r\nHost: a\r\nAuthorization: "
                        + CrowdedNode.basic("alice", CrowdedNode.PASSWORD)
                        + "\r\nContent-Type: application/json\r\nContent-Length: 16000000\r\n\r\n";
        String start = "{\"value\":{\"type\":\"STRING\",\"data\":\"";
        byte[] request = (head + start + "w".repeat(500_000) + "\"}}" + start + "u".repeat(15_000_000)).getBytes(UTF_8);

        try (Crowd crowd = new Crowd()) {
            List<Iterator<String>> streams = new ArrayList<>();
            for (int stream = 0; stream < 10; stream++) {
                Socket socket = crowd.connect(NODE.process().addresses().http(), SET_UP.tls());
                crowd.offer(socket, request);
                Stream<String> lines =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).lines();
                Iterator<String> answers =
                        lines.filter(line -> line.startsWith("{")).iterator();
                assertThat(answers.next()).contains("\"error_code\":200");
                streams.add(answers);
            }
            for (Iterator<String> answers : streams) {
                assertThat(answers.next()).contains("\"error_code\":503", "too many unfinished records");
            }
            assertThat(JavaClients.readAll(NODE.bootstrap(), "streamed")).hasSize(10);
        }
    }

    static LongStream seeds() {
        long first = Long.getLong("ottla.seed", 1);
        return LongStream.range(first, first + Form.of(1, 3));
    }

    /** The burdens stay until the end, so the shares are full together. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void servesAUserWhileCallersWithoutRightsFillEveryShareOfTheHeap(long seed) throws Exception {
        int strangers = Math.min(Form.of(600, 6_000), openFilesMax() / 4);
        Requirement.require(strangers >= 600, "too few open files are allowed (ulimit -n)");
        String topic = "ordinary-" + seed;
        String http = NODE.process().addresses().http();
        String clusterId = prepare(topic);
        long linesBefore = NODE.process().log().lines().count();
        long startNanos = System.nanoTime();

        try (OrdinaryUser alice = new OrdinaryUser(SET_UP, http, topic);
                Crowd crowd = new Crowd()) {
            Burdens burdens = new Burdens(SET_UP, http, clusterId, crowd, new Random(seed), strangers);
            assertThat(burdens.answerToALargeTree()).endsWith(" 413");
            for (Burdens.Burden burden : burdens.shuffled()) {
                String beside = burden.name() + "; repeat with -Dottla.seed=" + seed;
                burden.lay().run();
                assertThat(NODE.process().isAlive()).as(beside).isTrue();
                alice.assertServed(beside);
            }
            assertThat(alice.finish())
                    .isEqualTo(JavaClients.readAll(NODE.bootstrap(), topic).size());
            String metrics = alice.get("/metrics");
            for (String limit : List.of("kafka_requests", "node_connections", "http_connections", "http_logins")) {
                assertThat(metrics).containsPattern("ottla_limit_refusals_total\\{limit=\"" + limit + "\"} [1-9]");
            }
            assertThat(metrics).containsPattern("ottla_http_refused_heads_total [1-9]");
        }
        List<String> log = NODE.process().log().lines().skip(linesBefore).toList();
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + 1;
        assertThat((long) log.size())
                .as("log lines about 100,000 denials and refusals")
                .isLessThan(MAX_LINES_PER_SECOND * seconds);
        assertThat(log.stream().filter(line -> line.contains(" ERROR "))).isEmpty();
    }

    /** Creates the topic, and a quota that gives each client id a meter. Returns the cluster's id. */
    private static String prepare(String topic) {
        JavaClients.createTopic(NODE.bootstrap(), topic, 1, Map.of());
        try (Admin admin = JavaClients.admin(NODE.bootstrap())) {
            ClientQuotaEntity eachClient =
                    new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
            JavaClients.get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            eachClient, List.of(new ClientQuotaAlteration.Op("request_percentage", 10_000.0)))))
                    .all());
            return JavaClients.get(admin.describeCluster().clusterId());
        }
    }

    private RawConnection connect() {
        RawConnection connection = RawConnection.open(NODE.process().addresses().kafkaPort());
        connections.add(connection);
        return connection;
    }

    private static void assertServes(String topic) {
        JavaClients.createTopic(NODE.bootstrap(), topic, 1, Map.of());
        JavaClients.produce(NODE.bootstrap(), topic, 0, 100);
        assertThat(JavaClients.readAll(NODE.bootstrap(), topic)).hasSize(100);
    }

    private static void fill(String topic, int mebibytes) {
        String value = "x".repeat(100_000);
        try (Producer<String, String> producer = JavaClients.producer(NODE.bootstrap(), Map.of())) {
            for (int i = 0; i < 10 * mebibytes; i++) {
                var unused = producer.send(new ProducerRecord<>(topic, value));
            }
        }
    }

    private static int openFilesMax() {
        String limit = ClientProcess.command("sh", "-c", "ulimit -n").output().strip();
        return limit.equals("unlimited") ? Integer.MAX_VALUE : Integer.parseInt(limit);
    }
}
