package io.ottla.coordinators.delivery.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which records a member gets, and what its verdicts and its silence do to them. */
class DeliveryTest {
    private final TestQueue queue = new TestQueue(0).sync();

    @Test
    void deliversWholeBatchesOrExactlyWhatIsAskedFor() {
        assertThat(queue.fetch("a", 15, false)).containsExactly("0-19/1");
        assertThat(queue.fetch("b", 3, true)).containsExactly("20-22/1");
        assertThat(queue.fetch("c", 1, false)).containsExactly("23-29/1");
    }

    @Test
    void theStartOffsetMovesOverFinishedRecordsAtTheHead() {
        queue.fetch("a", 10, false);
        queue.say(
                "a",
                new Acknowledgement(0, 1, AcknowledgementType.ACCEPT),
                new Acknowledgement(2, 2, AcknowledgementType.RELEASE),
                new Acknowledgement(3, 5, AcknowledgementType.REJECT));
        assertThat(queue.tally()).isEqualTo(new DeliveryTally(2, 10, 3, 4, 0, 0, 0, 0, 3));
        assertThat(queue.fetch("b", 2, true)).containsExactly("2-2/2", "10-10/1");

        queue.say("b", 2, 2, AcknowledgementType.GAP);

        assertThat(queue.coordinator.stored().startOffset()).isEqualTo(6);
    }

    @Test
    void anUnusedDeliveryDoesNotCount() {
        queue.fetch("a", 3, true);
        queue.say(
                "a",
                new Acknowledgement(0, 0, AcknowledgementType.RELEASE),
                new Acknowledgement(1, 2, AcknowledgementType.UNUSED));

        assertThat(queue.fetch("b", 3, true)).containsExactly("0-0/2", "1-2/1");
    }

    @Test
    void oneWrongVerdictRefusesAllOfTheRequest() {
        queue.fetch("a", 10, false);
        queue.fetch("b", 10, false);

        assertThat(queue.say(
                        "a",
                        new Acknowledgement(0, 4, AcknowledgementType.ACCEPT),
                        new Acknowledgement(9, 10, AcknowledgementType.ACCEPT)))
                .isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(queue.say("b", 10, 20, AcknowledgementType.ACCEPT)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(queue.tally().held()).isEqualTo(20);
    }

    @Test
    void aLockEndsUnlessItIsRenewed() {
        queue.fetch("a", 10, false);
        queue.pass(TestQueue.LOCK_MS - 1);
        assertThat(queue.say("a", 0, 3, AcknowledgementType.RENEW)).isEqualTo(Errors.NONE);
        queue.pass(1);

        assertThat(queue.say("a", 4, 9, AcknowledgementType.ACCEPT)).isEqualTo(Errors.INVALID_RECORD_STATE);
        assertThat(queue.fetch("b", 6, true)).containsExactly("4-9/2");
        assertThat(queue.say("a", 0, 3, AcknowledgementType.ACCEPT)).isEqualTo(Errors.NONE);
    }

    @Test
    void theEndOfASessionReleasesOnlyItsOwnRecords() {
        queue.fetch("a", 10, false);
        queue.fetch("b", 10, false);
        queue.partition.release("a", queue.nowMs);

        assertThat(queue.fetch("c", 20, false)).containsExactly("0-9/2", "20-29/1");
    }

    @Test
    void aPoisonRecordEndsUpAloneAndTheOthersAreSaved() {
        queue.logEnd = 100;
        List<String> deliveries = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            deliveries.addAll(queue.fetch("a", 500, false));
            queue.partition.release("a", queue.nowMs);
        }

        assertThat(deliveries).containsExactly("0-99/1", "0-99/2", "0-99/3", "0-49/4", "0-0/5");
        assertThat(queue.tally().startOffset()).isEqualTo(1);
        assertThat(queue.fetch("a", 500, false)).containsExactly("1-1/5");
    }

    @Test
    void nothingNewIsDeliveredBeyondTheLimitInFlight() {
        queue.maxInFlight = 25;
        assertThat(queue.fetch("a", 500, true)).containsExactly("0-24/1");
        assertThat(queue.fetch("b", 500, false)).isEmpty();

        queue.say("a", 1, 24, AcknowledgementType.ACCEPT);
        assertThat(queue.fetch("b", 500, true)).containsExactly("25-48/1");
    }

    @Test
    void aHugeBatchIsDeliveredInParts() {
        queue.batchRecords = 1_000_000;
        queue.logEnd = 1_000_000;

        assertThat(queue.fetch("a", 500, false)).containsExactly("0-11999/1");
    }

    @Test
    void abortedBatchesAreArchivedUnseen() {
        queue.deliverable = base -> base != 0 && base != 20;

        assertThat(queue.fetch("a", 20, false)).containsExactly("10-19/1", "30-39/1");
        assertThat(queue.tally()).isEqualTo(new DeliveryTally(10, 40, 10, 20, 0, 0, 0, 0, 3));
    }

    @Test
    void recordsThatTheLogHasLostAreArchivedAndTheirHolderIsNotBlamed() {
        queue.fetch("a", 10, false);
        queue.partition.logStartsAt(55, queue.nowMs);

        assertThat(queue.say("a", 0, 9, AcknowledgementType.ACCEPT)).isEqualTo(Errors.NONE);
        assertThat(queue.fetch("a", 1, false)).containsExactly("55-59/1");
    }

    @Test
    void aFailedRecordWaitsForItsDeadLetterThroughRetentionAndFailover() {
        queue.deadLetterTopic = "dlq.jobs";
        queue.fetch("a", 10, false);
        queue.say("a", 3, 4, AcknowledgementType.REJECT);
        queue.partition.logStartsAt(50, queue.nowMs);
        queue.sync().failOver();
        queue.partition.logStartsAt(50, queue.nowMs);
        List<Run> failed = queue.partition.failed();
        assertThat(failed).extracting(Run::first, Run::last).containsExactly(tuple(3L, 4L));
        assertThat(queue.partition.isSettled()).isFalse();
        queue.partition.buried(failed, queue.partition.loads(), queue.nowMs);
        assertThat(queue.sync().coordinator.stored().startOffset()).isEqualTo(50);
    }
}
