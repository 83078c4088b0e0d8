package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.protocol.api.DataNode;
import io.ottla.protocol.api.WireClient;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients get from a leader whose disk hangs or fails, or that is isolated (safety rules R5, M11, M12). */
class SickLeaderTest {
    private static final int VERSION = DataNode.LAST_BY_NAME;
    private static final int LONG_MS = 600_000;

    private final InMemoryDisk disk = new InMemoryDisk();
    private final Queue<Runnable> diskThread = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();
    private DataNode node;
    private WireClient client;
    private WireClient consumer;

    /** Partition 0 has three records that are not cached. */
    @BeforeEach
    void start() {
        try (DataNode earlier = new DataNode(disk, Path.of("/logs"), Runnable::run)) {
            earlier.write(0, 3);
        }
        open(diskThread::add);
    }

    private void open(Executor reads) {
        node = new DataNode(disk, Path.of("/logs"), reads);
        client = node.connect();
        consumer = node.connect();
    }

    @AfterEach
    void stop() {
        diskWorks.complete(true);
        client.close();
        consumer.close();
        node.close();
    }

    @Test
    void aReadThatHangsHoldsUpNeitherTheEventLoopNorOtherPartitions() {
        List<String> readers = new CopyOnWriteArrayList<>();
        disk.beforeNext(
                FileAccess.READ,
                "orders-0/00000000000000000000.log",
                file -> readers.add(Thread.currentThread().getName()));
        node.write(1, 1);
        FetchRequestData both = fetch(0, 1);
        both.topics().get(0).partitions().add(position(1, 0));

        for (int attempt = 0; attempt < 3; attempt++) {
            FetchResponseData response = client.ask(VERSION, both);
            assertThat(response.responses().get(0).partitions())
                    .extracting(partition -> partition.records().sizeInBytes() > 0)
                    .containsExactly(false, true);
        }
        assertThat(readers).isEmpty();
        assertThat(diskThread).hasSize(1);

        diskThread.remove().run();

        assertThat(readers).containsExactly(Thread.currentThread().getName());
        assertThat(read(0, 1).records().sizeInBytes()).isPositive();
    }

    @Test
    void smallColdPartitionsAreReadAheadTogether() {
        stop();
        try (DataNode earlier = new DataNode(disk, Path.of("/logs"), Runnable::run)) {
            earlier.write(1, 3);
        }
        open(Runnable::run);
        FetchRequestData both = fetch(0, 0).setMaxBytes(1_000_000).setMaxWaitMs(0);
        both.topics().get(0).partitions().add(position(1, 0));

        FetchResponseData response = client.ask(VERSION, both);

        assertThat(response.responses().get(0).partitions())
                .extracting(partition -> partition.records().sizeInBytes() > 0)
                .containsExactly(true, true);
    }

    @Test
    void aReaderWhoseReadHangsIsSentAwayOnceTheReplicaHasLeftTheIsr() {
        FetchRequestData hanging = fetch(0, 1).setMaxWaitMs(0);
        assertThat(only(client.ask(VERSION, hanging)).errorCode()).isZero();

        leader().supersede(1);
        node.publish(new MetadataEvent.PartitionsChanged(
                List.of(new MetadataEvent.PartitionChange(DataNode.TOPIC_ID, 0, 2, true, List.of(2)))));

        await().until(() -> only(client.ask(VERSION, hanging)).errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code());

        // A repair reads from such a replica too.
        diskThread.remove().run();
        FetchRequestData other = fetch(0, 0).setMaxWaitMs(0);
        assertThat(only(client.ask(VERSION, other)).errorCode()).isZero();
    }

    @Test
    void aReadThatFailsIsAnErrorForTheClient() {
        disk.beforeNext(FileAccess.READ, ".log", file -> {
            throw new IOException("Input/output error");
        });
        client.send(VERSION, fetch(0, 0));
        await().until(() -> !diskThread.isEmpty());

        diskThread.remove().run();

        assertThat(only(client.receive(ApiKeys.FETCH, VERSION)).errorCode())
                .isEqualTo(Errors.KAFKA_STORAGE_ERROR.code());
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, -1})
    void thoseWhoWaitForAHungLeaderAreSentAwayOnceAnotherLeads(short acks) {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        disk.beforeNext(FileAccess.WRITE, ".log", file -> {
            hangs.complete(true);
            diskWorks.join();
        });
        client.send(
                VERSION,
                DataNode.produce(DataNode.TOPIC, 0, DataNode.batch("a"))
                        .setAcks(acks)
                        .setTimeoutMs(LONG_MS));
        consumer.send(VERSION, fetch(0, 3).setMaxWaitMs(10_000));
        CompletableFuture<String> marker = new CompletableFuture<>();
        leader().untilSentAway(marker::complete, "refused");
        hangs.join();

        assertThat(leader().supersede(1)).isTrue();

        assertThat(error(client.receive(ApiKeys.PRODUCE, VERSION))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(marker).isCompletedWithValue("refused");
        assertThat(only(consumer.receive(ApiKeys.FETCH, VERSION)).errorCode())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(write(0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aBatchThatAHungLeaderHasNotReachedIsWithdrawnOnceAnotherLeads() {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        disk.beforeNext(FileAccess.WRITE, ".log", file -> {
            hangs.complete(true);
            diskWorks.join();
        });
        consumer.send(
                VERSION,
                DataNode.produce(DataNode.TOPIC, 0, DataNode.batch("a")).setTimeoutMs(LONG_MS));
        hangs.join();
        client.send(VERSION, withUnknownPartition(DataNode.produce(DataNode.TOPIC, 0, DataNode.batch("b"))));
        await().until(() -> node.metrics.traffic().total().produceRequests() > 0);

        leader().supersede(1);

        assertThat(error(client.receive(ApiKeys.PRODUCE, VERSION))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        diskWorks.complete(true);
        CompletableFuture<Partition.ProducersDescribed> drained = new CompletableFuture<>();
        leader().tell(new Partition.DescribeProducers(drained::complete));
        drained.join();
        assertThat(leader().view().log().logEndOffset()).isEqualTo(4);
    }

    @Test
    void noBatchOfAProducerOvertakesOneThatAStallHasRefused() {
        leader().setStalled(true);
        assertThat(List.of(writeInSequence(0), writeInSequence(1))).containsOnly(Errors.KAFKA_STORAGE_ERROR);
        assertThat(write(1)).isEqualTo(Errors.NONE);

        leader().setStalled(false);

        assertThat(writeInSequence(2)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(List.of(writeInSequence(0), writeInSequence(1), writeInSequence(2)))
                .containsOnly(Errors.NONE);
        assertThat(leader().view().log().logEndOffset()).isEqualTo(6);
    }

    private Errors writeInSequence(int sequence) {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 7, (short) 0, sequence, new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        return error(client.ask(VERSION, DataNode.produce(DataNode.TOPIC, 0, batch)));
    }

    @ParameterizedTest(name = "its client has gone: {0}")
    @ValueSource(booleans = {false, true})
    void aStallWithdrawsTheBatchesThatWait(boolean clientGoes) {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        disk.beforeNext(FileAccess.WRITE, ".log", file -> {
            hangs.complete(true);
            diskWorks.join();
        });
        consumer.send(
                VERSION,
                DataNode.produce(DataNode.TOPIC, 0, DataNode.batch("a")).setTimeoutMs(LONG_MS));
        hangs.join();
        client.send(VERSION, withUnknownPartition(DataNode.produce(DataNode.TOPIC, 0, DataNode.batch("b"))));
        await().until(() -> node.metrics.traffic().total().produceRequests() == 1);
        if (clientGoes) {
            client.close();
        }

        leader().setStalled(true);

        await().until(() -> node.metrics.traffic().total().produceRequests() == 2);
        leader().setStalled(false);
        diskWorks.complete(true);
        assertThat(error(consumer.receive(ApiKeys.PRODUCE, VERSION))).isEqualTo(Errors.NONE);
        node.write(0, 1);
        assertThat(leader().view().log().logEndOffset()).isEqualTo(5);
    }

    /** The refusal of the unknown partition shows that the batch before it has been sent to its leader. */
    private static ProduceRequestData withUnknownPartition(ProduceRequestData request) {
        request.topicData()
                .iterator()
                .next()
                .partitionData()
                .add(new ProduceRequestData.PartitionProduceData().setIndex(9));
        return request.setTimeoutMs(LONG_MS);
    }

    @Test
    void anIsolatedLeaderServesOnlyReadsBelowItsWatermark() {
        node.write(0, 1);

        leader().setIsolated(true);

        assertThat(write(0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(read(0, 4).errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(read(0, 3).records().sizeInBytes()).isPositive();
        assertThat(write(1)).isEqualTo(Errors.NONE);

        leader().setIsolated(false);

        assertThat(write(0)).isEqualTo(Errors.NONE);
    }

    private PartitionHandle leader() {
        return node.partitions().find(new TopicPartition(DataNode.TOPIC, 0));
    }

    private Errors write(int partition) {
        return error(client.ask(VERSION, DataNode.produce(DataNode.TOPIC, partition, DataNode.batch("b"))));
    }

    private PartitionData read(int partition, long offset) {
        return only(client.ask(VERSION, fetch(partition, offset)));
    }

    private static Errors error(ProduceResponseData response) {
        return Errors.forCode(response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    private static PartitionData only(FetchResponseData response) {
        return response.responses().get(0).partitions().get(0);
    }

    private static FetchRequestData fetch(int partition, long offset) {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopic(DataNode.TOPIC);
        topic.partitions().add(position(partition, offset));
        return new FetchRequestData()
                .setMaxWaitMs(LONG_MS)
                .setMinBytes(1)
                .setSessionEpoch(-1)
                .setTopics(List.of(topic));
    }

    private static FetchRequestData.FetchPartition position(int partition, long offset) {
        return new FetchRequestData.FetchPartition()
                .setPartition(partition)
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1_000_000);
    }
}
