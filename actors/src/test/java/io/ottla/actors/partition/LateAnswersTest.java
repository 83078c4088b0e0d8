package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.actors.partition.readers.UnfinishedJobs;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.simulation.SimulatedTime;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.config.TierConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers and batches that reach a replica after what they are about has changed. The simulations seldom or never get here. */
class LateAnswersTest implements SimulatedHost.Surroundings {
    private static final LogConfig TIERED = LogConfig.builder()
            .tier(new TierConfig(true, true, -1, -1, 0, -1, Long.MAX_VALUE))
            .build();
    private static final long PRODUCER = 7;

    private final SimulatedTime time = new SimulatedTime();
    private final Store store = new Store();
    private final InMemoryDisk disk = new InMemoryDisk();
    private final SimulatedHost replica = new SimulatedHost(
            1,
            new TopicIdPartition(Uuid.randomUuid(), 0, "orders"),
            LogDirectory.open(disk, Path.of("/logs"), LogDirectoryOptions.DEFAULT),
            settings(TierPointer.NONE),
            CompletableFuture.completedFuture(true),
            new Replication(
                    LeaderFeeds.NONE,
                    IsrProposals.NONE,
                    Replication.ALONE.brokers(),
                    SourceFeeds.NONE,
                    report -> {},
                    store),
            this);

    @Test
    void aLeaderAsksAgainIfTheStoreHasGrown() {
        lead(1, pointer(0, 10));
        tell(new Partition.Configure(settings(pointer(0, 20))));

        assertOnlyTheSecondAnswerCounts(10, 20);
    }

    @Test
    void aLeaderAsksAgainIfAnotherStoreWasAdopted() {
        lead(1, pointer(0, 10));
        tell(new Partition.Configure(settings(pointer(1, 10))));

        assertOnlyTheSecondAnswerCounts(10, 10);
    }

    @Test
    void anAnswerWithoutAComparisonReplacesNoLogThatNeedsOneByNow() {
        lead(1, TierPointer.NONE);
        MemoryRecords record = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, new byte[1]));
        tell(Partition.Append.ofCoordinator(record, (short) -1, 1, answer -> {}));
        lead(2, pointer(0, 10));
        tell(new Partition.Configure(settings(pointer(1, 10))));
        tell(new Partition.Configure(settings(pointer(0, 10))));

        answer(0, 10);

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(1);
        assertThat(store.comparisons).isEqualTo(1);
    }

    @Test
    void aLeaderAsksAgainIfTheStoreDoesNotAnswer() {
        lead(1, pointer(0, 10));
        pass(29_000);
        assertThat(store.asked).singleElement().matches(request -> !request.isDone());

        pass(2_000);

        assertThat(replica.handle().work().rebuild().isFailing()).isTrue();
        assertOnlyTheSecondAnswerCounts(10, 10);
        assertThat(replica.handle().work().rebuild().isFailing()).isFalse();
    }

    @Test
    void theRequestOfAnEarlierEpochDoesNotDisturbTheNext() {
        lead(1, pointer(0, 10));
        lead(2, pointer(0, 10));

        assertThat(replica.handle().work().rebuild().isFailing()).isFalse();
        assertOnlyTheSecondAnswerCounts(10, 10);
    }

    /** A marker of version 1 keeps the producer's epoch, so the log would take the batch for the start of another transaction. */
    @Test
    void offsetsThatComeBehindTheMarkerOfTheirTransactionAreRefused() {
        lead(1, TierPointer.NONE);
        tell(new Partition.VerifyTransaction(
                new TransactionCheck(PRODUCER, (short) 0, reply -> reply.complete(Errors.NONE)), verified -> {}));
        TransactionEnd abort = new TransactionEnd(new TransactionalProducer(PRODUCER, (short) 0), 0, false, false);
        tell(Partition.Append.ofMarker(MarkerBatch.of(abort, 0), false, 1, answer -> {}));
        MemoryRecords offsets = MemoryRecords.withTransactionalRecords(
                Compression.NONE, PRODUCER, (short) 0, 0, new SimpleRecord(0, new byte[1]));
        List<AppendReply> answers = new ArrayList<>();

        tell(Partition.Append.ofCoordinator(offsets, (short) -1, 1, answers::add));

        assertThat(answers).containsExactly(AppendReply.Refused.of(Errors.INVALID_TXN_STATE));
    }

    @ParameterizedTest(name = "the log knows the producer: {0}")
    @ValueSource(booleans = {false, true})
    void aBatchBehindOneWhoseCheckFailedIsNotOutOfOrder(boolean known) {
        lead(1, TierPointer.NONE);
        int first = known ? 1 : 0;
        if (known) {
            assertThat(appendChecked(0, Errors.NONE)).isEqualTo(Errors.NONE);
            TransactionEnd end = new TransactionEnd(new TransactionalProducer(PRODUCER, (short) 0), 0, false, false);
            tell(Partition.Append.ofMarker(MarkerBatch.of(end, 0), false, 1, answer -> {}));
        }

        assertThat(appendChecked(first, Errors.NOT_ENOUGH_REPLICAS)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(appendChecked(first + 1, Errors.NONE)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(appendChecked(first, Errors.NONE)).isEqualTo(Errors.NONE);
        assertThat(appendChecked(first + 1, Errors.NONE)).isEqualTo(Errors.NONE);
    }

    @Test
    void anAppendThatWaitsForTheLogToOpenCanStillBeWithdrawn() {
        List<String> calls = new ArrayList<>();
        AppendReply.Withdrawable sender = new AppendReply.Withdrawable() {
            @Override
            public boolean claim() {
                calls.add("claimed");
                return false;
            }

            @Override
            public void stored() {
                calls.add("stored");
            }

            @Override
            public void complete(AppendReply answer) {
                calls.add("answered");
            }
        };
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, new byte[1]));
        replica.tellAtOnce(new Partition.Lead(Images.of(1, 1, 1, List.of(1), List.of(1))));
        replica.tellAtOnce(new Partition.Append(batch, (short) 1, AppendOrigin.CLIENT, -1, sender));
        assertThat(calls).isEmpty();

        lead(1, TierPointer.NONE);

        assertThat(calls).containsExactly("claimed");
        assertThat(replica.handle().view().log().logEndOffset()).isZero();
    }

    private Errors appendChecked(int sequence, Errors verification) {
        List<AppendReply> answers = new ArrayList<>();
        tell(new Partition.Append(
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE, PRODUCER, (short) 0, sequence, new SimpleRecord(0, new byte[1])),
                (short) 1,
                AppendOrigin.CLIENT,
                -1,
                new TransactionCheck(PRODUCER, (short) 0, reply -> reply.complete(verification)),
                Partition.Append.NO_DEADLINE,
                answers::add));
        return answers.get(0) instanceof AppendReply.Refused refused ? refused.error() : Errors.NONE;
    }

    @Test
    void aFollowerWithAFullDiskGivesUpItsLogOnceTheStoreHasMore() {
        replica.handle().share(new FullDisks(List.of(replica.handle())), new RefusedBatches(), UnfinishedJobs.NONE);
        tell(new Partition.Follow(Images.of(2, 1, 1, List.of(1, 2), List.of(2))));
        fromLeader(0);
        disk.setCapacity(disk.usedBytes());
        fromLeader(1);
        assertThat(store.asked).isEmpty();

        disk.setCapacity(disk.usedBytes() + 10_000);
        tell(new Partition.Configure(settings(pointer(0, 10))));
        fromLeader(1);
        answer(0, 10);

        assertThat(replica.handle().view().log().localStartOffset()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false", "true, false", "false, true"})
    void anUncleanLeaderKeepsItsMarkerOnlyIfTheStoreAgrees(boolean committedHere, boolean abortedInStore) {
        writeTransaction(committedHere);

        tell(new Partition.Configure(settings(pointer(0, 1))));
        tell(new Partition.Lead(Images.electedUncleanly(2)));
        store.asked
                .get(0)
                .complete(new Handover(
                        1,
                        List.of(new EpochStart(0, 0)),
                        new ProducerStates(1).snapshot(),
                        abortedInStore ? List.of(new AbortedTransaction(PRODUCER, 0, 1, 2)) : List.of()));
        pass(0);

        boolean kept = replica.handle().leadingView().log().localStartOffset() == 0;
        assertThat(kept).isEqualTo(committedHere != abortedInStore);
    }

    @Test
    void theLeaderThatHasCopiedLastNeedsNoStoreAfterItsCrash() {
        writeTransaction(true);
        ManifestName own = new ManifestName("c/t/0/m/00000000000000000001-0-00ff", 0, 0, 0);

        tell(new Partition.Configure(
                settings(new TierPointer(1, 0, Optional.of(own), 0, 1, 0, TierTotals.NONE, Optional.empty(), 1))));
        tell(new Partition.Lead(Images.electedUncleanly(2)));

        assertThat(replica.handle().leadingView()).isNotNull();
    }

    private void writeTransaction(boolean commits) {
        lead(0, TierPointer.NONE);
        tell(new Partition.VerifyTransaction(
                new TransactionCheck(PRODUCER, (short) 0, reply -> reply.complete(Errors.NONE)), verified -> {}));
        MemoryRecords record = MemoryRecords.withTransactionalRecords(
                Compression.NONE, PRODUCER, (short) 0, 0, new SimpleRecord(0, new byte[1]));
        tell(Partition.Append.ofCoordinator(record, (short) -1, 0, answer -> {}));
        TransactionEnd end = new TransactionEnd(new TransactionalProducer(PRODUCER, (short) 0), 0, commits, false);
        tell(Partition.Append.ofMarker(MarkerBatch.of(end, 0), false, 0, answer -> {}));
    }

    private void fromLeader(long offset) {
        MemoryRecords record = MemoryRecords.withRecords(offset, Compression.NONE, 0, new SimpleRecord(0, new byte[1]));
        tell(new Partition.FromLeader(LeaderFeed.NONE, Errors.NONE, null, record, 10, 0));
    }

    private void assertOnlyTheSecondAnswerCounts(long firstEnd, long secondEnd) {
        answer(0, firstEnd);
        assertThat(replica.handle().leadingView()).isNull();

        answer(1, secondEnd);
        assertThat(replica.handle().leadingView().log().logEndOffset()).isEqualTo(secondEnd);
    }

    private void answer(int request, long end) {
        Handover handover =
                new Handover(end, List.of(new EpochStart(0, 0)), new ProducerStates(1).snapshot(), List.of());
        store.asked.get(request).complete(handover);
        pass(0);
    }

    private void lead(int epoch, TierPointer pointer) {
        tell(new Partition.Configure(settings(pointer)));
        tell(new Partition.Lead(Images.of(1, epoch, epoch, List.of(1), List.of(1))));
    }

    private void tell(Partition.Command command) {
        replica.tell(command);
        pass(0);
    }

    private void pass(long ms) {
        long untilMs = time.nowMs() + ms;
        while (time.step(untilMs)) {
            // Each step runs one event.
        }
    }

    private static TierPointer pointer(int history, long end) {
        return new TierPointer(1, history, Optional.empty(), 0, end, 0, TierTotals.NONE, Optional.empty(), end);
    }

    private static PartitionActor.Settings settings(TierPointer pointer) {
        return new PartitionActor.Settings(
                pointer.hasRecords() ? TIERED : LogConfig.DEFAULT, new ReplicationRules(1, 30_000), pointer);
    }

    @Override
    public long wallMs() {
        return time.nowMs();
    }

    @Override
    public long uptimeMs() {
        return time.nowMs();
    }

    @Override
    public void after(long delayMs, Runnable step) {
        time.after(delayMs, step);
    }

    @Override
    public long jobMs() {
        return 0;
    }

    @Override
    public void around(Partition.Command command, Runnable receive) {
        receive.run();
    }

    /** A store whose handovers the test gives, and whose records nobody reads. */
    private static final class Store implements Tiering, RemoteLog {
        final List<CompletableFuture<Handover>> asked = new ArrayList<>();
        int comparisons;

        @Override
        public CompletableFuture<Handover> handover(TopicIdPartition partition, TierPointer pointer, long leastOffset) {
            asked.add(new CompletableFuture<>());
            return asked.get(asked.size() - 1);
        }

        @Override
        public RemoteLog records(TopicIdPartition partition, TierPointer pointer) {
            return this;
        }

        @Override
        public boolean skipsToTail() {
            return false;
        }

        @Override
        public CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log) {
            comparisons++;
            return new CompletableFuture<>();
        }

        @Override
        public void advance(TopicIdPartition partition, int leaderEpoch, long start) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ReadResult read(
                long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch, long localStart) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<OffsetAndTimestamp>> offsetForTimestamp(long timestampMs, long localStart) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<OffsetAndTimestamp>> maxTimestamp(long leastMs, long localStart) {
            throw new UnsupportedOperationException();
        }
    }
}
