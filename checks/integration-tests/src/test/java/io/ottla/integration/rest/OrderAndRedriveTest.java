package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.group.LetterChoice;
import io.ottla.admin.group.Redrive;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.LetterTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Order by key and the redrive of dead letters, on three nodes. */
@Tag("faults")
@Tag("part:queues")
class OrderAndRedriveTest extends QueueNodes {
    private static final String[] ORDERED = {"ottla.share.order", "key"};

    @Test
    void aCustomersMailsKeepTheirOrderThroughARetryAndAFailover() throws Exception {
        QueueCalls mails = queue("mails", 1, ORDERED);
        produce("mails", Stream.of("ann:confirm", "ann:shipped", "bob:confirm", ":news", "ann:cancelled"));

        List<JsonNode> first = mails.lease(1, "max_records=10&lease_ms=600000");
        assertThat(values(first)).containsExactly("ann:confirm", "bob:confirm", ":news");
        assertThat(Instant.parse(first.getFirst().path("lease_ends_at").asText()))
                .isAfter(Instant.now().plusSeconds(500));
        JsonNode described = mails.describe(2);
        assertThat(described.path("waiting_for_key").asInt()).isEqualTo(2);
        assertThat(described.path("blocking_keys")).hasToString("[{\"key\":\"ann\",\"jobs\":2,\"offset\":0}]");

        int leader = leaderOf("mails");
        int other = leader % 3 + 1;
        nodes.killBroker(leader);
        await().atMost(PATIENCE)
                .until(() -> mails.say(other, first.getFirst(), "release?delay_ms=500")
                                .status()
                        == 200);

        for (String next : List.of("ann:confirm", "ann:shipped", "ann:cancelled")) {
            List<JsonNode> leased = mails.lease(other, "max_records=10");
            assertThat(values(leased)).containsExactly(next);
            mails.settle(other, leased.getFirst(), next.equals("ann:shipped") ? "reject" : "accept");
        }
    }

    @Test
    void javaWorkersGetEachKeyInOrderAndNoAbortedJob() throws Exception {
        queue("ledger", 2, ORDERED);
        try (var producer = producer(Map.of("transactional.id", "ledger", "compression.type", "zstd"))) {
            producer.initTransactions();
            for (int round = 0; round < 20; round++) {
                producer.beginTransaction();
                for (int i = 0; i < 1_000; i++) {
                    producer.send(new ProducerRecord<>("ledger", "k" + i % 500, round % 4 == 3 ? "aborted" : "kept"));
                }
                producer.flush();
                if (round % 4 == 3) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        Map<String, Long> lastAccepted = new HashMap<>();

        work("ledger", "ledger", 15_000, job -> {
            assertThat(job.value()).isEqualTo("kept");
            assertThat(job.offset()).isGreaterThan(lastAccepted.getOrDefault(job.key(), -1L));
            if (job.offset() % 7 == 0 && job.deliveryCount().orElseThrow() == 1) {
                return AcknowledgeType.RELEASE;
            }
            lastAccepted.put(job.key(), job.offset());
            return AcknowledgeType.ACCEPT;
        });
    }

    @Test
    void aJavaWorkerIsNotSentTheJobsThatWaitBetweenItsOwn() throws Exception {
        queue("sparse", 1, ORDERED);
        produce(
                "sparse",
                IntStream.range(0, 5_000).mapToObj(job -> (job % 100 == 99 ? job : "busy") + ":" + "x".repeat(1_000)));
        Map<String, Object> settings = Map.of("bootstrap.servers", nodes.bootstrapServers(), "group.id", "sparse");
        List<String> keys = new ArrayList<>();

        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("sparse"));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(job -> keys.add(job.key()));
                return Set.copyOf(keys).size() == 51;
            });

            assertThat(consumer.metrics().entrySet())
                    .filteredOn(metric -> metric.getKey().name().equals("incoming-byte-total"))
                    .isNotEmpty()
                    .allSatisfy(metric -> assertThat((double) metric.getValue().metricValue())
                            .isLessThan(200_000 + 2_000.0 * keys.size()));
        }
    }

    @Test
    void aKeyWithAMillionJobsHoldsUpItsOwnPartitionAloneAndSaysSo() throws Exception {
        QueueCalls hot = queue("hot", 2, ORDERED);
        try (var producer = producer(Map.of("compression.type", "lz4", "batch.size", 1_000_000, "linger.ms", 100))) {
            IntStream.range(0, 1_000_000)
                    .forEach(number -> producer.send(new ProducerRecord<>("hot", 0, "bulk", "n" + number)));
        }
        JsonNode head = hot.leaseOne(1);
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>("hot", 1, "ann", "urgent"));
        }

        assertThat(values(hot.lease(1, "max_records=10"))).containsExactly("urgent");
        await().atMost(PATIENCE).until(() -> hot.whyEmpty(1), "limit_reached"::equals);
        JsonNode described = hot.describe(3);
        assertThat(described.path("waiting_for_key").asInt()).isBetween(20_000, 25_000);
        assertThat(described.path("waiting_for_key").asInt()
                        + described.path("held_back").asInt())
                .isEqualTo(999_999);
        hot.settle(1, head, "accept");
        assertThat(values(hot.lease(1, "max_records=10"))).containsExactly("n1");
    }

    @Test
    void aRedriveGivesChosenLettersBackOnceAndToTheirQueueAlone() throws Exception {
        String[] named = {"errors.deadletterqueue.topic.name", "dlq.all"};
        QueueCalls jobs = queue("jobs", 1, named);
        queue("audit", 1, named);
        produce("jobs", Stream.of("a:1", "b:2", "c:3", "d:4"));
        work("jobs", "jobs", 4, job -> job.key().equals("b") ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
        work("audit", "jobs", 4, job -> job.key().equals("a") ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
        awaitDepth(jobs, 3);
        assertThat(redrive("jobs", LetterChoice.ALL, false, false).letters())
                .extracting(Redrive.Listed::job)
                .containsExactly("jobs:0:0", "jobs:0:2", "jobs:0:3");

        assertThat(redrive("jobs", only("jobs:0:2"), true, true).done()).isOne();
        awaitDepth(jobs, 2);
        assertThat(redrive("jobs", LetterChoice.ALL, false, true).done()).isEqualTo(2);
        assertThat(redrive("jobs", LetterChoice.ALL, false, true).open()).isZero();

        List<JsonNode> again = jobs.lease(2, "max_records=10");
        assertThat(again).extracting(QueueCalls::delivery).containsExactly("a:1 1", "d:4 1");
        jobs.settle(2, again.get(0), "accept");
        jobs.settle(2, again.get(1), "reject?reason=still");
        awaitDepth(jobs, 1);
        assertThat(redrive("jobs", LetterChoice.ALL, false, false).letters())
                .extracting(Redrive.Listed::reason)
                .containsExactly("still");
        assertThat(redrive("audit", LetterChoice.ALL, false, false).open()).isOne();
        assertThat(admin.listShareGroupOffsets(Map.of("audit", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("audit")
                        .get()
                        .values())
                .allMatch(info -> info.startOffset() == 4 && info.lag().equals(Optional.of(0L)));
    }

    @Test
    void aJobThatItsTopicHasLostComesFromItsLetterAsOftenAsItFails() throws Exception {
        QueueCalls old = queue("old", 1, ORDERED);
        produce("old", Stream.of("a:1", "a:2", "b:3"));
        work("old", "old", 3, _ -> AcknowledgeType.REJECT);
        awaitDepth(old, 3);
        admin.deleteRecords(Map.of(new TopicPartition("old", 0), RecordsToDelete.beforeOffset(3)))
                .all()
                .get();

        for (String verdict : List.of("reject", "accept")) {
            assertThat(redrive("old", LetterChoice.ALL, false, true).done()).isEqualTo(3);
            List<String> delivered = new ArrayList<>();
            while (delivered.size() < 3) {
                List<JsonNode> leased = old.lease(1, "max_records=10");
                assertThat(leased)
                        .extracting(job -> job.at("/key/data").asText())
                        .doesNotHaveDuplicates();
                assertThat(leased).allMatch(job -> job.path("headers").isEmpty());
                delivered.addAll(values(leased));
                leased.forEach(job -> old.settle(1, job, verdict));
            }
            assertThat(delivered).containsExactlyInAnyOrder("a:1", "a:2", "b:3").containsSubsequence("a:1", "a:2");
            awaitDepth(old, verdict.equals("reject") ? 3 : 0);
        }
        assertThat(old.describe(1).at("/dropped/retention").asInt()).isZero();
    }

    @Test
    void twoRunsAtOnceGiveTheLettersOfAnOutageBackOnce() throws Exception {
        int count = 50_000;
        QueueCalls outage = queue("outage", 2);
        produce("outage", IntStream.range(0, count).mapToObj(number -> "k" + number + ":" + number));
        work("outage", "outage", count, _ -> AcknowledgeType.REJECT);
        awaitDepth(outage, count);
        Set<String> accepted = new HashSet<>();

        try (ExecutorService operators = Executors.newFixedThreadPool(2)) {
            List<Future<Redrive.Report>> runs = Stream.generate(
                            () -> operators.submit(() -> redrive("outage", LetterChoice.ALL, false, true)))
                    .limit(2)
                    .toList();
            work("outage", "outage", count, job -> {
                assertThat(accepted.add(job.value())).as(job.value()).isTrue();
                return AcknowledgeType.ACCEPT;
            });
            for (Future<Redrive.Report> run : runs) {
                assertThat(run.get().warnings()).isEmpty();
            }
        }

        awaitDepth(outage, 0);
        assertThat(outage.describe(1).path("waiting").asInt()).isZero();
    }

    @Test
    void deletedLettersAndThoseOfAnEarlierTopicBecomeNoJobs() throws Exception {
        QueueCalls anew = queue("anew", 1);
        produce("anew", Stream.of("a:1", "b:2"));
        work("anew", "anew", 2, _ -> AcknowledgeType.REJECT);
        awaitDepth(anew, 2);
        var letters = new TopicPartition(new LetterTopic("anew", "anew").name(), 0);
        admin.deleteRecords(Map.of(letters, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        awaitDepth(anew, 1);
        admin.deleteTopics(List.of("anew")).all().get();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> queue("anew", 1) != null);
        produce("anew", Stream.of("c:3", "d:4"));
        work("anew", "anew", 2, _ -> AcknowledgeType.ACCEPT);

        Redrive.Report report = redrive("anew", LetterChoice.ALL, false, true);

        assertThat(report.done()).isZero();
        assertThat(report.warnings()).singleElement().asString().contains("made anew");
    }

    @Test
    void aChoiceFindsTheLaterLetterOfAJobAndLeavesTheOtherOpen() throws Exception {
        QueueCalls twice = queue("twice", 1);
        produce("twice", Stream.of("a:1", "b:2"));
        for (String reason : List.of("old", "new")) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterShareGroupOffsets(
                                    "twice", Map.of(new TopicPartition("twice", 0), 0L))
                            .all()
                            .get());
            twice.lease(1, "max_records=10").forEach(job -> twice.settle(1, job, "reject?reason=" + reason));
            awaitDepth(twice, reason.equals("old") ? 2 : 4);
        }
        Function<String, LetterChoice> withReason = reason ->
                new LetterChoice(Set.of(), Optional.empty(), Optional.of(reason), Optional.empty(), Optional.empty());

        assertThat(redrive("twice", LetterChoice.ALL, false, false).done()).isEqualTo(2);
        assertThat(redrive("twice", withReason.apply("new"), false, false).done())
                .isEqualTo(2);
        assertThat(redrive("twice", withReason.apply("old"), true, true).done()).isEqualTo(2);

        assertThat(redrive("twice", LetterChoice.ALL, false, true).letters())
                .extracting(Redrive.Listed::reason)
                .containsExactly("new", "new");
        assertThat(values(twice.lease(1, "max_records=10"))).containsExactly("a:1", "b:2");
    }

    @Test
    void runsThatFindNoRoomKeepTheOrderOfEachKey() throws Exception {
        int count = 30_000;
        QueueCalls slow = queue("slow", 1, ORDERED);
        produce("slow", IntStream.range(0, count).mapToObj(number -> "k" + number % 500 + ":" + number));
        work("slow", "slow", count, _ -> AcknowledgeType.REJECT);
        awaitDepth(slow, count);
        var impatient = new Redrive.Order("slow", LetterChoice.ALL, false, true, Duration.ZERO, Optional.empty());
        Map<String, Long> lastAccepted = new HashMap<>();
        List<Long> overtaken = new ArrayList<>();

        try (ExecutorService operator = Executors.newSingleThreadExecutor()) {
            Future<?> runs = operator.submit(() -> await().atMost(PATIENCE)
                    .until(() -> redrive(impatient).warnings().isEmpty()));
            work("slow", "slow", count, job -> {
                if (lastAccepted.merge(job.key(), job.offset(), Math::max) > job.offset()) {
                    overtaken.add(job.offset());
                }
                return AcknowledgeType.ACCEPT;
            });
            runs.get();
        }

        assertThat(overtaken.size()).isZero();
    }

    private static void awaitDepth(QueueCalls queue, int letters) {
        String series = "ottla_queue_dead_letters{consumergroup=\"" + queue.name + "\",";
        await().atMost(PATIENCE).untilAsserted(() -> {
            JsonNode described = queue.describe(1);
            assertThat(described.path("dead_letters").asInt(-1)).isEqualTo(letters);
            assertThat(described.path("dead_letters_waiting").asInt()).isZero();
            assertThat(IntStream.rangeClosed(1, 3)
                            .mapToObj(
                                    node -> queue.at(node).get("/metrics").raw().body())
                            .flatMap(String::lines)
                            .filter(line -> line.startsWith(series))
                            .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                            .reduce(Double::sum))
                    .contains((double) letters);
        });
    }

    private static LetterChoice only(String job) {
        return new LetterChoice(Set.of(job), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static Redrive.Report redrive(String group, LetterChoice choice, boolean dismiss, boolean execute) {
        return redrive(new Redrive.Order(group, choice, dismiss, execute, PATIENCE, Optional.empty()));
    }

    private static Redrive.Report redrive(Redrive.Order order) {
        try (ClusterClients clients = ClusterClients.anonymous(nodes.bootstrapServers())) {
            return Redrive.run(clients, "test", admin, order);
        }
    }

    private static int leaderOf(String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .getFirst()
                .leader()
                .id();
    }

    private static List<String> values(List<JsonNode> jobs) {
        return jobs.stream().map(job -> job.at("/value/data").asText()).toList();
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", nodes.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** A value begins with its key and a colon. The values share their batches. */
    private static void produce(String topic, Stream<String> values) {
        try (var producer = producer(Map.of("linger.ms", 1_000))) {
            values.forEach(value -> producer.send(new ProducerRecord<>(
                    topic, value.startsWith(":") ? null : value.substring(0, value.indexOf(':')), value)));
        }
    }

    /** Works with Java's share consumer until it has accepted or rejected so many jobs. No poll may have two jobs of a key. */
    private static void work(
            String group, String topic, int jobs, Function<ConsumerRecord<String, String>, AcknowledgeType> verdict) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "group.id",
                group,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                20);
        AtomicInteger finished = new AtomicInteger();
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        Set<String> keys = new HashSet<>();
                        for (ConsumerRecord<String, String> job : consumer.poll(Duration.ofMillis(100))) {
                            assertThat(keys.add(job.key())).as(job.key()).isTrue();
                            AcknowledgeType type = verdict.apply(job);
                            consumer.acknowledge(job, type);
                            finished.addAndGet(type == AcknowledgeType.RELEASE ? 0 : 1);
                        }
                        assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
                        return finished.get() >= jobs;
                    });
        }
        assertThat(finished).hasValue(jobs);
    }
}
