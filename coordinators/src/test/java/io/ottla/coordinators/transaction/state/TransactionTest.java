package io.ottla.coordinators.transaction.state;

import static io.ottla.coordinators.transaction.state.TestTransaction.ID;
import static io.ottla.coordinators.transaction.state.TestTransaction.TIMEOUT_MS;
import static io.ottla.coordinators.transaction.state.TestTransaction.producer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.marker.TransactionalProducer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BILLS = new TopicPartition("bills", 1);

    private final TestTransaction transaction = new TestTransaction();

    @Test
    void givesTheFirstProducerAFreshIdAndTheNextAHigherEpoch() {
        InitResult first = transaction.init();
        InitResult second = transaction.init();

        assertThat(first).isEqualTo(InitResult.of(100, 0));
        assertThat(second).isEqualTo(InitResult.of(100, 1));
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.EMPTY);
    }

    @Test
    void itsPartitionsCountForTheHeap() {
        InitResult producer = transaction.init();
        long empty = transaction.state().heapBytes();
        var add = new TransactionCommand.AddPartitions(
                ID, TestTransaction.producer(producer), Set.of(ORDERS, BILLS), true, answer -> {});
        assertThat(transaction.state().growth(add)).isEqualTo(300);

        transaction.tell(add);

        assertThat(transaction.state().heapBytes()).isEqualTo(empty + 300);
        assertThat(transaction.state().growth(add)).isZero();
    }

    @Test
    void asksForAFreshIdWhenItNeedsOne() {
        InitResult asked = transaction.ask(
                reply -> new TransactionCommand.Init(ID, TIMEOUT_MS, Optional.empty(), 0, OptionalLong.empty(), reply));

        assertThat(asked.needsFreshId()).isTrue();
        assertThat(transaction.log).isEmpty();
    }

    /** The logs may have seen epochs of the old id that the coordinator has forgotten. */
    @Test
    void getsANewIdOnceAfterTheClusterHasGoneBackInTime() {
        InitResult before = transaction.init();
        transaction.skipIds();

        InitResult after = transaction.init();

        assertThat(after.producerId()).isGreaterThan(before.producerId() + 1_000);
        assertThat(transaction.add(before, ORDERS)).isNotEqualTo(Errors.NONE);
        assertThat(after.epoch())
                .as("Flink takes epoch 0 for an id that was never used")
                .isEqualTo((short) 1);
        assertThat(transaction.init()).isEqualTo(InitResult.of(after.producerId(), (short) 2));
    }

    @Test
    void aProducerThatGoesOnWithSuchANewIdMayAskAgain() {
        Optional<TransactionalProducer> known = Optional.of(TestTransaction.producer(transaction.init()));
        transaction.skipIds();

        InitResult after = transaction.init(known);

        assertThat(after.producerId()).isGreaterThan(1_000);
        assertThat(transaction.init(known)).isEqualTo(after);
    }

    @Test
    void commitsOnceEveryPartitionHasItsMarker() {
        InitResult producer = transaction.init();
        assertThat(transaction.add(producer, ORDERS, BILLS)).isEqualTo(Errors.NONE);

        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.NONE);
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_COMMIT);
        assertThat(transaction.add(producer, ORDERS)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(transaction.markers.element().partitions()).containsExactlyInAnyOrder(ORDERS, BILLS);
        Ending ending = transaction.markers.element().ending();
        transaction.tell(new TransactionCommand.MarkersAnswered(ID, ending, Set.of(ORDERS), Set.of()));
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_COMMIT);
        transaction.tell(new TransactionCommand.MarkersAnswered(ID, ending, Set.of(BILLS), Set.of()));

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.COMPLETE_COMMIT);
        assertThat(transaction.add(producer, ORDERS)).isEqualTo(Errors.NONE);
    }

    @Test
    void anAbortOfNothingHasATimeAtWhichItBegan() {
        transaction.end(transaction.init(), false, true);

        TransactionRecord last = transaction.log.get(transaction.log.size() - 1);
        assertThat(((TransactionRecord.Stored) last).transaction().startMs()).isNotNegative();
    }

    @Test
    void asksAgainForMarkersThatCouldNotBeWrittenAndForThoseOnly() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS, BILLS);
        transaction.end(producer, false, false);
        Ending ending = transaction.markers.remove().ending();
        transaction.tell(new TransactionCommand.MarkersAnswered(ID, ending, Set.of(ORDERS), Set.of(BILLS)));

        transaction.passTime(500);

        assertThat(transaction.markers).hasSize(1);
        assertThat(transaction.markers.element().partitions()).containsExactly(BILLS);
        assertThat(transaction.markers.element().committed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void asksForAMarkerOnceAtATime(boolean bumps) {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, true, bumps);
        Ending ending = transaction.markers.remove().ending();
        transaction.passTime(5_000);
        assertThat(transaction.markers).isEmpty();

        transaction.tell(new TransactionCommand.MarkersAnswered(ID, ending, Set.of(), Set.of(ORDERS)));
        transaction.passTime(500);

        assertThat(transaction.markers).hasSize(1);
    }

    @Test
    void asksAgainWhereAPartitionRefusedWhileAnotherIsSlow() {
        InitResult producer = transaction.init();
        transaction.addByBroker(producer, ORDERS, BILLS);
        transaction.end(producer, true, true);
        Ending ending = transaction.markers.remove().ending();

        transaction.tell(new TransactionCommand.MarkersAnswered(ID, ending, Set.of(), Set.of(ORDERS)));
        transaction.passTime(500);
        transaction.passTime(10_000);

        assertThat(transaction.markers).hasSize(1);
        assertThat(transaction.markers.element().partitions()).containsExactly(ORDERS);
    }

    @Test
    void retriesAnUnansweredMarker() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, true, true);
        transaction.markers.remove();

        transaction.passTime(60_000);

        assertThat(transaction.markers).hasSize(1);
    }

    @Test
    void takesNoLateAnswerAboutOneEndForOneAboutTheNext() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, true, false);
        Ending former = transaction.markers.element().ending();
        transaction.writeMarkers();
        transaction.add(producer, ORDERS);
        transaction.end(producer, false, false);

        transaction.tell(new TransactionCommand.MarkersAnswered(ID, former, Set.of(ORDERS), Set.of()));

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
    }

    @Test
    void aSuccessorCarriesOutAnEndThatWasDecided() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, true, false);

        transaction.failOver();
        transaction.writeMarkers();

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.COMPLETE_COMMIT);
    }

    @Test
    void answersARepeatedEndAsTheFirst() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, true, false);
        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(transaction.end(producer, false, false).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        transaction.writeMarkers();

        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.NONE);
        assertThat(transaction.end(producer, false, false).error()).isEqualTo(Errors.INVALID_TXN_STATE);
    }

    @Test
    void refusesToEndWhatNeverBegan() {
        assertThat(transaction.end(InitResult.of(1, 0), true, false).error())
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        InitResult producer = transaction.init();

        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(transaction.end(producer, true, true).error()).isEqualTo(Errors.INVALID_TXN_STATE);
    }

    @Test
    void everyEndOfVersionTwoGivesANewEpoch() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);

        InitResult next = transaction.end(producer, true, true);

        assertThat(next).isEqualTo(InitResult.of(producer.producerId(), 1));
        assertThat(transaction.markers.element().producer()).isEqualTo(producer(next));
        assertThat(transaction.add(producer, ORDERS)).isEqualTo(Errors.PRODUCER_FENCED);
        transaction.writeMarkers();
        assertThat(transaction.end(producer, true, true)).isEqualTo(next);
        assertThat(transaction.end(producer, false, true).error()).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(transaction.add(next, ORDERS)).isEqualTo(Errors.NONE);
    }

    @Test
    void aCommitThatLostToAnAbortIsFencedBeforeAndAfterTheMarkers() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.end(producer, false, true);

        assertThat(transaction.end(producer, true, true).error()).isEqualTo(Errors.PRODUCER_FENCED);
        transaction.writeMarkers();
        assertThat(transaction.end(producer, true, true).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void anEndOfTheNextTransactionWaitsForTheFormer() {
        InitResult next = ending();

        assertThat(transaction.end(next, false, true).error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        transaction.writeMarkers();

        assertThat(transaction.end(next, false, true).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void versionTwoMayAbortWhatNeverBegan() {
        InitResult producer = transaction.init();

        InitResult next = transaction.end(producer, false, true);

        assertThat(next).isEqualTo(InitResult.of(producer.producerId(), 1));
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.COMPLETE_ABORT);
        assertThat(transaction.end(producer, false, true)).isEqualTo(next);
    }

    @Test
    void anEndOfVersionTwoThatUsesUpTheEpochsGoesOnWithAnotherId() {
        InitResult producer = transaction.init();
        while (producer.epoch() < Short.MAX_VALUE - 1) {
            producer = transaction.end(producer, false, true);
        }
        transaction.add(producer, ORDERS);

        InitResult next = transaction.end(producer, true, true);
        assertThat(next.producerId()).isNotEqualTo(producer.producerId());
        assertThat(next.epoch()).isZero();
        assertThat(transaction.markers.element().producer())
                .isEqualTo(new TransactionalProducer(producer.producerId(), Short.MAX_VALUE));
        assertThat(transaction.add(next, ORDERS)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        transaction.writeMarkers();

        assertThat(transaction.end(producer, true, true)).isEqualTo(next);
        assertThat(transaction.add(next, ORDERS)).isEqualTo(Errors.NONE);
    }

    @Test
    void startingWithUsedUpEpochsTakesAnotherId() {
        InitResult producer = transaction.init();
        while (producer.epoch() < Short.MAX_VALUE - 1) {
            producer = transaction.init();
        }

        InitResult next = transaction.init();

        assertThat(next.producerId()).isNotEqualTo(producer.producerId());
        assertThat(next.epoch()).isZero();
    }

    @Test
    void aSecondProducerAbortsTheTransactionOfTheFirstAndFencesIt() {
        InitResult first = transaction.init();
        transaction.add(first, ORDERS);

        assertThat(transaction.init().error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(transaction.init().error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
        transaction.writeMarkers();
        InitResult second = transaction.init();

        assertThat(second).isEqualTo(InitResult.of(first.producerId(), 2));
        assertThat(transaction.add(first, ORDERS)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(transaction.end(first, true, false).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void aProducerGoesOnWithTheEpochItHadUnlessItWasFenced() {
        InitResult first = transaction.init();

        InitResult next = transaction.init(Optional.of(producer(first)));
        assertThat(next).isEqualTo(InitResult.of(first.producerId(), 1));
        assertThat(transaction.init(Optional.of(producer(first))))
                .as("again, its answer was lost")
                .isEqualTo(next);

        transaction.init();
        assertThat(transaction.init(Optional.of(producer(first))).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void aProducerThatAnotherHasReplacedMayNotStartWithWhatItHad() {
        InitResult first = transaction.init();
        transaction.init();

        assertThat(transaction.init(Optional.of(producer(first))).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void verifiesWithoutChangingAnything() {
        InitResult producer = transaction.init();
        assertThat(transaction.verify(producer, ORDERS).missing()).containsExactly(ORDERS);
        transaction.add(producer, ORDERS);

        assertThat(transaction.verify(producer, ORDERS, BILLS).missing()).containsExactly(BILLS);
        assertThat(transaction.stored().partitions()).containsExactly(ORDERS);
        transaction.end(producer, true, false);
        assertThat(transaction.verify(producer, ORDERS).error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
    }

    @Test
    void holdsPartitionsOfTheNextTransactionWhileTheFormerEnds() {
        InitResult next = ending();
        List<PartitionsAnswer> held = transaction.askLater(
                reply -> new TransactionCommand.AddPartitions(ID, producer(next), Set.of(BILLS), true, reply));
        assertThat(held).isEmpty();

        transaction.writeMarkers();

        assertThat(held).containsExactly(PartitionsAnswer.of(Errors.NONE));
        assertThat(transaction.stored().partitions()).containsExactly(BILLS);
    }

    @Test
    void sendsHeldPartitionsAwayWhenItTakesTooLong() {
        InitResult next = ending();
        List<PartitionsAnswer> held = transaction.askLater(
                reply -> new TransactionCommand.AddPartitions(ID, producer(next), Set.of(BILLS), true, reply));

        transaction.passTime(100);

        assertThat(held).containsExactly(PartitionsAnswer.of(Errors.CONCURRENT_TRANSACTIONS));
    }

    private InitResult ending() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        return transaction.end(producer, true, true);
    }
}
