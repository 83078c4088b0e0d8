package io.ottla.integration.rest;

import static io.ottla.integration.rest.QueueCalls.delivery;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.integration.SmallClusters;
import io.ottla.limits.RecordLimit;
import io.ottla.testkit.OttlaCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A record that fails until its delivery limit costs no other record a delivery. */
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
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=10&" + HOUR)) {
            JsonNode longJob = nextJob(socket);
            for (int count = 1; count <= 2; count++) {
                JsonNode poison = nextJob(socket);
                assertThat(delivery(poison)).isEqualTo("poison " + count);
                queue.settle(1, poison, "release");
            }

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
        queue.produceNumbered(1_000, 1);
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=3&" + HOUR)) {
            for (JsonNode job = nextJob(socket); !delivery(job).equals("poison 3"); job = nextJob(socket)) {
                int number = job.path("offset").asInt();
                assertThat(number).as("jobs that pass the last delivery").isLessThan(40);
                if (number == 0) {
                    queue.settle(1, job, "release");
                } else {
                    acceptAfter(1_500 + number % 3 * 700L, queue, job);
                }
            }
        }
    }

    @Test
    void newJobsGetTurnsAmongManyLastDeliveries() throws Exception {
        QueueCalls queue = queue("outage", 1, "share.delivery.count.limit", "3");
        queue.produceNumbered(100, 1);
        for (int round = 0; round < 2; round++) {
            List<JsonNode> failing = new ArrayList<>();
            while (failing.size() < 100) {
                failing.addAll(queue.lease(1, "max_records=100"));
            }
            failing.forEach(job -> queue.settle(1, job, "release"));
        }
        queue.produce("new");

        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records + "?max_records=50&" + HOUR)) {
            int lastDeliveries = 0;
            for (JsonNode job = nextJob(socket); !delivery(job).equals("new 1"); job = nextJob(socket)) {
                assertThat(++lastDeliveries).isLessThan(60);
                acceptAfter(200, queue, job);
            }
        }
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
