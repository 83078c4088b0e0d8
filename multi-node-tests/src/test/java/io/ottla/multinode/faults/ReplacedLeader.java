package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Wire;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * A node that may not know that others lead its partitions. It must deny no record of theirs, also to a client that names no leader epoch
 * (safety rule M7).
 *
 * @param ends the ends of the logs, as its successors told them
 */
record ReplacedLeader(Scene scene, int node, Map<TopicPartition, Long> ends) {
    private static final short LIST_OFFSETS_VERSION = 7;
    private static final short FETCH_VERSION = 12;

    /** Asks the successors. A secured node takes no request without a login, and a second act may have ended a successor. */
    static ReplacedLeader of(Scene scene, int node) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (scene.hasOneAct() && !scene.stage().isSecured()) {
            scene.partitionsOn(node).stream()
                    .filter(partition -> scene.viewBefore().leader(partition) == node)
                    .forEach(partition -> scene.watch()
                            .await(
                                    "a successor tells the end of " + partition,
                                    () -> ends.put(partition, askSuccessor(scene, node, partition))));
        }
        return new ReplacedLeader(scene, node, ends);
    }

    private static long askSuccessor(Scene scene, int node, TopicPartition partition) {
        List<Integer> others = scene.others(node);
        int leader = scene.cluster().seenBy(others.getFirst()).leader(partition);
        assertThat(leader).isIn(others);
        try (Wire wire = new Wire(scene.node(leader).bootstrap())) {
            ListOffsetsPartitionResponse end = end(wire, partition);
            assertThat(Errors.forCode(end.errorCode())).isEqualTo(Errors.NONE);
            return end.offset();
        } catch (IOException failure) {
            throw new AssertionError("node " + leader + " does not answer", failure);
        }
    }

    void assertDeniesNoRecord() {
        try (Wire wire = new Wire(scene.node(node).bootstrap())) {
            for (var end : ends.entrySet()) {
                ListOffsetsPartitionResponse told = end(wire, end.getKey());
                if (told.errorCode() == Errors.NONE.code()) {
                    assertThat(told.offset())
                            .as("the end of %s on node %d", end.getKey(), node)
                            .isGreaterThanOrEqualTo(end.getValue());
                }
                assertThat(fetch(wire, end.getKey(), end.getValue()))
                        .as("a fetch of %s from node %d", end, node)
                        .isNotEqualTo(Errors.OFFSET_OUT_OF_RANGE);
            }
        } catch (IOException restarts) {
            scene.note("node " + node + " does not answer: " + restarts);
        }
    }

    private static ListOffsetsPartitionResponse end(Wire wire, TopicPartition partition) throws IOException {
        ListOffsetsPartition latest = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.of(
                        new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(latest))));
        var response = (ListOffsetsResponseData) wire.call(request, LIST_OFFSETS_VERSION);
        return response.topics().getFirst().partitions().getFirst();
    }

    private static Errors fetch(Wire wire, TopicPartition partition, long offset) throws IOException {
        FetchPartition position =
                new FetchPartition().setPartition(partition.partition()).setFetchOffset(offset);
        FetchRequestData request = new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic(partition.topic()).setPartitions(List.of(position))));
        var response = (FetchResponseData) wire.call(request, FETCH_VERSION);
        return Errors.forCode(
                response.responses().getFirst().partitions().getFirst().errorCode());
    }
}
