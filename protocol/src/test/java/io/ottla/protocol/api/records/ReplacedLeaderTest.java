package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.partition.Partition;
import io.ottla.protocol.api.DataNode;
import io.ottla.protocol.api.WireClient;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica with three records, whose successor may have more, tells no client where the log ends (safety rule M7). */
class ReplacedLeaderTest {
    private static final int NO_EPOCH = -1;

    private DataNode node;
    private WireClient client;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new DataNode(folder);
        client = node.connect();
        node.write(0, 3);
    }

    @AfterEach
    void stop() {
        client.close();
        node.close();
    }

    @ParameterizedTest(name = "offset {0} after a record of epoch {1}")
    @CsvSource({"4,-1", "4,0", "4,1", "3,1"})
    void aConsumerThatIsAheadIsSentToTheLeader(long offset, int lastEpoch) {
        assertThat(fetch(offset, lastEpoch)).isNotEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);

        doubt();

        assertThat(fetch(offset, lastEpoch)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aLeaderThatHasResignedTakesNoOffsetForWrongWhileItsMetadataIsOld() {
        node.partitions()
                .find(new TopicPartition(DataNode.TOPIC, 0))
                .tell(new Partition.StopLeading(Integer.MAX_VALUE));
        await().until(() -> offset(ListOffsetsRequest.EARLIEST_TIMESTAMP) == Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(fetch(4, NO_EPOCH)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void itsRecordsAndItsStartAreStillServed() {
        doubt();

        assertThat(List.of(fetch(0, NO_EPOCH), fetch(3, 0), offset(ListOffsetsRequest.EARLIEST_TIMESTAMP)))
                .containsOnly(Errors.NONE);
        assertThat(fetch(-1, NO_EPOCH)).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    @ParameterizedTest
    @ValueSource(longs = {ListOffsetsRequest.LATEST_TIMESTAMP, ListOffsetsRequest.MAX_TIMESTAMP, Long.MAX_VALUE})
    void itLooksUpNoOffsetThatMoreRecordsCouldChange(long timestamp) {
        assertThat(offset(timestamp)).isEqualTo(Errors.NONE);

        doubt();

        assertThat(offset(timestamp)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void itTellsNoEndOfAnEpoch() {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(DataNode.TOPIC)
                        .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(1))));
        doubt();

        OffsetForLeaderEpochResponseData response = client.ask(4, request);

        assertThat(response.topics()
                        .find(DataNode.TOPIC)
                        .partitions()
                        .getFirst()
                        .errorCode())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
    }

    private void doubt() {
        node.partitions().setDoubts(_ -> true);
    }

    private Errors fetch(long offset, int lastEpoch) {
        FetchPartition position = new FetchPartition().setFetchOffset(offset).setLastFetchedEpoch(lastEpoch);
        FetchResponseData response = client.ask(
                DataNode.LAST_BY_NAME,
                new FetchRequestData()
                        .setTopics(List.of(
                                new FetchTopic().setTopic(DataNode.TOPIC).setPartitions(List.of(position)))));
        return Errors.forCode(
                response.responses().getFirst().partitions().getFirst().errorCode());
    }

    private Errors offset(long timestamp) {
        ListOffsetsTopic topic = new ListOffsetsTopic()
                .setName(DataNode.TOPIC)
                .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)));
        ListOffsetsResponseData response = client.ask(
                7,
                new ListOffsetsRequestData()
                        .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                        .setTopics(List.of(topic)));
        return Errors.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }
}
