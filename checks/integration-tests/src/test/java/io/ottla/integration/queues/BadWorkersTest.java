package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ottla.admin.Settings;
import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient;
import io.ottla.limits.records.RecordLimit;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Poison records, workers that die, fall silent, send nonsense or come in crowds, and topics that vanish under them. The other workers go on. */
@Tag("system")
@Tag("part:queues")
class BadWorkersTest extends QueueNode {
    private static final String LONG_LOCK = "share.record.lock.duration.ms=60000";

    @BeforeAll
    static void startNode() {
        start(SmallClusters.builder().set("log.cleaner.backoff.ms", "200"));
    }

    @Test
    void failedRecordsStallUntilTheirDeadLetterQueueTakesThem() throws Exception {
        TestQueue queue = queue(
                        "poisoned",
                        "share.auto.offset.reset=earliest",
                        "errors.deadletterqueue.topic.name=dlq.poisoned",
                        "errors.deadletterqueue.copy.record.enable=true")
                .fill(100);
        Map<String, AcknowledgeType> failing = Map.of("7", AcknowledgeType.RELEASE, "40", AcknowledgeType.REJECT);
        var seen = queue.work(
                record -> failing.getOrDefault(record.key(), AcknowledgeType.ACCEPT), all -> all.size() == 104);
        assertThat(seen)
                .filteredOn(record -> record.offset() == 7)
                .extracting(record -> (int) record.deliveryCount().orElseThrow())
                .containsExactly(1, 2, 3, 4, 5);
        assertThat(queue.progress()).containsExactly(7L, 2L);
        awaitInReadiness("its dead letters cannot be written to dlq.poisoned: it does not exist");

        admin.createTopics(List.of(new NewTopic("dlq.poisoned", 1, (short) 1)
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                .all()
                .get();

        var letters = cluster.awaitRecords("dlq.poisoned", 2);
        assertThat(letters)
                .extracting(ConsumerRecord::key, ConsumerRecord::value)
                .containsExactly(tuple("7", "x".repeat(1_000)), tuple("40", "x".repeat(1_000)));
        assertThat(letters.get(0).headers())
                .extracting(header -> header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                .containsExactly(
                        "__dlq.errors.topic=poisoned",
                        "__dlq.errors.partition=0",
                        "__dlq.errors.offset=7",
                        "__dlq.errors.group=poisoned",
                        "__dlq.errors.delivery.count=5",
                        "__dlq.errors.message=The record reached the delivery count limit.",
                        "__dlq.errors.topic.id="
                                + admin.describeTopics(List.of("poisoned"))
                                        .allTopicNames()
                                        .get()
                                        .get("poisoned")
                                        .topicId());
        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(100L, 0L)::equals);
    }

    @Test
    void aRecordCannotChooseTheOriginOfItsDeadLetter() throws Exception {
        TestQueue queue = queue(
                        "forging",
                        "errors.deadletterqueue.topic.name=dlq.forging",
                        "errors.deadletterqueue.copy.record.enable=true")
                .startingAt(0);
        queue.createDeadLetterTopic();
        var job = new ProducerRecord<>("forging", "key", "value");
        List.of("__dlq.errors.topic", "__dlq.errors.other", "trace")
                .forEach(name -> job.headers().add(name, "payments".getBytes(StandardCharsets.UTF_8)));
        try (var producer = queue.producer(Map.of())) {
            producer.send(job).get();
        }

        queue.rejectTheFirst();

        assertThat(cluster.awaitRecords("dlq.forging", 1).get(0).headers())
                .extracting(header -> header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                .startsWith("trace=payments", "__dlq.errors.topic=forging")
                .hasSize(8);
    }

    @Test
    void noLetterGoesToTheTopicThatItCameFrom() throws Exception {
        TestQueue queue = queue("dlq.self", "errors.deadletterqueue.topic.name=dlq.self")
                .fill(1)
                .startingAt(0);
        var enable = new ConfigEntry("errors.deadletterqueue.group.enable", "true");
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, "dlq.self"),
                        List.of(new AlterConfigOp(enable, AlterConfigOp.OpType.SET))))
                .all()
                .get();

        queue.rejectTheFirst();

        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(1L, 0L)::equals);
        TopicPartition partition = new TopicPartition("dlq.self", 0);
        assertThat(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset())
                .isOne();
        assertThat(cluster.awaitRecords(queue.letters(), 1)).hasSize(1);
    }

    @Test
    void aTopicThatAClientHasCreatedInThePlaceOfTheLettersKeepsThemAllTheSame() throws Exception {
        TestQueue queue = queue("squatted").fill(1).startingAt(0);
        admin.createTopics(List.of(new NewTopic(queue.letters(), 1, (short) 1)
                        .configs(Map.of("retention.ms", "1", "max.message.bytes", "500", "flush.ms", "7"))))
                .all()
                .get();

        queue.rejectTheFirst();

        assertThat(cluster.awaitRecords(queue.letters(), 1).get(0).value()).hasSize(1_000);
        Settings settings = Settings.ofTopic(admin, queue.letters());
        assertThat(settings.value("retention.ms")).contains("-1");
        assertThat(settings.value("flush.ms").orElseThrow()).isNotEqualTo("7");
    }

    @Test
    void aJobWaitsWhileItsLetterCannotBeWrittenWhole() throws Exception {
        TestQueue queue = queue("blocked").fill(2).startingAt(0);
        String colliding = queue.letters().replace('.', '_');
        cluster.createTopic(colliding, 1);
        queue.rejectTheFirst();
        awaitInReadiness("collides with existing topic: " + colliding);
        admin.deleteTopics(List.of(colliding)).all().get();
        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(1L, 1L)::equals);

        Settings settings = Settings.ofTopic(admin, queue.letters());
        settings.set(Map.of("max.message.bytes", "500"));
        await().until(() -> settings.value("max.message.bytes").orElseThrow().equals("500"));
        queue.work(record -> AcknowledgeType.REJECT, seen -> !seen.isEmpty());
        awaitInReadiness(queue.letters() + ": it answers MESSAGE_TOO_LARGE");
        settings.set(Map.of("max.message.bytes", "5000"));

        assertThat(cluster.awaitRecords(queue.letters(), 2))
                .extracting(letter -> letter.value().length())
                .containsExactly(1_000, 1_000);
    }

    @Test
    void aGroupThatNamesNoTopicInWordsDropsItsFailedRecordsAsKafkaDoes() throws Exception {
        TestQueue queue =
                queue("declined", "errors.deadletterqueue.topic.name=").fill(1).startingAt(0);

        queue.rejectTheFirst();

        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(1L, 0L)::equals);
        assertThat(admin.listTopics().names().get()).doesNotContain(queue.letters());
    }

    @Test
    void lettersThatWaitThroughARestartNeedNoMember() throws Exception {
        TestQueue queue = queue("restarted", LONG_LOCK, "errors.deadletterqueue.topic.name=dlq.restarted")
                .fill(1)
                .startingAt(0);
        queue.rejectTheFirst();
        cluster.stopBroker(1);
        cluster.startBroker(1);

        queue.createDeadLetterTopic();

        assertThat(cluster.awaitRecords("dlq.restarted", 1)).hasSize(1);
        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(1L, 0L)::equals);
    }

    @Test
    void recordsThatDoNotFitOrLackAKeyStillGetTheirLetters() throws Exception {
        admin.createTopics(List.of(new NewTopic("dlq.large", 1, (short) 1)
                        .configs(Map.of(
                                "errors.deadletterqueue.group.enable", "true",
                                "cleanup.policy", "compact",
                                "max.message.bytes", "5000"))))
                .all()
                .get();
        TestQueue queue = queue(
                        "large",
                        LONG_LOCK,
                        "errors.deadletterqueue.topic.name=dlq.large",
                        "errors.deadletterqueue.copy.record.enable=true")
                .startingAt(0);
        cluster.send("large", null, "x".repeat(6_000));
        try (var producer = queue.producer(
                Map.of("compression.type", "zstd", "max.request.size", 1 << 30, "buffer.memory", 1 << 30))) {
            producer.send(new ProducerRecord<>("large", "huge", "x".repeat((int) RecordLimit.inBatchOf(0))))
                    .get();
        }
        cluster.send("large", "small", "x");
        try (RawWorker worker = queue.rawWorker()) {
            assertThat(worker.fetch(3)).containsExactly("0-2/1");
            assertThat(worker.acknowledge(0, 2, AcknowledgeType.REJECT.id)).isEqualTo(Errors.NONE);
        }

        var letters = cluster.awaitRecords("dlq.large", 3);

        assertThat(letters.stream()
                        .map(letter -> letter.key() + " "
                                + (letter.value() == null ? "-" : letter.value().length())))
                .containsExactly("large:large-0-0 0", "large:large-0-1 0", "small 1");
        assertThat(letters.get(0).headers().lastHeader("__dlq.errors.message").value())
                .asString(StandardCharsets.UTF_8)
                .endsWith("too large to be copied.");
    }

    @Test
    void aPartitionThatIsFullOfUnsentLettersDoesNotLookEmpty() throws Exception {
        TestQueue queue = queue(
                        "jammed",
                        LONG_LOCK,
                        "errors.deadletterqueue.topic.name=dlq.jammed",
                        "share.partition.max.record.locks=100")
                .fill(100)
                .startingAt(0);
        try (RawWorker worker = queue.rawWorker()) {
            assertThat(worker.fetch(100)).containsExactly("0-99/1");
            worker.acknowledge(0, 99, AcknowledgeType.REJECT.id);
            queue.fill(1);

            await().atMost(TestQueue.PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    RawWorker.ranges((ShareFetchResponseData) worker.call(worker.request(1, 100))))
                            .containsExactly("OFFSET_NOT_AVAILABLE"));
        }
    }

    @Test
    void offsetsThatCompactionRemovedDoNotCountTowardsAFetchsLimit() throws Exception {
        admin.createTopics(List.of(new NewTopic("holes", 1, (short) 1)
                        .configs(Map.of(
                                "cleanup.policy",
                                "compact",
                                "max.compaction.lag.ms",
                                "100",
                                "min.cleanable.dirty.ratio",
                                "0"))))
                .all()
                .get();
        Uuid id = admin.describeTopics(List.of("holes"))
                .allTopicNames()
                .get()
                .get("holes")
                .topicId();
        TestQueue queue = new TestQueue(cluster, admin, "holes", id).startingAt(0);
        try (var producer =
                queue.producer(Map.of("linger.ms", 10_000, "batch.size", 500_000, "compression.type", "lz4"))) {
            IntStream.range(0, 1_000)
                    .forEach(i -> producer.send(new ProducerRecord<>("holes", i < 600 ? "a" : "b", "x")));
        }
        await().atMost(TestQueue.PATIENCE).pollInterval(Duration.ofMillis(300)).until(() -> {
            cluster.send("holes", "c", "x");
            return cluster.awaitRecords("holes", 1).get(0).offset() == 599;
        });

        try (RawWorker worker = queue.rawWorker()) {
            assertThat(worker.fetch(1)).containsExactly("599-599/1");
            assertThat(worker.fetch(1)).containsExactly("999-999/1");
        }
    }

    private static void awaitInReadiness(String reason) {
        await().atMost(TestQueue.PATIENCE)
                .untilAsserted(() -> assertThat(new RestClient(cluster.httpUrl())
                                .get("/health/ready")
                                .raw()
                                .body())
                        .contains("stalled_queue", reason));
    }

    @Test
    void recordsOfSeveralPartitionsDoNotShareTheirLastDelivery() throws Exception {
        TestQueue queue =
                queue("suspects", "share.auto.offset.reset=earliest", "share.delivery.count.limit=3", LONG_LOCK);
        admin.createPartitions(Map.of("suspects", NewPartitions.increaseTo(3)))
                .all()
                .get();
        try (Producer<String, String> producer = queue.producer(Map.of())) {
            IntStream.range(0, 3)
                    .forEach(partition -> producer.send(new ProducerRecord<>("suspects", partition, null, "job")));
        }
        List<Integer> sizesOfLastDeliveries = new ArrayList<>();
        try (ShareConsumer<String, String> worker = queue.consumer(Map.of())) {
            await().atMost(TestQueue.PATIENCE).pollInSameThread().until(() -> {
                ConsumerRecords<String, String> records = worker.poll(Duration.ofMillis(100));
                for (ConsumerRecord<String, String> record : records) {
                    worker.acknowledge(record, AcknowledgeType.RELEASE);
                    if (record.deliveryCount().orElseThrow() == 3) {
                        sizesOfLastDeliveries.add(records.count());
                    }
                }
                return sizesOfLastDeliveries.size() == 3;
            });
        }

        assertThat(sizesOfLastDeliveries).containsOnly(1);
    }

    @Test
    void aDeadWorkersRecordsGoToTheOthersBeforeTheirLockEnds() throws Exception {
        TestQueue queue = queue("dying", LONG_LOCK).fill(5).startingAt(0);
        try (RawWorker dying = queue.rawWorker();
                RawWorker other = queue.rawWorker()) {
            assertThat(dying.fetch(5)).containsExactly("0-4/1");
            dying.die();

            assertThat(other.fetch(5)).containsExactly("0-4/2");
        }
    }

    @Test
    void aSilentWorkerLosesItsLockAndItsLateAcknowledgementIsRefused() throws Exception {
        TestQueue queue =
                queue("silent", "share.record.lock.duration.ms=1000").fill(5).startingAt(0);
        try (RawWorker silent = queue.rawWorker();
                RawWorker other = queue.rawWorker()) {
            assertThat(silent.fetch(5)).containsExactly("0-4/1");
            assertThat(other.fetch(5)).containsExactly("0-4/2");

            assertThat(silent.acknowledge(0, 4, RawWorker.ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
        }
    }

    @Test
    void malformedAcknowledgementsAndEpochsChangeNothing() throws Exception {
        TestQueue queue = queue("nonsense", LONG_LOCK).fill(5).startingAt(0);
        try (RawWorker worker = queue.rawWorker()) {
            assertThat(worker.acknowledge(0, 0, RawWorker.ACCEPT)).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
            assertThat(worker.acknowledge(0, 0, RawWorker.ACCEPT)).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        }
        try (RawWorker worker = queue.rawWorker()) {
            worker.fetch(5);
            assertThat(List.of(
                            worker.acknowledge(3, 2, RawWorker.ACCEPT),
                            worker.acknowledge(0, 4),
                            worker.acknowledge(0, 4, RawWorker.ACCEPT, RawWorker.ACCEPT),
                            worker.acknowledge(0, 4, (byte) 9),
                            worker.acknowledge(0, 4, (byte) 4),
                            worker.acknowledge(0, Long.MAX_VALUE, RawWorker.ACCEPT),
                            worker.acknowledge(0, 5, RawWorker.ACCEPT)))
                    .containsOnly(Errors.INVALID_REQUEST);
            assertThat(queue.progress()).containsExactly(0L, 5L);
            assertThat(worker.acknowledge(0, 4, RawWorker.ACCEPT)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void aWaitingFetchEndsWithEnoughBytesOrWithTheNextRequest() throws Exception {
        TestQueue queue = queue("waiting", LONG_LOCK).fill(1).startingAt(0);
        try (RawWorker worker = queue.rawWorker()) {
            worker.send(worker.request(100, 600_000).setMinBytes(1_500));
            queue.fill(1);
            assertThat(RawWorker.ranges((ShareFetchResponseData) worker.receive(ApiKeys.SHARE_FETCH)))
                    .containsExactly("0-1/1");

            worker.send(worker.request(100, 600_000));
            worker.send(worker.acknowledgement(0, 1, RawWorker.ACCEPT));

            assertThat(RawWorker.ranges((ShareFetchResponseData) worker.receive(ApiKeys.SHARE_FETCH)))
                    .isEmpty();
            worker.receive(ApiKeys.SHARE_ACKNOWLEDGE);
            assertThat(queue.progress()).containsExactly(2L, 0L);
        }
    }

    @Test
    void recordsThatAreDeletedInFlightAreSkipped() throws Exception {
        TestQueue queue = queue("trimmed", LONG_LOCK).fill(50).startingAt(0);
        try (RawWorker worker = queue.rawWorker()) {
            worker.fetch(10);
            admin.deleteRecords(Map.of(queue.partition(), RecordsToDelete.beforeOffset(33)))
                    .all()
                    .get();

            assertThat(worker.fetch(2)).containsExactly("33-34/1");
            assertThat(worker.acknowledge(0, 9, RawWorker.ACCEPT)).isEqualTo(Errors.NONE);
            assertThat(queue.progress()).containsExactly(33L, 17L);
        }
    }

    @Test
    void aDeletedTopicEndsItsFetchesAndItsSuccessorBeginsAnew() throws Exception {
        TestQueue queue = queue("deleted", LONG_LOCK, "share.auto.offset.reset=earliest")
                .fill(5)
                .startingAt(3);
        try (RawWorker worker = queue.rawWorker()) {
            worker.fetch(5);
            worker.send(worker.request(5, 600_000));
            admin.deleteTopics(List.of("deleted")).all().get();

            assertThat(RawWorker.ranges((ShareFetchResponseData) worker.receive(ApiKeys.SHARE_FETCH)))
                    .containsAnyOf("NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_ID");
            assertThat(worker.acknowledge(3, 4, RawWorker.ACCEPT)).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        }

        assertThat(queue("deleted").fill(2).work(record -> AcknowledgeType.ACCEPT, seen -> seen.size() == 2))
                .extracting(ConsumerRecord::offset)
                .containsExactly(0L, 1L);
    }

    @Test
    void tenThousandWorkersMeetTheLimitsOfGroupAndNode() throws Exception {
        TestQueue queue = queue("crowded", LONG_LOCK).fill(3).startingAt(0);
        Map<Errors, Integer> answers = new EnumMap<>(Errors.class);
        try (RawWorker early = queue.rawWorker();
                RawWorker crowd = queue.rawWorker()) {
            early.fetch(1);
            // The crowd may outlast its lock on a busy machine.
            assertThat(early.acknowledge(0, 0, RawWorker.ACCEPT)).isEqualTo(Errors.NONE);
            for (int hundred = 0; hundred < 100; hundred++) {
                for (int i = 0; i < 100; i++) {
                    String member = "worker-" + hundred + "-" + i;
                    crowd.send(new ShareGroupHeartbeatRequestData()
                            .setGroupId("crowded")
                            .setMemberId(member)
                            .setSubscribedTopicNames(List.of("crowded")));
                    crowd.send(crowd.request(0, 0).setMemberId(member).setShareSessionEpoch(0));
                }
                for (int i = 0; i < 100; i++) {
                    answers.merge(
                            Errors.forCode(
                                    ((ShareGroupHeartbeatResponseData) crowd.receive(ApiKeys.SHARE_GROUP_HEARTBEAT))
                                            .errorCode()),
                            1,
                            Integer::sum);
                    answers.merge(
                            Errors.forCode(((ShareFetchResponseData) crowd.receive(ApiKeys.SHARE_FETCH)).errorCode()),
                            1,
                            Integer::sum);
                }
            }
            assertThat(answers)
                    .containsOnlyKeys(Errors.NONE, Errors.GROUP_MAX_SIZE_REACHED, Errors.SHARE_SESSION_LIMIT_REACHED);
            assertThat(answers.get(Errors.SHARE_SESSION_LIMIT_REACHED)).isBetween(8_001, 8_010);
            assertThat(admin.describeShareGroups(List.of("crowded"))
                            .all()
                            .get()
                            .get("crowded")
                            .members())
                    .hasSizeBetween(1, 200);
            assertThat(early.fetch(1)).containsExactly("1-1/1");
        }
        await().atMost(TestQueue.PATIENCE).untilAsserted(() -> {
            try (RawWorker late = queue.rawWorker()) {
                assertThat(RawWorker.ranges((ShareFetchResponseData) late.call(late.request(1, 100))))
                        .isNotEmpty();
            }
        });
    }

    @Test
    void aWorkerOverItsQuotaGetsItsRecordsAndIsThrottled() throws Exception {
        TestQueue queue = queue("greedy", LONG_LOCK).fill(100).startingAt(0);
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "greedy"));
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        client, List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 100.0)))))
                .all()
                .get();
        try (RawWorker worker = queue.rawWorker()) {
            var response = (ShareFetchResponseData) worker.call(worker.request(100, 40_000));
            assertThat(RawWorker.ranges(response))
                    .singleElement()
                    .asString()
                    .startsWith("0-")
                    .isNotEqualTo("0-99/1");
            assertThat(response.throttleTimeMs()).isPositive();
        }
        try (RawWorker reconnected = queue.rawWorker()) {
            var response = (ShareFetchResponseData) reconnected.call(reconnected.request(100, 100));
            assertThat(response.throttleTimeMs()).isPositive();
            assertThat(response.responses().stream().flatMap(topic -> topic.partitions().stream()))
                    .allMatch(partition -> partition.acquiredRecords().isEmpty());
        }
    }
}
