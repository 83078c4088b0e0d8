package io.ottla.integration.rest;

import static io.ottla.integration.rest.QueueCalls.assertRefused;
import static io.ottla.integration.rest.QueueCalls.delivery;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.Settings;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.LetterTopic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leases that share partitions hold, on three nodes. */
@Tag("faults")
@Tag("part:queues")
class StoredLeasesTest extends QueueNodes {
    private static final String HOUR = "lease_ms=3600000";

    private static void awaitInSync(QueueCalls queue) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> admin
                                .describeTopics(List.of(queue.name, "__share_group_state"))
                                .allTopicNames()
                                .get()
                                .values()
                                .stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .allMatch(partition -> partition.isr().size() == 3));
    }

    @Test
    void aRollingRestartAndAKillBeginNoJobTwice() throws Exception {
        QueueCalls queue = queue("rolling", 3, "share.delivery.count.limit", "2");
        queue.produceNumbered(9, 3);
        List<JsonNode> jobs = IntStream.range(0, 9)
                .mapToObj(turn -> queue.lease(1 + turn % 3, HOUR).get(0))
                .toList();

        for (int turn = 0; turn < 4; turn++) {
            int away = 1 + turn % 3;
            int other = 1 + away % 3;
            if (turn < 3) {
                nodes.stopBroker(away);
            } else {
                nodes.killBroker(away);
            }
            for (JsonNode job : jobs) {
                await().atMost(PATIENCE)
                        .until(() -> queue.say(other, job, "renew").status() != 503);
                assertThat(queue.say(other, job, "renew")
                                .json()
                                .path("lease_ms")
                                .asInt())
                        .isEqualTo(3_600_000);
            }
            assertThat(queue.whyEmpty(other)).isEqualTo("all_held");
            nodes.startBroker(away);
            awaitInSync(queue);
        }

        assertThat(queue.acceptAll(1, jobs)).hasSize(9).containsOnly(200);
        assertThat(queue.acceptAll(2, jobs)).as("a repetition").containsOnly(200);
        assertThat(queue.whyEmpty(3)).isEqualTo("no_records");
    }

    @Test
    void theMarkerBehindALeasedJobDoesNotWait() throws Exception {
        QueueCalls queue = queue("marked", 1);
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer("test", Map.of("transactional.id", "marked"))) {
            producer.initTransactions();
            producer.beginTransaction();
            List.of("first", "second")
                    .forEach(job ->
                            producer.send(new ProducerRecord<>(queue.name, job.getBytes(StandardCharsets.UTF_8))));
            producer.commitTransaction();
        }
        await().atMost(PATIENCE)
                .until(() -> admin.listOffsets(Map.of(new TopicPartition(queue.name, 0), OffsetSpec.latest()))
                                .all()
                                .get()
                                .values()
                                .iterator()
                                .next()
                                .offset()
                        == 3);

        for (String job : List.of("first 1", "second 1")) {
            JsonNode leased = queue.leaseOne(1);
            assertThat(QueueCalls.delivery(leased)).isEqualTo(job);
            queue.settle(1, leased, "accept");
        }

        assertThat(queue.describe(1).path("waiting").asInt(-1)).isZero();
    }

    @Test
    void aDelayAReasonAndTheDropsShowInTheDescription() throws Exception {
        QueueCalls queue =
                queue("told", 1, "errors.deadletterqueue.topic.name", "dlq.told", "share.delivery.count.limit", "2");
        queue.produce("later", "bad", "fails", "slow", "old", "new");
        queue.settle(2, queue.leaseOne(1), "release?delay_ms=3600000");
        JsonNode bad = queue.leaseOne(1);
        assertRefused(queue.say(2, bad, "accept?delay_ms=1"), 400, "takes no delay_ms");
        assertRefused(queue.say(2, bad, "renew?lease_ms=43200001"), 400, "12 hours");
        queue.settle(2, bad, "reject?reason=no%20such%20us%C3%A9r");
        queue.settle(2, queue.leaseOne(1), "release?delay_ms=200");
        JsonNode slow = queue.lease(3, HOUR).get(0);
        JsonNode old = queue.leaseOne(1);
        JsonNode next = queue.leaseOne(1);
        for (JsonNode job : List.of(slow, old, next, queue.leaseOne(1))) {
            if (delivery(job).equals("fails 2")) {
                queue.settle(1, job, "release");
            } else if (!delivery(job).equals("slow 1")) {
                queue.settle(1, job, "accept");
            }
        }
        assertThat(queue.whyEmpty(2)).isEqualTo("delayed");
        var letter = nodes.awaitRecords("dlq.told", 2).get(0);
        assertThat(new String(letter.headers().lastHeader("__dlq.errors.reason").value(), StandardCharsets.UTF_8))
                .isEqualTo("no such usér");
        assertThat(queue.describe(3).path("oldest_age_ms").asLong()).isPositive();
        assertThat(queue.describe(3).path("own_dead_letter_topic").isNull())
                .as("the group names a topic, so the nodes have none for it")
                .isTrue();

        queue.produce("unread");
        admin.deleteRecords(Map.of(new TopicPartition(queue.name, 0), RecordsToDelete.beforeOffset(7)))
                .all()
                .get();
        admin.createPartitions(Map.of(queue.name, NewPartitions.increaseTo(2)))
                .all()
                .get();
        queue.produceNumbered(10, 2);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(queue.describe(2).toString())
                        .contains("\"waiting\":10,\"held\":1,\"delayed\":0,\"dead_letters_waiting\":0")
                        .contains("{\"rejected\":1,\"delivery_limit\":1,\"retention\":2}"));
        assertThat(metric("ottla_queue_jobs_dropped_total", "cause=\"retention\"", "topic=\"told\""))
                .isEqualTo(2);
        assertThat(metric("kafka_consumergroup_lag{", "topic=\"told\"")).isEqualTo(11);
    }

    /** A node whose workers are silent leaves the group after 5 s. */
    @Test
    void aGroupWhoseWorkersAreAllBusyCannotBeDeleted() throws Exception {
        QueueCalls queue = queue("in-use", 1);
        queue.produce("long");
        JsonNode job = queue.lease(1, HOUR).get(0);

        await().during(Duration.ofSeconds(8))
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThatThrownBy(() -> admin.deleteShareGroups(List.of(queue.name))
                                .all()
                                .get())
                        .hasCauseInstanceOf(GroupNotEmptyException.class));
        queue.settle(2, job, "accept");
    }

    @Test
    void theGroupsBackOffDelaysAReleasedJobAndTheGaugesCountIt() throws Exception {
        QueueCalls queue =
                queue("patient", 1, "ottla.share.backoff.ms", "3600000", "ottla.share.backoff.max.ms", "3600000");
        queue.produce("failing");
        queue.settle(1, queue.leaseOne(1), "release");
        assertThat(queue.whyEmpty(2)).isEqualTo("delayed");
        queue.produceNumbered(5, 1);
        queue.lease(1, HOUR);
        queue.lease(1, HOUR);

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(queue.describe(2).toString()).contains("\"waiting\":3,\"held\":2,\"delayed\":1");
            assertThat(Stream.of("waiting", "held", "delayed")
                            .map(state -> metric("ottla_queue_jobs_" + state, "topic=\"patient\"")))
                    .containsExactly(3.0, 2.0, 1.0);
            assertThat(metric("ottla_queue_jobs_oldest_age_seconds", "topic=\"patient\""))
                    .isPositive();
        });
    }

    @Test
    void withoutSettingsNoJobIsSkippedUndoneOrHurried() throws Exception {
        QueueCalls queue = queue("plain", 1);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrapServers(), "transactional.id", "plain"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("plain", "aborted")).get();
            producer.abortTransaction();
        }
        queue.produce("early", "next");

        JsonNode early = queue.leaseOne(1);
        queue.settle(2, early, "release");

        assertThat(List.of(delivery(early), delivery(queue.leaseOne(1)))).containsExactly("early 1", "next 1");
    }

    /** Some of the three partitions have another leader than their letters. */
    @Test
    void theLargestJobsOfAnyGroupBecomeWholeLettersThatDoNotExpire() throws Exception {
        String group = "Mail_Senders.ü " + "x".repeat(300);
        int maxBytes = 3 << 20;
        String job = "j".repeat(maxBytes - 80);
        admin.createTopics(List.of(
                        new NewTopic("whole", 3, (short) 3).configs(Map.of("max.message.bytes", "" + maxBytes))))
                .all()
                .get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", nodes.bootstrapServers(), "max.request.size", 2 * maxBytes),
                new StringSerializer(),
                new StringSerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("whole", partition, null, job))
                        .get();
            }
        }
        String letters = new LetterTopic(group, "whole").name();

        try (var worker = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.bootstrapServers(),
                        "group.id",
                        group,
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer())) {
            worker.subscribe(List.of("whole"));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(200)).forEach(one -> worker.acknowledge(one, AcknowledgeType.REJECT));
                worker.commitSync();
                return DeadLetterTopic.ownOf(admin, group).equals(List.of(new DeadLetterTopic(letters, 3L)));
            });
        }

        assertThat(nodes.awaitRecords(letters, 3)).allMatch(letter -> job.equals(letter.value()));
        assertThat(Settings.ofTopic(admin, letters).value("retention.ms")).contains("-1");
    }

    @Test
    void anEmptyAnswerNamesTheLimitOfRecordsInFlight() throws Exception {
        QueueCalls queue = queue("full", 1, "share.partition.max.record.locks", "100");
        List<JsonNode> held = new ArrayList<>();
        queue.produceNumbered(100, 1);
        while (held.size() < 100) {
            held.addAll(queue.lease(1, "max_records=100&" + HOUR));
        }
        queue.produce("behind");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(queue.whyEmpty(2)).isEqualTo("limit_reached"));
        queue.settle(1, held.get(50), "accept");
        assertThat(delivery(queue.leaseOne(1))).isEqualTo("behind 1");
    }

    /** The throttle lasts for minutes, and the lease for 30 s. */
    @Test
    void aThrottledWorkerKeepsItsLeaseAndLearnsWhyItGetsNoJob() throws Exception {
        QueueCalls queue = queue("throttled", 1);
        queue.produce("x".repeat(50_000), "next");
        limitBytesPerSecond(100.0);
        try {
            JsonNode job = queue.leaseOne(1);
            queue.settle(1, job, "accept");
            assertThat(queue.whyEmpty(1)).isEqualTo("throttled");
            assertThat(queue.describe(2).toString()).contains("\"waiting\":1,\"held\":0");
        } finally {
            limitBytesPerSecond(null);
        }
    }

    private static void limitBytesPerSecond(Double rate) throws Exception {
        ClientQuotaEntity proxy = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "ottla-rest-queue"));
        var change = new ClientQuotaAlteration.Op("consumer_byte_rate", rate);
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(proxy, List.of(change))))
                .all()
                .get();
    }

    /** The sum over all nodes of the series that have these texts. */
    private static double metric(String name, String... labels) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(node -> new RestClient(nodes.httpUrl(node))
                        .get("/metrics")
                        .raw()
                        .body())
                .flatMap(String::lines)
                .filter(line ->
                        line.startsWith(name) && List.of(labels).stream().allMatch(line::contains))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Test
    void everyPartitionHasChosenItsStartWhenTheFirstJobGoesOut() throws Exception {
        QueueCalls queue = queue("begun", 3);
        queue.produceNumbered(3_000, 3);

        queue.lease(1, HOUR);

        assertThat(queue.describe(2).path("waiting").asInt()).isEqualTo(2_999);
    }

    @Test
    void anEmptyAnswerNamesAnOpenTransaction() throws Exception {
        QueueCalls queue = queue("withheld", 1, "share.isolation.level", "read_committed");
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer("test", Map.of("transactional.id", "withheld"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(queue.name, new byte[1])).get();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(queue.whyEmpty(1)).isEqualTo("open_transaction"));
        }
    }

    @Test
    void aWebSocketTakesVerdictsAndAnswersEach() throws Exception {
        QueueCalls queue = queue("socket", 1);
        queue.produce("a", "b");
        try (SocketClient socket = SocketClient.open(nodes.httpUrl(1) + queue.records)) {
            String receipt = "\"receipt\":" + socket.next().path("receipt");
            socket.send("ping");
            socket.send("{" + receipt + ",\"type\":\"RENEW\",\"lease_ms\":120000}");
            assertThat(socket.next().toString()).isEqualTo("{\"error_code\":200,\"lease_ms\":120000," + receipt + "}");
            socket.send("{" + receipt + ",\"type\":\"DONE\"}");
            assertThat(socket.next().path("message").asText()).contains("ACCEPT, RELEASE");

            socket.send("{" + receipt + "}");

            assertThat(List.of(socket.next(), socket.next()))
                    .extracting(one -> one.has("value")
                            ? delivery(one)
                            : one.path("error_code").asText())
                    .containsExactlyInAnyOrder("200", "b 1");
        }
    }

    @Test
    void singleLeasesFromALargeBatchMoveLittleMoreThanTheirRecords() throws Exception {
        QueueCalls queue = queue("large", 1);
        byte[] value = "x".repeat(80).getBytes(StandardCharsets.UTF_8);
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers());
                var producer = clients.producer("test", Map.of("linger.ms", 5_000, "batch.size", 1_000_000))) {
            IntStream.range(0, 10_000).forEach(i -> producer.send(new ProducerRecord<>(queue.name, value)));
        }

        for (int offset = 0; offset < 100; offset++) {
            JsonNode job = queue.leaseOne(1);
            assertThat(job.path("offset").asInt()).isEqualTo(offset);
            queue.settle(1, job, "accept");
        }

        assertThat(metric("kafka_server_brokertopicmetrics_bytesout", "topic=\"large\""))
                .isBetween(8_000.0, 16_000.0);
    }

    @Test
    void anHttpWorkerTakesNoPartitionFromAJavaWorker() throws Exception {
        QueueCalls queue = queue("mixed", 12);
        queue.produceNumbered(1_200, 12);
        JsonNode slow = queue.lease(1, HOUR).get(0);
        List<String> done = new ArrayList<>();

        try (var java = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", nodes.bootstrapServers(), "group.id", queue.name),
                new StringDeserializer(),
                new StringDeserializer())) {
            java.subscribe(List.of(queue.name));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                java.poll(Duration.ofMillis(100)).forEach(record -> done.add(record.value()));
                return done.size() >= 1_199;
            });
        }

        assertThat(done)
                .doesNotHaveDuplicates()
                .doesNotContain(slow.at("/value/data").asText());
    }
}
