package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue whose leader moves to a node that is not its share coordinator. */
@Tag("long")
@Tag("part:queues")
class MovedQueueTest extends QueueNode {
    @BeforeAll
    static void startNodes() {
        start(SmallClusters.builder().brokers(3).set("share.coordinator.state.topic.num.partitions", "1"));
    }

    @Test
    void theNewLeaderShowsTheStallAndWritesTheLetterWithoutAMember() throws Exception {
        TestQueue queue = queue("moved", "errors.deadletterqueue.topic.name=dlq.moved")
                .fill(1)
                .startingAt(0);
        moveTo(1);
        queue.rejectTheFirst();
        int next = leaderOf("__share_group_state") == 2 ? 3 : 2;

        moveTo(next);

        await().atMost(TestQueue.PATIENCE)
                .untilAsserted(() -> assertThat(new RestClient(cluster.httpUrl(next))
                                .get("/health/ready")
                                .raw()
                                .body())
                        .contains("stalled_queue", "dlq.moved: it does not exist"));
        queue.createDeadLetterTopic();
        await().atMost(TestQueue.PATIENCE).until(queue::progress, List.of(1L, 0L)::equals);
        assertThat(cluster.awaitRecords("dlq.moved", 1)).hasSize(1);
    }

    private static void moveTo(int broker) throws Exception {
        admin.alterPartitionReassignments(Map.of(
                        new TopicPartition("moved", 0), Optional.of(new NewPartitionReassignment(List.of(broker)))))
                .all()
                .get();
        await().atMost(TestQueue.PATIENCE).until(() -> leaderOf("moved") == broker);
    }

    private static int leaderOf(String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0)
                .leader()
                .id();
    }
}
