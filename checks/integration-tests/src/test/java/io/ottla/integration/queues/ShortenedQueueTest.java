package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue whose log loses records that were accepted. Its coordinators are on another node, and lose nothing. */
@Tag("system")
@Tag("part:queues")
class ShortenedQueueTest extends QueueNode {
    @BeforeAll
    static void startNodes() {
        start(SmallClusters.builder().brokers(4));
    }

    @Test
    void deliversTheJobsThatGetTheLostOffsets() throws Exception {
        Map<String, String> lossy = Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1");
        admin.createTopics(List.of(on("__consumer_offsets", 1), on("__share_group_state", 1)))
                .all()
                .get();
        Uuid id = admin.createTopics(List.of(on("jobs", 3, 4).configs(lossy)))
                .topicId("jobs")
                .get();
        TestQueue queue =
                new TestQueue(cluster, admin, "jobs", id).startingAt(0).fill(5);
        cluster.stopBroker(4);
        queue.fill(20).work(job -> AcknowledgeType.ACCEPT, seen -> seen.size() == 25);
        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(25L, 0L)::equals);

        cluster.killBroker(3);
        cluster.startBroker(4);
        List<ConsumerRecord<String, String>> jobs = queue.fill(30)
                .work(
                        job -> AcknowledgeType.ACCEPT,
                        seen -> seen.stream().anyMatch(job -> job.key().equals("29")));

        assertThat(jobs)
                .extracting(job -> Integer.valueOf(job.key()))
                .containsExactlyElementsOf(IntStream.range(0, 30).boxed().toList());
    }

    private static NewTopic on(String name, Integer... nodes) {
        return new NewTopic(name, Map.of(0, List.of(nodes)));
    }
}
