package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.admin.Settings;
import io.ottla.integration.SmallClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's share consumer and admin client against a real node. */
@Tag("nodes")
@Tag("part:queues")
class ShareGroupsTest extends QueueNode {
    private static final String EARLIEST = "share.auto.offset.reset=earliest";

    /** Clients of the plaintext listener are super users, and alice has no rights. */
    @BeforeAll
    static void startNode() {
        start(SmallClusters.builder()
                .set("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .firstUser("alice", "secret"));
    }

    @Test
    void threeWorkersShareOnePartitionAndGetEachRecordOnce() throws Exception {
        TestQueue queue =
                queue("shared", EARLIEST, "share.record.lock.duration.ms=60000").fill(6_000);
        Queue<String> keys = new ConcurrentLinkedQueue<>();
        Callable<Object> worker = () -> queue.work(
                record -> {
                    keys.add(record.key());
                    return AcknowledgeType.ACCEPT;
                },
                seen -> keys.size() >= 6_000);
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            for (Future<Object> done : threads.invokeAll(List.of(worker, worker, worker))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(keys).hasSize(6_000).doesNotHaveDuplicates();
        assertThat(queue.progress()).containsExactly(6_000L, 0L);
    }

    @ParameterizedTest
    @CsvSource({"read_committed, kept", "read_uncommitted, aborted kept open"})
    void seesTransactionsByItsIsolationLevel(String level, String values) throws Exception {
        TestQueue queue = queue(level, EARLIEST, "share.isolation.level=" + level);
        try (Producer<String, String> producer = queue.producer(Map.of("transactional.id", level))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "kept", "open")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(level, value)).get();
                switch (value) {
                    case "aborted" -> producer.abortTransaction();
                    case "kept" -> producer.commitTransaction();
                    default -> {}
                }
            }
            long end = level.equals("read_committed") ? 4 : 5;

            assertThat(queue.work(
                            record -> AcknowledgeType.ACCEPT,
                            seen -> queue.progress().equals(List.of(end, 5 - end))))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(values.split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource({"latest, 3", "by_duration:PT90M, 2", "by_duration:P99999D, 0"})
    void beginsWhereItsResetPolicySays(String policy, long start) throws Exception {
        TestQueue queue = queue("reset-" + start, "share.auto.offset.reset=" + policy);
        try (Producer<String, String> producer = queue.producer(Map.of())) {
            for (int hours = 3; hours > 0; hours--) {
                producer.send(new ProducerRecord<>(
                        queue.name(),
                        0,
                        System.currentTimeMillis() - Duration.ofHours(hours).toMillis(),
                        null,
                        "old"));
            }
        }

        assertThat(queue.work(
                        record -> AcknowledgeType.ACCEPT,
                        seen -> queue.progress().equals(List.of(3L, 0L))))
                .hasSize((int) (3 - start));
    }

    @Test
    void aNodeCanHaveKafkasDefaultsAndAGroupKeepsItsPositionWhenTheyEnd() throws Exception {
        Map<String, String> kafkas = Map.of(
                "ottla.group.share.auto.offset.reset", "latest", "ottla.group.share.dead.letters.enable", "false");
        TestQueue queue = queue("as-kafka").fill(2);
        Settings.ofCluster(admin).set(kafkas);
        try {
            await().until(
                            () -> Settings.ofGroup(admin, queue.name()).value("share.auto.offset.reset"),
                            Optional.of("latest")::equals);
            queue.work(
                    record -> AcknowledgeType.ACCEPT, seen -> queue.progress().equals(List.of(2L, 0L)));
            queue.fill(1)
                    .work(
                            record -> AcknowledgeType.REJECT,
                            seen -> queue.progress().equals(List.of(3L, 0L)));
        } finally {
            Settings.ofCluster(admin).unset(kafkas.keySet());
        }
        assertThat(admin.listTopics().names().get()).doesNotContain(queue.letters());

        assertThat(queue.fill(1).work(record -> AcknowledgeType.ACCEPT, seen -> !seen.isEmpty()))
                .extracting(ConsumerRecord::offset)
                .containsExactly(3L);
    }

    @Test
    void anEmptyGroupIsResetEmptiedAndDeleted() throws Exception {
        TestQueue queue = queue("administered").fill(20).startingAt(0);
        try (ShareConsumer<String, String> member = queue.consumer(Map.of())) {
            await().atMost(TestQueue.PATIENCE)
                    .pollInSameThread()
                    .until(() -> !member.poll(Duration.ofMillis(100)).isEmpty());
            assertThat(admin.describeShareGroups(List.of("administered"))
                            .all()
                            .get()
                            .get("administered")
                            .members())
                    .singleElement()
                    .satisfies(one ->
                            assertThat(one.assignment().topicPartitions()).containsExactly(queue.partition()));
            assertThatThrownBy(() -> queue.startingAt(5)).hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(() -> admin.deleteShareGroups(List.of("administered"))
                            .all()
                            .get())
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
        }
        await().atMost(TestQueue.PATIENCE)
                .ignoreExceptions()
                .until(() -> queue.startingAt(18).progress(), List.of(18L, 2L)::equals);
        assertThat(queue.work(record -> AcknowledgeType.ACCEPT, seen -> seen.size() == 2))
                .extracting(
                        record -> record.offset() + "/" + record.deliveryCount().orElseThrow())
                .containsExactly("18/1", "19/1");

        await().atMost(TestQueue.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> admin.deleteShareGroupOffsets("administered", Set.of("administered"))
                        .all()
                        .get());
        assertThat(queue.progress()).isEmpty();
        admin.deleteShareGroups(List.of("administered")).all().get();
        assertThat(admin.listGroups(ListGroupsOptions.forShareGroups()).all().get())
                .extracting(GroupListing::groupId)
                .doesNotContain("administered");
    }

    @Test
    void aLinkSetsNoStartOffsetInATopicThatItDoesNotMirror() throws Exception {
        TestQueue queue = queue("promoted").fill(5).startingAt(2);
        try (Admin link = Admin.create(Map.<String, Object>of(
                "bootstrap.servers", cluster.bootstrapServers(), "client.id", "ottla-link-offsets-east"))) {
            assertThatThrownBy(() -> link.alterShareGroupOffsets("promoted", Map.of(queue.partition(), 5L))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }

        assertThat(queue.progress()).containsExactly(2L, 3L);
    }

    @Test
    void aGroupIsOfOneKind() throws Exception {
        TestQueue queue = queue("kinds").startingAt(0);
        var offsets = Map.of(queue.partition(), new OffsetAndMetadata(0));
        admin.alterConsumerGroupOffsets("classic", offsets).all().get();

        assertThatThrownBy(() ->
                        admin.alterConsumerGroupOffsets("kinds", offsets).all().get())
                .hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertThatThrownBy(() -> admin.alterShareGroupOffsets("classic", Map.of(queue.partition(), 0L))
                        .all()
                        .get())
                .hasCauseInstanceOf(GroupIdNotFoundException.class);
    }

    @Test
    void aWorkerNeedsToReadTheGroupAndTheTopic() throws Exception {
        TestQueue queue = queue("guarded", EARLIEST).fill(1);
        allow(ResourceType.TOPIC, AclOperation.DESCRIBE);
        assertThatThrownBy(() -> pollAsAlice(queue)).isInstanceOf(GroupAuthorizationException.class);
        allow(ResourceType.GROUP, AclOperation.READ);
        assertThatThrownBy(() -> pollAsAlice(queue)).isInstanceOf(TopicAuthorizationException.class);
        allow(ResourceType.TOPIC, AclOperation.READ);

        assertThat(pollAsAlice(queue)).extracting(ConsumerRecord::key).containsExactly("0");
    }

    @Test
    void aConsumerOfDeadLettersNeedsToReadTheirGroupAndTheirTopic() throws Exception {
        TestQueue queue = queue("private").fill(1).startingAt(0);
        queue.rejectTheFirst();
        cluster.awaitRecords(queue.letters(), 1);
        allow(ResourceType.TOPIC, queue.letters(), AclOperation.ALL);
        allow(ResourceType.GROUP, "private", AclOperation.READ);
        assertThatThrownBy(() -> fetchAsAlice(queue.letters())).isInstanceOf(TopicAuthorizationException.class);

        allow(ResourceType.TOPIC, "private", AclOperation.READ);

        assertThat(fetchAsAlice(queue.letters()))
                .extracting(ConsumerRecord::key)
                .containsExactly("0");
    }

    private static ConsumerRecords<String, String> fetchAsAlice(String topic) {
        try (var alice = new KafkaConsumer<>(alice(), new StringDeserializer(), new StringDeserializer())) {
            alice.assign(List.of(new TopicPartition(topic, 0)));
            alice.seek(new TopicPartition(topic, 0), 0);
            return await().atMost(TestQueue.PATIENCE)
                    .pollInSameThread()
                    .until(() -> alice.poll(Duration.ofMillis(100)), records -> !records.isEmpty());
        }
    }

    private static Map<String, Object> alice() {
        return Map.of(
                "bootstrap.servers", cluster.listener("SASL_PLAINTEXT"),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "SCRAM-SHA-256",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"alice\" password=\"secret\";");
    }

    private static void allow(ResourceType type, AclOperation operation) throws Exception {
        allow(type, "guarded", operation);
    }

    private static void allow(ResourceType type, String name, AclOperation operation) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static ConsumerRecords<String, String> pollAsAlice(TestQueue queue) {
        try (ShareConsumer<String, String> alice = queue.consumer(alice())) {
            return await().atMost(TestQueue.PATIENCE)
                    .pollInSameThread()
                    .until(() -> alice.poll(Duration.ofMillis(100)), records -> !records.isEmpty());
        }
    }
}
