package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.access.Access;
import io.ottla.actors.access.Authorizer;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.api.TestBroker;
import io.ottla.protocol.fetch.Consumer;
import io.ottla.protocol.fetch.FetchKey;
import io.ottla.protocol.fetch.FetchPosition;
import io.ottla.protocol.fetch.PartitionRead;
import io.ottla.protocol.fetch.PartitionReader;
import io.ottla.protocol.fetch.ReadBudget;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.protocol.fetch.StreamNames;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's side of a follower's fetches, without a socket. Node 1 leads both partitions; node 2 follows. */
class ReplicaFetchesTest extends ReplicaFetchesFixture {
    @Test
    void closesASessionThatNamesTooManyPartitionsThatDoNotExist() {
        FetchResponseData opened = ask(full(0, 0));
        for (int epoch = 1; epoch <= 2; epoch++) {
            FetchRequestData more = next(opened, epoch);
            for (int i = 0; i < 20_000; i++) {
                naming(more, epoch * 20_000 + i, 0);
            }
            assertThat(Errors.forCode(ask(more).errorCode()))
                    .isEqualTo(epoch == 1 ? Errors.NONE : Errors.FETCH_SESSION_ID_NOT_FOUND);
        }

        assertThat(ask(next(ask(full(0, 0)), 1)).errorCode()).isEqualTo(Errors.NONE.code());
    }

    @Test
    void tellsAFollowerThatMayGetGapsHowFarTheLogMayBeCompacted() {
        LogConfig small = LogConfig.builder().segmentBytes(100).build();
        ReplicationRules rules = new ReplicationRules(1, 30_000);
        partitions.get(0).tell(new Partition.Configure(new PartitionActor.Settings(small, rules)));
        IntStream.range(0, 3).forEach(record -> append(0));
        assertThat(compactedTo(0)).isEmpty();

        LogConfig compacted =
                small.toBuilder().cleanupPolicy(Set.of(CleanupPolicy.COMPACT)).build();
        partitions.get(0).tell(new Partition.Configure(new PartitionActor.Settings(compacted, rules)));

        await().untilAsserted(() -> assertThat(compactedTo(0)).contains(2L));
        assertThat(compactedTo(2)).isEmpty();
    }

    private Optional<Long> compactedTo(int fetchOffset) {
        return OwnField.of(partition(ask(full(0, fetchOffset)), 0), Long.BYTES).map(ByteBuffer::getLong);
    }

    @Test
    void refusesAStaleBrokerEpochAndKeepsTheCurrentSession() {
        FetchResponseData current = ask(full(0, 0));
        FetchRequestData stale = full(0, 0);
        stale.replicaState().setReplicaEpoch(0);

        assertThat(ask(stale).errorCode()).isEqualTo(Errors.STALE_BROKER_EPOCH.code());
        assertThat(ask(next(current, 1)).errorCode()).isEqualTo(Errors.NONE.code());
    }

    @Test
    void sendsRecordsOnceUntilTheFollowerSaysThatItHasThem() {
        append(0);
        FetchResponseData first = ask(full(0, 0, 1, 0));
        assertThat(bytesOf(first, 0)).isPositive();

        FetchResponseData second = ask(next(first, 1));
        assertThat(second.responses()).isEmpty();
        append(0);
        FetchResponseData third = ask(naming(next(second, 2), 0, 1));

        assertThat(bytesOf(third, 0)).isPositive();
    }

    @Test
    void hasRecordsCheckedThatTheFollowerAsksForAgainAndAgain() {
        append(0);
        FetchResponseData opened = ask(full(0, 0));
        ask(naming(next(opened, 1), 0, 0));
        assertThat(partitions.get(0).work().takeSuspect()).isEmpty();

        ask(naming(next(opened, 2), 0, 0));

        assertThat(partitions.get(0).work().takeSuspect()).hasValue(0);
    }

    @Test
    void looksOnlyAtWhatHasChanged() {
        FetchResponseData first = ask(full(0, 0, 1, 0));
        append(1);

        FetchResponseData second = ask(next(first, 1));

        assertThat(second.responses())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions())
                        .extracting(FetchResponseData.PartitionData::partitionIndex)
                        .containsExactly(1));
    }

    /** A quiet partition never reports itself again: it would stay without its copy for good. */
    @Test
    void sendsWhatFoundNoRoomWithTheFetchesThatFollow() {
        append(0);
        append(1, "x".repeat(150_000));
        FetchResponseData first = ask(full(0, 0, 1, 0));
        assertThat(bytesOf(first, 0)).isPositive();

        FetchResponseData second = ask(naming(next(first, 1), 0, 1));

        assertThat(bytesOf(second, 1)).isGreaterThan(150_000);
    }

    @Test
    void whatFoundNoRoomComesBeforePartitionsThatAreAlwaysBusy() {
        append(0, "x".repeat(60_000));
        append(1, "x".repeat(60_000));
        FetchResponseData first = ask(full(0, 0, 1, 0).setMaxBytes(70_000));
        assertThat(bytesOf(first, 0)).isPositive();
        append(0, "x".repeat(60_000));

        FetchResponseData second = ask(naming(next(first, 1), 0, 1).setMaxBytes(70_000));

        assertThat(bytesOf(second, 1)).isPositive();
    }

    @Test
    void answersAtOnceWhenMoreIsThereThanFindsRoom() {
        append(0, "x".repeat(60_000));
        append(1, "x".repeat(60_000));

        CompletableFuture<FetchResponseData> parked =
                send(full(0, 0, 1, 0).setMaxBytes(70_000).setMinBytes(70_000).setMaxWaitMs(60_000));

        assertThat(parked).isDone();
        SliceRecords.releaseAll(parked.join());
    }

    /** Each look at a partition that grows is of the same records and more. */
    @Test
    void aParkedFetchCountsTheRecordsOfAPartitionOnce() {
        FetchResponseData first = ask(full(0, 0));
        CompletableFuture<FetchResponseData> parked =
                send(next(first, 1).setMaxBytes(100_000).setMinBytes(90_000).setMaxWaitMs(60_000));
        for (int i = 0; i < 9; i++) {
            assertThat(parked).isNotDone();
            append(0, "x".repeat(10_000));
        }

        await().until(parked::isDone);
        assertThat(bytesOf(parked.join(), 0)).isGreaterThan(90_000);
        SliceRecords.releaseAll(parked.join());
    }

    @Test
    void answersAParkedFetchWhenRecordsCome() {
        FetchResponseData first = ask(full(0, 0));
        CompletableFuture<FetchResponseData> parked = send(next(first, 1).setMaxWaitMs(60_000));
        assertThat(parked).isNotDone();

        append(0);

        await().until(parked::isDone);
        assertThat(bytesOf(parked.join(), 0)).isPositive();
    }

    @Test
    void theNextFetchEndsTheOneThatIsParked() {
        FetchResponseData first = ask(full(0, 0));
        CompletableFuture<FetchResponseData> parked = send(next(first, 1).setMaxWaitMs(60_000));

        send(next(first, 2).setMaxWaitMs(60_000));

        assertThat(parked.join().errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(parked.join().responses()).isEmpty();
    }

    @Test
    void tellsTheLeaderOfAPartitionThatTheFollowerFetchesNoMore() throws Exception {
        BlockingQueue<Partition.Command> told = listenInsteadOf(0);
        FetchResponseData first = ask(full(0, 0, 1, 0));
        assertThat(told.poll()).isNull();
        FetchRequestData forgetting = next(first, 1);
        forgetting
                .forgottenTopicsData()
                .add(new FetchRequestData.ForgottenTopic()
                        .setTopicId(TestBroker.ORDERS_ID)
                        .setPartitions(List.of(0)));

        ask(forgetting);

        assertThat(told.poll(60, TimeUnit.SECONDS)).isInstanceOf(Partition.FollowerLeft.class);
    }

    @Test
    void aSessionThatIsFollowedByAnotherEndsAllItsFetching() throws Exception {
        BlockingQueue<Partition.Command> told = listenInsteadOf(0);
        ask(full(0, 0, 1, 0));

        ask(full(1, 0));

        assertThat(told.poll(60, TimeUnit.SECONDS)).isInstanceOf(Partition.FollowerLeft.class);
    }

    @Test
    void eachStreamOfANodeHasItsOwnSession() {
        FetchResponseData first = ask(full(0, 0));
        clientId = StreamNames.clientId(2, 15);
        FetchResponseData second = ask(full(1, 0));
        append(0);
        append(1);

        assertThat(bytesOf(ask(next(second, 1)), 1)).isPositive();
        clientId = StreamNames.clientId(2, 0);
        assertThat(bytesOf(ask(next(first, 1)), 0)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"16", "-1", "01", "", "99999999999"})
    void aStreamBeyondTheLimitCountsAsTheFirst(String number) {
        FetchResponseData first = ask(full(0, 0));
        clientId = "ottla-replica-2-stream-" + number;
        ask(full(1, 0));

        assertThat(ask(next(first, 1)).errorCode()).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
    }

    @Test
    void aNodeThatRestartsWithFewerStreamsLeavesNoSession() throws Exception {
        BlockingQueue<Partition.Command> told = listenInsteadOf(0);
        clientId = StreamNames.clientId(2, 3);
        ask(full(0, 0));

        clientId = StreamNames.clientId(2, 0);
        FetchRequestData restarted = full(1, 0);
        restarted.replicaState().setReplicaEpoch(restarted.replicaState().replicaEpoch() + 1);
        ask(restarted);

        assertThat(told.poll(60, TimeUnit.SECONDS)).isInstanceOf(Partition.FollowerLeft.class);
    }

    @Test
    void refusesASessionThatIsNotThere() {
        assertThat(ask(next(new FetchResponseData().setSessionId(5), 1)).errorCode())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        FetchResponseData first = ask(full(0, 0));

        assertThat(ask(next(first, 7)).errorCode()).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH.code());
    }

    @Test
    void refusesWhoIsNotAReplica() {
        FetchRequestData request = full(0, 0);
        request.replicaState().setReplicaId(3).setReplicaEpoch(6);

        assertThat(partition(ask(request), 0).errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
    }

    @Test
    void aFollowerThatKnowsANewerLeaderStopsThisOne() {
        FetchRequestData request = full(0, 0);
        request.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(1);

        FetchResponseData answer = ask(request);

        assertThat(answer.responses()).isEmpty();
        await().until(() -> !partitions.get(0).view().leads());
    }

    @Test
    void tellsAFollowerOutsideOfTheLogWhereItIs() {
        FetchResponseData.PartitionData answer = partition(ask(full(0, 50)), 0);

        assertThat(answer.errorCode()).isEqualTo(Errors.OFFSET_OUT_OF_RANGE.code());
        assertThat(answer.logStartOffset()).isZero();
        assertThat(answer.highWatermark()).isZero();
    }

    @Test
    void holdsBackWhatATopicWantsThrottled() {
        cluster.with("leader.replication.throttled.rate", "1");
        cluster.publish(
                new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(TestBroker.ORDERS_ID, 0, 1, false, List.of(1)))),
                new MetadataEvent.ConfigChanged(
                        ConfigResource.topic("orders"), "leader.replication.throttled.replicas", Optional.of("0:1")));
        append(0);
        FetchResponseData first = ask(full(0, 0, 1, 0));
        assertThat(bytesOf(first, 0)).isPositive();
        append(0);
        append(1);

        FetchResponseData second = ask(naming(next(first, 1), 0, 1));

        assertThat(second.responses())
                .singleElement()
                .satisfies(topic -> assertThat(topic.partitions())
                        .extracting(FetchResponseData.PartitionData::partitionIndex)
                        .containsExactly(1));
    }

    @Test
    void onlyNodesOfTheClusterMayFollow() {
        cluster.denying(Operation.CLUSTER_ACTION, Resource.CLUSTER);

        assertThat(ask(full(0, 0))
                        .responses()
                        .iterator()
                        .next()
                        .partitions()
                        .get(0)
                        .errorCode())
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void sendsAConsumerToTheReplicaInItsRackWhereThatIsAskedFor() {
        cluster.with("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        cluster.publish(
                new MetadataEvent.BrokerRegistered(
                        2,
                        new UUID(0, 22),
                        "host2",
                        9092,
                        Optional.of("b"),
                        NodeAddress.UNKNOWN,
                        new UUID(1, 2),
                        List.of()),
                new MetadataEvent.BrokerUnfenced(2));
        append(0);

        assertThat(consume("b").data().preferredReadReplica()).isEqualTo(2);
        assertThat(consume("b").bytes()).isZero();
        assertThat(consume("a").data().preferredReadReplica()).isEqualTo(-1);
        assertThat(consume("nowhere").data().preferredReadReplica()).isEqualTo(-1);

        FetchRequestData emptied = full(0, 1);
        emptied.topics().get(0).partitions().get(0).setLogStartOffset(1);
        emptied.replicaState()
                .setReplicaEpoch(
                        cluster.broker().metadata().image().brokers().get(2).epoch());
        assertThat(ask(emptied).errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(consume("b").data().preferredReadReplica())
                .as("after the follower has deleted the offset")
                .isEqualTo(-1);
    }

    private PartitionRead consume(String rack) {
        FetchKey key = new FetchKey(TestBroker.ORDERS_ID, "", 0);
        PartitionRead read = new PartitionReader(cluster.broker(), fetches.near())
                .read(
                        new Consumer(new Access(Authorizer.ALLOW_ALL, caller(), "Fetch"), false, true, rack, false),
                        new FetchPosition(key, 0, 1000, -1, -1),
                        new ReadBudget(1000));
        read.release();
        return read;
    }

    /** What the leader of a partition is told, who is nobody and shows nothing. */
    private BlockingQueue<Partition.Command> listenInsteadOf(int partition) {
        BlockingQueue<Partition.Command> told = new LinkedBlockingQueue<>();
        PartitionHandle handle = new PartitionHandle(new TopicIdPartition(TestBroker.ORDERS_ID, partition, "orders"));
        handle.bind(TestBroker.SYSTEM.systemActorOf(
                Behaviors.receiveMessage(command -> {
                    told.add(command);
                    return Behaviors.same();
                }),
                "listener-" + UUID.randomUUID(),
                Props.empty()));
        cluster.partitions.add(handle);
        return told;
    }
}
