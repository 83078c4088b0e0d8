package io.ottla.coordinators.delivery.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.coordinators.share.state.TestState;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** What a share partition stores before it answers or delivers, and what it does while it cannot. */
class DurabilityTest {
    private final TestQueue queue = new TestQueue(0).sync();

    @Test
    void answersWaitForTheirWriteAndShareTheNextOne() {
        queue.fetch("a", 10, false);
        accept(0);
        StateCall first = queue.partition.takeCall(0).orElseThrow();
        accept(1);
        accept(2);
        assertThat(queue.partition.takeCall(0)).isEmpty();
        assertThat(queue.receipts).isEmpty();

        queue.partition.answered(first, queue.coordinator.call(first.request()), 0);
        assertThat(queue.receipts).hasSize(1);
        queue.answerOneCall();
        assertThat(queue.receipts).hasSize(3).containsOnly(Receipt.STORED);
    }

    @Test
    void aRepeatedAcknowledgementWaitsForTheWriteToo() {
        queue.fetch("a", 10, false);
        accept(0);
        accept(0);

        assertThat(queue.receipts).isEmpty();
    }

    @Test
    void theNextLeaderKeepsVerdictsAndCountsButNoLocks() {
        queue.fetch("a", 10, false);
        queue.say(
                "a",
                new Acknowledgement(2, 3, AcknowledgementType.ACCEPT),
                new Acknowledgement(4, 4, AcknowledgementType.RELEASE));
        queue.failOver();

        assertThat(queue.say("a", 0, 1, AcknowledgementType.ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(queue.fetch("b", 1, false)).containsExactly("0-1/1", "4-4/2", "5-9/1");
    }

    @Test
    void theOffsetOfTheResetPolicyIsStoredBeforeAnythingIsDelivered() {
        TestQueue fresh = new TestQueue(StoredState.UNSET);
        fresh.answerOneCall();
        fresh.logEnd += 10;
        assertThat(fresh.fetch("a", 10, false)).isEmpty();

        fresh.sync().failOver();

        assertThat(fresh.fetch("a", 10, false)).containsExactly("1000-1009/1");
    }

    @Test
    void aNewGroupIsConfirmedOnlyWhenItCanDeliver() {
        TestQueue fresh = new TestQueue(StoredState.UNSET);
        fresh.partition.confirm(fresh.receipts::add, 0);

        fresh.answerOneCall();
        assertThat(fresh.receipts).isEmpty();
        fresh.answerOneCall();
        assertThat(fresh.receipts).containsExactly(Receipt.STORED);
    }

    @Test
    void withoutItsCoordinatorItDeliversNothingAndSaysWhy() {
        queue.fetch("a", 10, false);
        accept(0);
        queue.partition.answered(queue.partition.takeCall(0).orElseThrow(), StateAnswer.of(Errors.NOT_COORDINATOR), 0);

        assertThat(queue.fetch("b", 10, false)).isEmpty();
        assertThat(queue.partition.stall()).contains(new Stall("its state cannot be stored: NOT_COORDINATOR", 0));
        queue.pass(15_000);
        assertThat(queue.receipts).containsExactly(Receipt.of(Errors.COORDINATOR_NOT_AVAILABLE));

        assertThat(queue.sync().fetch("b", 10, false)).containsExactly("10-19/1");
        assertThat(queue.partition.stall()).isEmpty();
    }

    @Test
    void anUnansweredCallIsRepeated() {
        queue.fetch("a", 10, false);
        accept(0);
        assertThat(queue.partition.takeCall(0)).isPresent();
        queue.pass(1_000);
        queue.sync();

        assertThat(queue.receipts).containsExactly(Receipt.STORED);
    }

    @Test
    void aResetThrowsOutWhatIsInMemory() {
        queue.fetch("a", 10, false);
        queue.say("a", 0, 9, AcknowledgementType.ACCEPT);
        queue.coordinator.call(new StateRequest.Initialize(TestState.ID, 2, 5));
        queue.partition.confirm(queue.receipts::add, 0);

        assertThat(queue.sync().fetch("b", 1, false)).containsExactly("5-9/1");
    }

    @Test
    void aFencedLeaderEnds() {
        queue.fetch("a", 10, false);
        queue.coordinator.call(new StateRequest.Read(TestState.ID, 1, 7, List.of()));

        assertThat(queue.say("a", 0, 9, AcknowledgementType.ACCEPT)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(queue.fetch("a", 10, false)).isEmpty();
    }

    private void accept(long offset) {
        queue.partition.acknowledge(
                "a",
                List.of(new Acknowledgement(offset, offset, AcknowledgementType.ACCEPT)),
                queue.receipts::add,
                queue.nowMs);
    }
}
