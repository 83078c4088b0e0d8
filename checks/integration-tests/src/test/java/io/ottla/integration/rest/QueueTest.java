package io.ottla.integration.rest;

import static io.ottla.integration.rest.QueueCalls.assertRefused;
import static io.ottla.integration.rest.QueueCalls.delivery;
import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.queue.QueueId;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues over HTTP, on three nodes. */
@Tag("system")
@Tag("part:queues")
class QueueTest {
    private static final String LOCK_MS = "share.record.lock.duration.ms";
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static OttlaCluster nodes;
    private static Admin admin;

    @BeforeAll
    static void start() {
        nodes = SmallClusters.builder()
                .brokers(3)
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("group.share.min.record.lock.duration.ms", "1000")
                .set("auto.create.topics.enable", "false")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    @Test
    void eachLeaseIsSettledByItselfOnAnyNode() throws Exception {
        QueueCalls queue = queue("fates", 1);
        queue.produce("a", "b", "c", "d");

        JsonNode a = queue.leaseOne(1);
        JsonNode b = queue.leaseOne(1);
        JsonNode c = queue.leaseOne(2);
        assertThat(Stream.of(a, b, c).map(QueueCalls::delivery)).containsExactly("a 1", "b 1", "c 1");
        assertThat(a.path("lease_ms").asInt()).isEqualTo(60_000);
        assertThat(queue.say(3, a, "renew").json().path("lease_ms").asInt()).isEqualTo(60_000);
        queue.settle(2, b, "release?delay_ms=0");
        queue.settle(3, c, "reject");
        JsonNode again = queue.leaseOne(1);
        JsonNode d = queue.leaseOne(3);

        assertThat(Stream.of(again, d).map(QueueCalls::delivery)).containsExactly("b 2", "d 1");
        assertRefused(queue.say(2, b, "accept"), 40903, "another verdict");
        assertThat(queue.acceptAll(2, List.of(a, c, again, d))).containsExactly(200, 40903, 200, 200);
        queue.settle(1, a, "accept");
        assertThat(queue.pollNow(2)).isEmpty();
        await().atMost(PATIENCE).until(() -> lag(queue) == 0);
    }

    @Test
    void forgedAndForeignReceiptsAndBadRequestsAreRefused() throws Exception {
        QueueCalls queue = queue("forged", 1);
        queue.produce("a");
        JsonNode a = queue.leaseOne(1);
        String receipt = a.path("receipt").asText();
        RestClient client = queue.at(2);

        for (String forged : List.of("x", "a.b", "%25", "A" + receipt.substring(1), receipt + "A", "z".repeat(1_000))) {
            assertRefused(client.post(queue.group + "/receipts/" + forged + "/accept", ""), 40010, "not valid");
        }
        assertRefused(client.post(queue.group + "2/receipts/" + receipt + "/accept", ""), 40010, "group forged2");
        String list = queue.group + "/acknowledgements";
        assertRefused(client.post(list, "{}"), 400, "acknowledgements is missing");
        assertRefused(client.post(list, json("{'acknowledgements':[{}]}")), 400, "receipt is missing");
        assertRefused(
                client.post(list, json("{'acknowledgements':[{'receipt':'x','type':'x'}]}")), 400, "REJECT, RENEW");
        assertRefused(client.get(queue.records + "?max_records=many"), 400, "max_records");
        assertRefused(client.get(queue.group + "/topics/absent/records"), 40403, "absent does not exist");
        assertRefused(client.get(queue.group + "/topics/a%20b/records"), 40002, "not a valid topic name");
        admin.alterConsumerGroupOffsets("plain", Map.of(new TopicPartition(queue.name, 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        assertRefused(
                client.get(queue.records.replace("share-groups/forged", "share-groups/plain")),
                40002,
                "not a share group");
        queue.settle(3, a, "accept");
    }

    @Test
    void aWorkerThatDiesLosesItsLeaseAndNothingElse() throws Exception {
        QueueCalls queue = queue("dies", 1, LOCK_MS, "1000", "share.delivery.count.limit", "10");
        queue.produce("a", "b");

        JsonNode lost = queue.leaseOne(1);
        Set<String> others = new TreeSet<>();
        while (others.size() < 2) {
            JsonNode next = queue.leaseOne(1);
            if (queue.say(1, next, "accept").status() == 200) {
                others.add(next.at("/value/data").asText());
            }
        }

        assertThat(delivery(lost)).isEqualTo("a 1");
        assertRefused(queue.say(2, lost, "accept"), 40903, "The lease has ended");
    }

    @Test
    void nothingIsFetchedForNobody() throws Exception {
        QueueCalls queue = queue("lazy", 6);
        StreamClient.open(nodes.httpUrl(1) + queue.records, "Accept", "text/event-stream")
                .close();
        await().atMost(PATIENCE)
                .until(() -> admin.describeShareGroups(List.of(queue.name))
                        .all()
                        .get()
                        .get(queue.name)
                        .members()
                        .isEmpty());
        queue.produceNumbered(60, 6);

        List<JsonNode> all = new ArrayList<>();
        for (int turn = 0; all.size() < 60; turn++) {
            List<JsonNode> some = queue.lease(1 + turn % 3, "max_records=7");
            assertThat(some).hasSizeBetween(1, 7);
            all.addAll(some);
        }

        assertThat(all.stream().map(QueueCalls::delivery))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 60).mapToObj(i -> "r" + i + " 1").toList());
        assertThat(queue.acceptAll(1, all)).hasSize(60).containsOnly(200);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 12})
    void aWorkerThatLeasesAndAcceptsInTurnIsServedFromEveryPartition(int partitions) throws Exception {
        Map<Integer, List<Integer>> onOneLeader = new HashMap<>();
        IntStream.range(0, partitions).forEach(number -> onOneLeader.put(number, List.of(1)));
        QueueCalls queue = new QueueCalls(nodes, admin, new NewTopic("fair" + partitions, onOneLeader));
        queue.produceNumbered(50 * partitions, partitions);
        queue.settle(1, queue.leaseOne(1), "accept");

        Set<Integer> served = new TreeSet<>();
        for (int i = 0; i < 3 * partitions; i++) {
            JsonNode job = queue.leaseOne(1);
            served.add(job.path("partition_id").asInt());
            queue.settle(1, job, "accept");
        }

        assertThat(served).hasSize(partitions);
    }

    @Test
    void aStreamHoldsNoMoreLeasesThanItAsksFor() throws Exception {
        QueueCalls queue = queue("streamed", 1);
        queue.produce("a", "b", "c", "d");

        try (StreamClient events = StreamClient.open(
                nodes.httpUrl(1) + queue.records + "?max_records=2&limit=3", "Accept", "text/event-stream")) {
            JsonNode a = events.next();
            assertThat(events.lastId()).as("the stream's id").matches("1-[0-9a-f-]{36}");
            assertThat(delivery(a) + delivery(events.next())).isEqualTo("a 1b 1");
            assertThat(delivery(queue.leaseOne(1))).isEqualTo("c 1");
            queue.settle(2, a, "accept");
            JsonNode last = events.next();
            assertThat(delivery(last)).isEqualTo("d 1");
            assertThat(events.next()).isNull();
            queue.settle(3, last, "release?delay_ms=0");
        }
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(2) + queue.records)) {
            JsonNode again = socket.next();
            assertThat(delivery(again)).isEqualTo("d 2");
            queue.settle(1, again, "accept");
            queue.produce("e");
            assertThat(delivery(socket.next())).isEqualTo("e 1");
        }
    }

    @Test
    void aStreamIsDrainedByTheIdThatItTellsBeforeItsFirstJob() throws Exception {
        QueueCalls queue = queue("told", 1);

        try (StreamClient events =
                StreamClient.open(nodes.httpUrl(1) + queue.records + "?notices=true", "Accept", "text/event-stream")) {
            String id = events.next().path("stream_id").asText();
            new RestClient(nodes.httpUrl(2)).post(queue.group + "/streams/" + id + "/drain", "");

            assertThat(events.next()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"text/event-stream, 1", "application/x-ndjson, 10", "socket, 3"})
    void aStreamEndsWhenOneOfItsLeasesExpires(String kind, int maxRecords) throws Exception {
        QueueCalls queue = queue("hung" + maxRecords, 1, LOCK_MS, "1000");
        queue.produce("a", "b", "c");
        String url = nodes.httpUrl(1) + queue.records + "?max_records=" + maxRecords;

        if (kind.equals("socket")) {
            try (SocketClient socket = SocketClient.open(url)) {
                assertEndsBeforeASecondDelivery(socket::next);
            }
        } else {
            try (StreamClient stream = StreamClient.open(url, "Accept", kind)) {
                assertEndsBeforeASecondDelivery(stream::next);
                assertThat(stream.next()).isNull();
            }
        }

        assertThat(queue.lease(2, "").get(0).path("delivery_count").asInt()).isLessThanOrEqualTo(2);
    }

    @Test
    void aNamedMembersStreamEndsWhenItsLocksExpire() throws Exception {
        QueueCalls queue = queue("hung", 1, LOCK_MS, "4000");
        queue.produce("a");
        queue.at(1).post(queue.group + "/members", json("{'member_name':'me','topics':['hung']}"));

        try (StreamClient events = StreamClient.open(
                nodes.httpUrl(1) + queue.group + "/members/me/records", "Accept", "text/event-stream")) {
            assertEndsBeforeASecondDelivery(events::next);
        }

        assertThat(delivery(queue.leaseOne(2))).isEqualTo("a 2");
    }

    private static void assertEndsBeforeASecondDelivery(Supplier<JsonNode> stream) {
        JsonNode next = stream.get();
        assertThat(delivery(next)).isEqualTo("a 1");
        for (; !next.has("error_code"); next = stream.get()) {
            assertThat(next.path("delivery_count").asInt()).isEqualTo(1);
        }
        assertThat(next.path("error_code").asInt()).isEqualTo(40903);
        assertThat(next.path("message").asText()).contains("expired", "open a new stream");
    }

    @Test
    void aRecordThatCannotBeDecodedHasAReceiptToo() throws Exception {
        QueueCalls queue = queue("poison", 1);
        queue.produce("not JSON", "[".repeat(500) + "]".repeat(500));

        JsonNode poison = queue.lease(1, "value_format=JSON").get(0);

        assertThat(poison.at("/value/error_code").asInt()).isEqualTo(40801);
        queue.settle(1, poison, "reject");
        assertThat(queue.leaseOne(1).path("offset").asInt()).isEqualTo(1);
    }

    @Test
    void markersOfTransactionsAreNeitherRecordsNorAnEmptyQueue() throws Exception {
        QueueCalls queue = queue("marked", 1);
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer("test", Map.of("transactional.id", "marker"))) {
            producer.initTransactions();
            for (String value : List.of("a", "b")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(queue.name, value.getBytes(StandardCharsets.UTF_8)));
                producer.commitTransaction();
            }
        }
        JsonNode a = queue.leaseOne(1);

        JsonNode b = queue.pollNow(1).path(0);

        assertThat(delivery(a) + delivery(b)).isEqualTo("a 1b 1");
        assertThat(queue.acceptAll(1, List.of(a, b))).containsExactly(200, 200);
        await().atMost(PATIENCE).until(() -> queue.pollNow(1).isEmpty() && lag(queue) == 0);
    }

    @Test
    void aDeletedTopicEndsItsStreamsAndLeasesAndANewOneIsServed() throws Exception {
        QueueCalls queue = queue("deleted", 1);
        queue.produce("a");
        JsonNode a = queue.leaseOne(1);

        try (StreamClient events = StreamClient.open(nodes.httpUrl(1) + queue.records, "Accept", "text/event-stream")) {
            admin.deleteTopics(List.of(queue.name)).all().get();
            assertThat(events.next().path("message").asText()).isEqualTo("The topic deleted does not exist");
        }

        assertRefused(queue.say(2, a, "accept"), 40903, "The lease has ended");
        QueueCalls again = queue("deleted", 1);
        again.produce("b");
        JsonNode b = again.leaseOne(1);
        assertThat(delivery(b)).isEqualTo("b 1");
        assertRefused(again.say(2, a, "reject"), 40903, "The lease has ended");
        again.settle(2, b, "accept");
    }

    @Test
    void addedPartitionsAndATopicMadeAnewSkipNoJob() throws Exception {
        String[] latest = {LOCK_MS, "60000", "share.auto.offset.reset", "latest"};
        QueueCalls queue = queue("grown", 1, latest);
        await().atMost(PATIENCE).ignoreExceptions().until(() -> queue.pollNow(1).isEmpty() && lag(queue) == 0);

        admin.createPartitions(Map.of(queue.name, NewPartitions.increaseTo(4)))
                .all()
                .get();
        queue.produceNumbered(40, 4);
        workOff(queue, 40);

        admin.deleteTopics(List.of(queue.name)).all().get();
        await().atMost(PATIENCE)
                .until(() -> queue.at(1).get(queue.records + "?timeout_ms=0").status() == 404);
        QueueCalls anew = queue("grown", 2, latest);
        anew.produceNumbered(10, 2);
        workOff(anew, 10);
    }

    private static void workOff(QueueCalls queue, int count) {
        List<JsonNode> done = new ArrayList<>();
        await().atMost(PATIENCE).untilAsserted(() -> {
            queue.at(1)
                    .get(queue.records + "?timeout_ms=0&max_records=100")
                    .json()
                    .path("data")
                    .forEach(done::add);
            assertThat(done).hasSize(count);
        });
        assertThat(queue.acceptAll(1, done)).containsOnly(200);
    }

    /** Without their sockets: a port has 4,096 places for waiting calls. */
    @Test
    void tenThousandWorkersAreOneMember() throws Exception {
        int count = 10_000;
        QueueCalls queue = queue("crowd", 6);
        var settings = RestSettings.of(ClusterClients.anonymous(nodes.bootstrapServers()), new TestPeers());
        try (Queues queues = new Queues(settings)) {
            QueueId id = new QueueId("User:ANONYMOUS", queue.name, queue.name);
            queues.join(queues.worker(id, 1, OptionalInt.empty(), () -> false))
                    .toCompletableFuture()
                    .get();
            var takes = IntStream.range(0, count)
                    .mapToObj(i -> queues.lease(
                                    queues.worker(id, 1, OptionalInt.empty(), () -> false), 1, PATIENCE.toMillis())
                            .toCompletableFuture())
                    .toList();
            assertThat(admin.describeShareGroups(List.of(queue.name))
                            .all()
                            .get()
                            .get(queue.name)
                            .members())
                    .hasSize(1);
            queue.produceNumbered(count, 6);

            assertThat(takes.stream()
                            .flatMap(take -> take.join().stream())
                            .filter(record -> record.deliveryCount().orElseThrow() == 1)
                            .map(record -> record.partition() + " " + record.offset())
                            .distinct()
                            .count())
                    .isEqualTo(count);
        }
    }

    @Test
    void aSmallBatchOfLargeRecordsIsHandedOutInPiecesThatCostOneDelivery() throws Exception {
        QueueCalls queue = queue("inflating", 1);
        byte[] value = "x".repeat(1_000_000).getBytes(StandardCharsets.UTF_8);
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer(
                        "test", Map.of("linger.ms", 5_000, "batch.size", 25 << 20, "compression.type", "zstd"))) {
            IntStream.range(0, 20).forEach(i -> producer.send(new ProducerRecord<>(queue.name, value)));
        }
        List<Integer> deliveryCounts = new ArrayList<>();
        while (deliveryCounts.size() < 20) {
            // The second node gets what the first has acquired and no worker has seen.
            int node = deliveryCounts.size() < 10 ? 1 : 2;
            List<JsonNode> piece = queue.lease(node, "max_records=500");
            assertThat(piece.size()).isLessThanOrEqualTo(5);
            piece.forEach(
                    record -> deliveryCounts.add(record.path("delivery_count").asInt()));
        }

        assertThat(deliveryCounts).containsOnly(1);
    }

    @Test
    void aGroupCanBeResetWhenItsLastLeaseHasEndedOnAnotherNode() throws Exception {
        QueueCalls queue = queue("rewound", 1);
        queue.produce("a", "b", "c");
        queue.settle(2, queue.leaseOne(1), "accept");

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> admin.alterShareGroupOffsets(
                                queue.name, Map.of(new TopicPartition(queue.name, 0), 0L))
                        .all()
                        .get());

        assertThat(delivery(queue.leaseOne(1))).isEqualTo("a 1");
    }

    @Test
    void aMemberInstanceWorksBesideLeases() throws Exception {
        QueueCalls queue = queue("instance", 1);
        queue.produce("a");
        assertThat(queue.at(1)
                        .post(queue.group + "/members", json("{'member_name':'me','topics':['instance']}"))
                        .status())
                .isEqualTo(201);
        String member = queue.group + "/members/me";

        await().atMost(PATIENCE)
                .until(() ->
                        queue.at(2).get(member + "/records").json().path("data").size() == 1);
        assertThat(queue.at(2).delete(member).status()).isEqualTo(204);

        assertThat(delivery(queue.leaseOne(3))).isEqualTo("a 2");
    }

    private static QueueCalls queue(String name, int partitions, String... settings) throws Exception {
        return new QueueCalls(
                nodes,
                admin,
                new NewTopic(name, partitions, (short) 1),
                settings.length == 0 ? new String[] {LOCK_MS, "60000"} : settings);
    }

    private static long lag(QueueCalls queue) throws Exception {
        return admin.listShareGroupOffsets(Map.of(queue.name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(queue.name)
                .get()
                .get(new TopicPartition(queue.name, 0))
                .lag()
                .orElseThrow();
    }
}
