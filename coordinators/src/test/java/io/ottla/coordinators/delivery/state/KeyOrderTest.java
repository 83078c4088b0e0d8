package io.ottla.coordinators.delivery.state;

import static io.ottla.coordinators.delivery.state.AcknowledgementType.ACCEPT;
import static io.ottla.coordinators.delivery.state.AcknowledgementType.REJECT;
import static io.ottla.coordinators.delivery.state.AcknowledgementType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.conventions.KeyWaits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Safety rule G7 in one share partition. */
class KeyOrderTest {
    private final TestQueue queue = new TestQueue(0).sync();

    /** A letter is a record's key, and a dot a record without one. */
    private void log(String keys) {
        queue.byKey = true;
        queue.logEnd = keys.length();
        queue.keys = offset -> keys.charAt((int) offset) == '.' ? null : keys.substring((int) offset, (int) offset + 1);
    }

    private List<String> fetch() {
        return queue.fetch("worker", 500, false);
    }

    @Test
    void aJobWaitsForItsKeyWhileTheOthersOfItsBatchGoOn() {
        log("aab..bac");

        assertThat(fetch()).containsExactly("0-0/1", "2-4/1", "7-7/1");
        assertThat(fetch()).isEmpty();
        assertThat(queue.partition.keyWaits())
                .isEqualTo(new KeyWaits(3, List.of(new KeyWaits.Key("a", 2, 0), new KeyWaits.Key("b", 1, 2))));

        queue.say("worker", 2, 2, ACCEPT);
        assertThat(fetch()).containsExactly("5-5/1");
        queue.say("worker", 0, 0, ACCEPT);
        assertThat(fetch()).containsExactly("1-1/1");
    }

    @Test
    void itWaitsThroughRetriesExpiredLocksAndFailovers() {
        log("aa");
        queue.backoffMs = 1_000;
        fetch();

        queue.say("worker", 0, 0, RELEASE);
        assertThat(fetch()).isEmpty();
        queue.failOver();
        assertThat(fetch()).isEmpty();
        queue.pass(1_000);
        assertThat(fetch()).containsExactly("0-0/2");
        queue.pass(TestQueue.LOCK_MS);
        assertThat(fetch()).isEmpty();
        queue.pass(2_000);
        assertThat(fetch()).containsExactly("0-0/3");
    }

    @Test
    void theNextJobWaitsUntilTheEndOfTheFirstIsStored() {
        log("aa");
        fetch();

        queue.partition.acknowledge("worker", List.of(new Acknowledgement(0, 0, ACCEPT)), _ -> {}, queue.nowMs);

        assertThat(fetch()).isEmpty();
        queue.sync();
        assertThat(fetch()).containsExactly("1-1/1");
    }

    @Test
    void soItDoesIfANewLeaderTakesTheVerdictBeforeItHasReadTheKeys() {
        log("aa");
        fetch();
        queue.partition.lease("worker", List.of(new LeaseCall(LeaseCall.Kind.GRANT, 0, 7, 60_000, "")), _ -> {}, 0);
        queue.sync().failOver();

        queue.partition.lease("worker", List.of(new LeaseCall(LeaseCall.Kind.ACCEPT, 0, 7, 0, "")), _ -> {}, 0);

        assertThat(fetch()).isEmpty();
        queue.sync();
        assertThat(fetch()).containsExactly("1-1/1");
    }

    @Test
    void aDeadLetterFreesItsKey() {
        log("aa");
        queue.deadLetterTopic = "dlq.jobs";
        fetch();

        queue.say("worker", 0, 0, REJECT);
        assertThat(fetch()).isEmpty();
        queue.partition.buried(queue.partition.failed(), queue.partition.loads(), queue.nowMs);
        queue.sync();

        assertThat(fetch()).containsExactly("1-1/1");
    }

    @Test
    void retentionFreesAKeyWithOneWrite() {
        log("aaaaaaaaaa");
        fetch();
        queue.say("worker", 0, 0, RELEASE);

        queue.partition.logStartsAt(8, queue.nowMs);
        queue.answerOneCall();

        assertThat(fetch()).containsExactly("8-8/1");
    }

    @Test
    void waitingJobsAreNotInFlight() {
        log("a".repeat(9_990) + "bcdefghijk");
        queue.maxInFlight = 100;

        assertThat(fetch()).containsExactly("0-0/1", "9990-9999/1");
    }

    @Test
    void aKeyWithAMillionJobsStopsItsPartitionAtTheBoundAndLosesNone() {
        int jobs = 1_000_000;
        queue.byKey = true;
        queue.logEnd = jobs + 10;
        queue.keys = offset -> offset < jobs ? "hot" : "cold" + offset;

        assertThat(fetch()).containsExactly("0-0/1");
        assertThat(queue.partition.isFull()).isTrue();
        assertThat(queue.partition.keyWaits().jobs()).isBetween(20_000L, 20_010L);

        for (long offset = 0; offset < jobs - 1; offset++) {
            queue.say("worker", offset, offset, ACCEPT);
            assertThat(queue.fetch("worker", 1, true)).containsExactly((offset + 1) + "-" + (offset + 1) + "/1");
            assertThat(queue.partition.keyBytes()).isLessThan(2_100_000);
        }
        assertThat(fetch()).containsExactly("1000000-1000009/1");
    }

    @Test
    void aBatchBeyondTheBoundIsLeftInItsMiddle() {
        log("a".repeat(99_999) + "b");
        queue.batchRecords = 100_000;

        assertThat(fetch()).containsExactly("0-0/1");
        assertThat(queue.partition.keyWaits().jobs()).isEqualTo(25_000);
        assertThat(queue.partition.limitOffset()).hasValue(25_001);
    }

    @Test
    void aShortHeapSlowsItAndDoesNotStopIt() {
        log("aaaaaaaaaab");
        queue.heapHasRoom = false;

        for (int offset = 0; offset <= 10; offset++) {
            assertThat(fetch()).containsExactly(offset + "-" + offset + "/1");
            queue.say("worker", offset, offset, ACCEPT);
        }
    }

    @Test
    void theSettingTakesEffectOnARunningQueueInBothDirections() {
        log("aaaa");
        queue.byKey = false;
        assertThat(queue.fetch("worker", 2, true)).containsExactly("0-1/1");
        queue.say("worker", 1, 1, RELEASE);

        queue.byKey = true;
        assertThat(fetch()).isEmpty();

        queue.byKey = false;
        assertThat(queue.fetch("worker", 3, true)).containsExactly("1-1/2", "2-3/1");
        assertThat(queue.partition.keyBytes()).isZero();
    }

    @Test
    void longKeysThatBeginAlikeAreToldApart() {
        log("aba");
        queue.keys = offset -> "é".repeat(200) + offset % 2;

        assertThat(fetch()).containsExactly("0-1/1");
        assertThat(queue.partition.keyWaits().keys()).containsExactly(new KeyWaits.Key("é".repeat(50) + "…", 1, 0));
    }
}
