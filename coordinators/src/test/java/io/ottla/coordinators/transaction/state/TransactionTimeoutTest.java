package io.ottla.coordinators.transaction.state;

import static io.ottla.coordinators.transaction.state.TestTransaction.ID;
import static io.ottla.coordinators.transaction.state.TestTransaction.TIMEOUT_MS;
import static io.ottla.coordinators.transaction.state.TestTransaction.producer;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Timeouts of transactions and expiry of transactional ids. */
class TransactionTimeoutTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final TestTransaction transaction = new TestTransaction();

    @Test
    void aClockSetBackDoesNotExtendTheTimeout() {
        transaction.nowMs += 3_600_000;
        transaction.add(transaction.init(), ORDERS);
        transaction.nowMs -= 3_600_000;
        transaction.failOver();

        transaction.passTime(TIMEOUT_MS);

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
    }

    @Test
    void refusesTimeoutsOutOfBounds() {
        for (int timeoutMs : new int[] {0, -1, 60_001}) {
            InitResult refused = transaction.ask(reply ->
                    new TransactionCommand.Init(ID, timeoutMs, Optional.empty(), 0, OptionalLong.of(1), reply));
            assertThat(refused.error()).isEqualTo(Errors.INVALID_TRANSACTION_TIMEOUT);
        }
    }

    @Test
    void abortsATransactionThatIsOpenForTooLongAndFencesItsProducer() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.passTime(TIMEOUT_MS - 1);
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.ONGOING);

        transaction.passTime(1);
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
        transaction.writeMarkers();

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.COMPLETE_ABORT);
        assertThat(transaction.end(producer, true, true).error()).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void aProducerOfVersionTwoThatWasTooSlowGoesOnOnceItHasAborted() {
        InitResult producer = transaction.init();
        transaction.addByBroker(producer, ORDERS);
        transaction.passTime(TIMEOUT_MS);
        assertThat(transaction.markers.element().nextEpoch()).isTrue();
        assertThat(transaction.end(producer, false, true).error()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        transaction.writeMarkers();

        assertThat(transaction.end(producer, true, true).error()).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(transaction.addByBroker(producer, ORDERS)).isEqualTo(Errors.PRODUCER_FENCED);
        InitResult next = transaction.end(producer, false, true);

        assertThat(next).isEqualTo(InitResult.of(producer.producerId(), 1));
        assertThat(transaction.addByBroker(next, ORDERS)).isEqualTo(Errors.NONE);
    }

    @Test
    void aProducerOfVersionTwoThatWasTooSlowMayStartWithWhatItHad() {
        InitResult producer = transaction.init();
        transaction.addByBroker(producer, ORDERS);
        transaction.passTime(TIMEOUT_MS);
        transaction.writeMarkers();

        assertThat(transaction.init(Optional.of(producer(producer))))
                .isEqualTo(InitResult.of(producer.producerId(), 1));
    }

    @Test
    void aProducerOfVersionOneThatWasTooSlowMayNotStartWithWhatItHad() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.passTime(TIMEOUT_MS);
        transaction.writeMarkers();

        assertThat(transaction.init(Optional.of(producer(producer))).error()).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void aSuccessorGoesOnCountingTheTime() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.passTime(TIMEOUT_MS / 2);
        transaction.failOver();
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.ONGOING);

        transaction.passTime(TIMEOUT_MS / 2);

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
    }

    @Test
    void anAbortForLatenessThatCannotBeWrittenIsTriedAgain() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.logAnswers = Errors.COORDINATOR_NOT_AVAILABLE;
        transaction.passTime(TIMEOUT_MS);
        assertThat(transaction.phase()).isEqualTo(TransactionPhase.ONGOING);

        transaction.logAnswers = Errors.NONE;
        transaction.passTime(1_000);

        assertThat(transaction.phase()).isEqualTo(TransactionPhase.PREPARE_ABORT);
    }

    @Test
    void forgetsAnIdThatIsNotUsedAndNeverOneInATransaction() {
        InitResult producer = transaction.init();
        transaction.add(producer, ORDERS);
        transaction.nowMs += 2_000_000;
        transaction.tell(new TransactionCommand.Expire(ID));
        transaction.writeMarkers();
        transaction.tell(new TransactionCommand.Expire(ID));
        assertThat(transaction.state().isVacant()).isFalse();

        transaction.passTime(1_000_000);
        transaction.tell(new TransactionCommand.Expire(ID));

        assertThat(transaction.state().isVacant()).isTrue();
        assertThat(transaction.end(producer, true, false).error()).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }
}
