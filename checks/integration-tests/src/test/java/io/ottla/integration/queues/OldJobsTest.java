package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.admin.Settings;
import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs that are older than the default retention. Their coordinators are on node 1, and their logs on nodes 2 and 3. */
@Tag("system")
@Tag("part:queues")
class OldJobsTest extends QueueNode {
    private static final int JOBS = 20;

    private static int checks;

    @BeforeAll
    static void startNodes() throws Exception {
        start(SmallClusters.builder()
                .brokers(3)
                .set("ottla.retention.by", "timestamp")
                .set("log.initial.task.delay.ms", "0")
                .set("log.retention.check.interval.ms", "100"));
        admin.createTopics(List.of(on("__consumer_offsets", 1), on("__share_group_state", 1)))
                .all()
                .get();
    }

    @Test
    void unfinishedJobsStayOnAllReplicasUntilAWorkerHasFinishedThem() throws Exception {
        TestQueue queue = oldJobs("jobs", Map.of());
        awaitChecks();
        assertThat(logStart(queue)).isZero();
        await().atMost(TestQueue.PATIENCE)
                .untilAsserted(() -> assertThat(health(2)).contains("the share group jobs has not finished offset 0"));

        cluster.stopBroker(2);
        assertThat(queue.work(job -> AcknowledgeType.ACCEPT, seen -> seen.size() == JOBS))
                .extracting(job -> Integer.valueOf(job.key()))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, JOBS).boxed().toList());
        cluster.startBroker(2);

        await().atMost(TestQueue.PATIENCE).ignoreExceptions().until(() -> logStart(queue) == JOBS);
    }

    @Test
    void onlyTheJobsThatEveryGroupHasFinishedExpire() throws Exception {
        TestQueue queue = oldJobs("shared", Map.of());
        admin.alterShareGroupOffsets("slow", Map.of(queue.partition(), 5L))
                .all()
                .get();
        awaitChecks();

        queue.startingAt(JOBS);

        await().atMost(TestQueue.PATIENCE).until(() -> logStart(queue) > 0);
        awaitChecks();
        assertThat(logStart(queue)).isEqualTo(5);

        admin.deleteShareGroups(List.of("slow")).all().get();

        await().atMost(TestQueue.PATIENCE).until(() -> logStart(queue) == JOBS);
    }

    @Test
    void aLongerRetentionThatDropsJobsCountsAsALoss() throws Exception {
        oldJobs("backlog", Map.of());
        oldJobs("finished", Map.of()).startingAt(JOBS);
        Optional<String> belowTheirAge =
                Optional.of("" + Duration.ofHours(7 * 24 + 12).toMillis());
        Optional<String> aboveIt = Optional.of("" + Duration.ofDays(9).toMillis());

        assertThat(Settings.ofTopic(admin, "backlog").losses(Map.of("retention.ms", belowTheirAge)))
                .singleElement()
                .asString()
                .endsWith("such jobs: backlog.");
        assertThat(Settings.ofCluster(admin).losses(Map.of("log.retention.ms", belowTheirAge)))
                .singleElement()
                .asString()
                .contains("backlog");
        assertThat(Settings.ofTopic(admin, "backlog").losses(Map.of("retention.ms", aboveIt)))
                .isEmpty();
        assertThat(Settings.ofTopic(admin, "finished").losses(Map.of("retention.ms", belowTheirAge)))
                .isEmpty();
    }

    @Test
    void aRetentionThatIsSetHolds() throws Exception {
        TestQueue queue = oldJobs("limited", Map.of("retention.ms", "604800000"));

        await().atMost(TestQueue.PATIENCE).until(() -> logStart(queue) == JOBS);
    }

    private static TestQueue oldJobs(String name, Map<String, String> settings) throws Exception {
        TestQueue queue = topic(name, settings).startingAt(0);
        awaitChecks();
        return fillWithOld(queue, JOBS);
    }

    /** Each job has a segment of its own. */
    private static TestQueue topic(String name, Map<String, String> settings) throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("internal.segment.bytes", "1500");
        Uuid id = admin.createTopics(List.of(on(name, 2, 3).configs(all)))
                .topicId(name)
                .get();
        return new TestQueue(cluster, admin, name, id);
    }

    private static TestQueue fillWithOld(TestQueue queue, int jobs) throws Exception {
        long eightDaysAgo = System.currentTimeMillis() - Duration.ofDays(8).toMillis();
        try (Producer<String, String> producer = queue.producer(Map.of("linger.ms", 0))) {
            for (int job = 0; job < jobs; job++) {
                producer.send(new ProducerRecord<>(queue.name(), 0, eightDaysAgo, "" + job, "x".repeat(1_000)))
                        .get();
            }
        }
        return queue;
    }

    /** Waits until the old record of a new topic without a queue has expired. */
    private static void awaitChecks() throws Exception {
        TestQueue plain = fillWithOld(topic("plain-" + checks++, Map.of()), 1);
        await().atMost(TestQueue.PATIENCE).until(() -> logStart(plain) == 1);
    }

    private static long logStart(TestQueue queue) throws Exception {
        return admin.listOffsets(Map.of(queue.partition(), OffsetSpec.earliest()))
                .partitionResult(queue.partition())
                .get()
                .offset();
    }

    private static String health(int node) {
        return new RestClient(cluster.httpUrl(node)).get("/health/ready").raw().body();
    }

    private static NewTopic on(String name, Integer... nodes) {
        return new NewTopic(name, Map.of(0, List.of(nodes)));
    }
}
