package io.ottla.integration.rest;

import static io.ottla.integration.rest.QueueCalls.delivery;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.integration.SmallClusters;
import io.ottla.limits.records.RecordLimit;
import io.ottla.testkit.OttlaCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A record that fails until its delivery limit costs no other record a delivery, and a worker that stops costs none at all. */
@Tag("faults")
@Tag("part:queues")
class LastDeliveriesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String HOUR = "lease_ms=3600000";

    private static OttlaCluster nodes;
    private static Admin admin;

    @BeforeAll
    static void start() {
        nodes = SmallClusters.builder()
                .brokers(3)
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("auto.create.topics.enable", "false")
                .set("group.share.min.record.lock.duration.ms", "1000")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    private static QueueCalls queue(String name, int partitions, String... settings) throws Exception {
        return new QueueCalls(nodes, admin, new NewTopic(name, partitions, (short) 3), settings);
    }

    @Test
    void aRecordThatIsTooLargeToReadUsesUpOnlyItsOwnDeliveries() throws Exception {
        QueueCalls queue = queue("huge", 1, "share.delivery.count.limit", "2");
        int limit = (int) RecordLimit.inBatchOf(0);
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer(
                        "test",
                        Map.of(
                                "linger.ms",
                                5_000,
                                "batch.size",
                                limit + 100_000,
                                "max.request.size",
                                2 * limit,
                                "buffer.memory",
                                2L * limit,
                                "compression.type",
                                "zstd"))) {
            Stream.of("x".repeat(limit), "a", "b", "c")
                    .forEach(job ->
                            producer.send(new ProducerRecord<>(queue.name, job.getBytes(StandardCharsets.UTF_8))));
        }

        List<String> done = new ArrayList<>();
        await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            for (JsonNode job : queue.at(1)
                    .get(queue.records + "?timeout_ms=0&max_records=10")
                    .json()
                    .path("data")) {
                done.add(delivery(job));
                queue.settle(1, job, "accept");
            }
            assertThat(done).containsExactly("a 1", "b 1", "c 1");
            assertThat(queue.describe(2).at("/dropped/delivery_limit").asInt()).isOne();
        });
    }

    @Test
    void aPoisonRecordThatKillsItsStreamTakesNoOtherWithIt() throws Exception {
        QueueCalls queue = queue("poisoned", 1, "share.delivery.count.limit", "3");
        queue.produceNumbered(10, 1);
        List<String> done = new ArrayList<>();

        for (int life = 1; done.size() < 9; life++) {
            assertThat(life).as("the worker's lives").isLessThanOrEqualTo(4);
            try (SocketClient socket =
                    SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=10&lease_ms=1000")) {
                for (JsonNode job = socket.next();
                        !job.path("value").path("data").asText().equals("r0");
                        job = socket.next()) {
                    if (job.has("value")) {
                        done.add(job.at("/value/data").asText());
                        socket.send("{\"receipt\":" + job.path("receipt") + "}");
                    } else if (done.size() == 9) {
                        break;
                    }
                }
                // The worker hangs in the poison record, and its stream takes what it may.
                await().atMost(PATIENCE)
                        .until(() -> queue.describe(2).path("held").asInt() == 0);
            }
        }

        assertThat(queue.describe(1).at("/dropped/delivery_limit").asInt()).isOne();
    }

    @Test
    void aLastDeliveryWaitsForAnIdleWorkerAndStopsNoOtherJob() throws Exception {
        QueueCalls queue = queue("passed", 1, "share.delivery.count.limit", "3");
        queue.produce("long", "poison");
        JsonNode taken = queue.lease(1, HOUR).get(0);
        JsonNode poison = leaseAfterTwoExpiries(queue);
        queue.settle(1, taken, "release?begun=false");
        await().until(() -> queue.describe(1).path("delayed").asInt() == 0);
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=10&" + HOUR)) {
            JsonNode longJob = nextJob(socket);
            assertThat(delivery(longJob)).isEqualTo("long 1");
            queue.settle(1, poison, "release?begun=false");
            await().until(() -> queue.describe(1).path("delayed").asInt() == 0);

            queue.produceNumbered(100, 1);
            for (int job = 0; job < 100; job++) {
                JsonNode next = nextJob(socket);
                assertThat(delivery(next)).isEqualTo("r" + job + " 1");
                queue.settle(1, next, "accept");
            }

            queue.settle(2, longJob, "accept");
            assertThat(delivery(nextJob(socket))).isEqualTo("poison 3");
        }
    }

    /** The stream is never idle by itself, and its jobs outlast the lock under which the record can wait for it. */
    @Test
    void aLastDeliveryReachesAStreamThatAlwaysHasALongJob() throws Exception {
        QueueCalls queue = queue("busy", 1, "share.delivery.count.limit", "3", "share.record.lock.duration.ms", "1000");
        queue.produce("poison");
        JsonNode poison = leaseAfterTwoExpiries(queue);
        queue.produceNumbered(1_000, 1);
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=3&" + HOUR)) {
            JsonNode job = nextJob(socket);
            queue.settle(1, poison, "release?begun=false");
            for (; !delivery(job).equals("poison 3"); job = nextJob(socket)) {
                int number = job.path("offset").asInt();
                assertThat(number).as("jobs that pass the last delivery").isLessThan(40);
                acceptAfter(1_500 + number % 3 * 700L, queue, job);
            }
        }
    }

    @Test
    void jobsThatWereAlwaysReleasedFillAStreamOnTheirLastDelivery() throws Exception {
        QueueCalls queue = queue("outage", 1, "share.delivery.count.limit", "3");
        queue.produceNumbered(40, 1);
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=50&" + HOUR)) {
            for (int count = 1; count <= 3; count++) {
                List<JsonNode> held = new ArrayList<>();
                while (held.size() < 40) {
                    held.add(nextJob(socket));
                }
                int expected = count;
                assertThat(held).allMatch(job -> job.path("delivery_count").asInt() == expected);
                if (count < 3) {
                    held.forEach(job -> queue.settle(1, job, "release?delay_ms=0"));
                }
            }
            queue.produce("new");
            assertThat(delivery(nextJob(socket))).isEqualTo("new 1");
        }
    }

    @Test
    void aDrainedSocketGetsNoJobsAndStillTakesVerdicts() throws Exception {
        QueueCalls queue = queue("drained", 1);
        queue.produce("a", "b", "c");
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=2&" + HOUR)) {
            JsonNode a = nextJob(socket);
            JsonNode b = nextJob(socket);

            socket.send("{\"type\": \"drain\"}");
            assertThat(socket.next().toString()).isEqualTo("{\"drained\":true}");
            socket.send("{\"receipt\":" + b.path("receipt") + ",\"begun\":false}");
            assertThat(socket.next().path("message").asText()).contains("Only RELEASE takes begun=false");
            socket.send("{\"receipt\":" + a.path("receipt") + "}");
            assertThat(socket.next().path("error_code").asInt()).isEqualTo(200);
            socket.send("{\"receipt\":" + b.path("receipt") + ",\"type\":\"RELEASE\",\"begun\":false}");
            assertThat(socket.next().path("error_code").asInt()).isEqualTo(200);

            assertThat(List.of(delivery(queue.leaseOne(1)), delivery(queue.leaseOne(2))))
                    .containsExactlyInAnyOrder("b 1", "c 1");
        }
        for (String id : List.of("nonsense", "2-" + UUID.randomUUID())) {
            QueueCalls.assertRefused(
                    queue.at(1).post(queue.group + "/streams/" + id + "/drain", ""), 40403, "no open stream");
        }
    }

    @Test
    void theAgeOfAQueueOutlastsTheRecordOfItsOldestLease() throws Exception {
        QueueCalls queue = queue("aged", 1);
        queue.produce("held", "waiting");
        queue.lease(1, HOUR);

        admin.deleteRecords(Map.of(new TopicPartition("aged", 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        assertThat(queue.describe(1).path("oldest_age_ms").isNumber()).isTrue();
    }

    @Test
    void aNodeThatStartsRefusesCallsToQueuesAtOnce() throws Exception {
        QueueCalls queue = queue("starting", 1);
        queue.produce("job");
        AtomicBoolean starting = new AtomicBoolean(true);
        try (ProxyNode node = new ProxyNode(nodes.bootstrapServers(), settings -> settings.isStarting(starting::get))) {
            QueueCalls.assertRefused(node.client().get(queue.records), 50302, "The node is starting");
            QueueCalls.assertRefused(
                    node.client().post(queue.group + "/receipts/any/accept", ""), 50302, "The node is starting");

            starting.set(false);
            assertThat(node.client().get(queue.records).json().path("data")).hasSize(1);
        }
    }

    /** The next record, on its third delivery. */
    private static JsonNode leaseAfterTwoExpiries(QueueCalls queue) {
        queue.lease(1, "lease_ms=1000");
        queue.lease(1, "lease_ms=1000");
        JsonNode third = queue.lease(1, HOUR).get(0);
        assertThat(third.path("delivery_count").asInt()).isEqualTo(3);
        return third;
    }

    private static void acceptAfter(long workMs, QueueCalls queue, JsonNode job) {
        var unused = CompletableFuture.runAsync(
                () -> queue.say(1, job, "accept"), CompletableFuture.delayedExecutor(workMs, TimeUnit.MILLISECONDS));
    }

    private static JsonNode nextJob(SocketClient socket) throws Exception {
        JsonNode next = socket.next();
        assertThat(next.has("value")).as(next.toString()).isTrue();
        return next;
    }
}
