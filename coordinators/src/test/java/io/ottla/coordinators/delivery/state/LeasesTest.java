package io.ottla.coordinators.delivery.state;

import static io.ottla.coordinators.delivery.state.LeaseCall.BY_SETTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.delivery.state.LeaseAnswer.Status;
import io.ottla.coordinators.delivery.state.LeaseCall.Kind;
import io.ottla.coordinators.share.state.Drops;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.coordinators.share.state.TestState;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.KeyWaits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases, delays and drops, as level 4 has them. */
class LeasesTest {
    private static final int HOUR_MS = 3_600_000;
    private static final Demand PROXY = new Demand("proxy", 1, true, true, false, true);

    private final TestQueue queue = new TestQueue(0);
    private long lastNumber;

    private record Lease(long offset, long number) {}

    @BeforeEach
    void load() {
        queue.sync();
    }

    private Lease lease(int durationMs) {
        long offset = Long.parseLong(queue.fetch(PROXY).get(0).split("-")[0]);
        Lease lease = new Lease(offset, ++lastNumber);
        assertThat(say(lease, Kind.GRANT, durationMs, "")).isEqualTo(Status.TAKEN);
        return lease;
    }

    private Status say(Lease lease, Kind kind) {
        return say(lease, kind, BY_SETTING, "");
    }

    private Status say(Lease lease, Kind kind, int durationMs, String reason) {
        LeaseCall call = new LeaseCall(kind, lease.offset(), lease.number(), durationMs, reason);
        List<LeaseAnswer> answers = queue.partition.lease("proxy", List.of(call), queue.receipts::add, queue.nowMs);
        queue.sync();
        assertThat(queue.receipts.remove(0)).isEqualTo(Receipt.STORED);
        return answers.get(0).status();
    }

    private QueueFigures figures(long logStart) {
        return QueueFigures.of(
                queue.sync().coordinator.stored(), logStart, queue.logEnd, 0, queue.rules(), queue.wallMs());
    }

    @Test
    void aLeaseLastsAsLongAsItSaysWhateverBecomesOfItsMemberAndItsLeader() {
        queue.logEnd = 1;
        queue.batchRecords = 1;
        Lease lease = lease(12 * HOUR_MS);
        queue.partition.release("proxy", queue.nowMs);
        queue.pass(HOUR_MS);
        queue.failOver();
        assertThat(say(lease, Kind.RENEW, 2 * HOUR_MS, "")).isEqualTo(Status.TAKEN);
        queue.failOver();

        queue.pass(2 * HOUR_MS - 1);
        assertThat(queue.fetch("java", 1, true)).isEmpty();
        assertThat(queue.partition.isSettled()).isFalse();
        queue.pass(1);
        assertThat(queue.fetch("java", 1, true)).containsExactly("0-0/2");
        assertThat(say(lease, Kind.ACCEPT)).isEqualTo(Status.EXPIRED);
    }

    @Test
    void aLeaseThatRunsOutWithoutALeaderIsStillHonoured() {
        queue.deliveryLimit = 2;
        Lease first = lease(5_000);
        say(first, Kind.RELEASE);
        Lease last = lease(5_000);

        queue.nowMs += HOUR_MS;
        queue.failOver();
        queue.pass(TestQueue.LOCK_MS - 1);

        assertThat(say(last, Kind.ACCEPT)).isEqualTo(Status.TAKEN);
        assertThat(figures(0).drops()).isEqualTo(Drops.NONE);
    }

    @Test
    void aRepeatedVerdictGetsTheSameAnswerAndTouchesNoOtherLease() {
        Lease first = lease(BY_SETTING);
        assertThat(say(first, Kind.RELEASE)).isEqualTo(Status.TAKEN);
        Lease second = lease(BY_SETTING);

        assertThat(say(first, Kind.RELEASE)).isEqualTo(Status.TAKEN);
        assertThat(say(first, Kind.ACCEPT)).isEqualTo(Status.USED);
        queue.failOver();
        assertThat(say(first, Kind.RELEASE)).isEqualTo(Status.TAKEN);
        assertThat(say(first, Kind.ACCEPT)).isEqualTo(Status.GONE);
        assertThat(say(second, Kind.ACCEPT)).isEqualTo(Status.TAKEN);
        queue.failOver();
        assertThat(say(second, Kind.ACCEPT)).isEqualTo(Status.TAKEN);
        assertThat(say(second, Kind.RENEW)).isEqualTo(Status.GONE);
    }

    @Test
    void aLeaseFromBeforeAResetSettlesNothingAfterIt() {
        Lease before = lease(HOUR_MS);
        queue.coordinator.call(new StateRequest.Initialize(TestState.ID, 2, 0));
        queue.failOver();
        Lease after = lease(HOUR_MS);

        assertThat(after.offset()).isEqualTo(before.offset());
        assertThat(say(before, Kind.ACCEPT)).isEqualTo(Status.GONE);
        assertThat(say(after, Kind.LOOK)).isEqualTo(Status.TAKEN);
    }

    @Test
    void everyRecordIsAcceptedOrCountedAsDropped() {
        for (int seed = 0; seed < 300; seed++) {
            LeasesTest history = new LeasesTest();
            history.load();
            long accepted = history.work(new Random(seed));

            Drops drops = history.queue.sync().coordinator.stored().drops();
            assertThat(accepted + drops.rejected() + drops.exhausted() + drops.removed())
                    .as("seed %d", seed)
                    .isEqualTo(history.queue.logEnd);
        }
    }

    /** Workers, retention and failovers take random turns, until retention has removed everything. Returns how many records were accepted. */
    private long work(Random random) {
        queue.deliveryLimit = 3;
        queue.logEnd = 100;
        List<Lease> held = new ArrayList<>();
        Set<Long> accepted = new HashSet<>();
        long logStart = 0;
        for (int turn = 0; turn < 200; turn++) {
            int dice = random.nextInt(20);
            if (dice == 0) {
                logStart = Math.min(queue.logEnd, logStart + random.nextInt(20));
            } else if (dice == 1) {
                queue.sync().failOver();
            } else if (dice == 2) {
                queue.pass(2_000);
            } else if (dice < 11) {
                queue.partition.logStartsAt(logStart, queue.nowMs);
                if (queue.partition.select(PROXY, queue.logEnd).isPresent()) {
                    held.add(lease(3_000));
                }
            } else if (!held.isEmpty()) {
                Lease lease = held.remove(random.nextInt(held.size()));
                Kind verdict = List.of(Kind.ACCEPT, Kind.RELEASE, Kind.RELEASE, Kind.REJECT)
                        .get(random.nextInt(4));
                boolean runs = say(lease, Kind.LOOK) == Status.TAKEN;
                say(lease, verdict, random.nextInt(2) * 1_000, "");
                if (runs && verdict == Kind.ACCEPT) {
                    assertThat(accepted.add(lease.offset())).isTrue();
                }
            }
        }
        queue.pass(HOUR_MS);
        queue.partition.logStartsAt(queue.logEnd, queue.nowMs);
        return accepted.size();
    }

    @Test
    void aMembersVerdictsCountAlthoughRetentionHasRemovedItsRecords() {
        queue.deadLetterTopic = "dlq.jobs";
        queue.fetch("java", 3, true);
        queue.partition.logStartsAt(10, queue.nowMs);
        QueueFigures meanwhile =
                QueueFigures.of(queue.sync().coordinator.stored(), 10, queue.logEnd, 3, queue.rules(), queue.wallMs());
        assertThat(meanwhile)
                .extracting(QueueFigures::waiting, QueueFigures::held, QueueFigures::drops)
                .containsExactly(990L, 3L, new Drops(0, 0, 7));

        queue.say(
                "java",
                new Acknowledgement(0, 0, AcknowledgementType.ACCEPT),
                new Acknowledgement(1, 1, AcknowledgementType.REJECT),
                new Acknowledgement(2, 2, AcknowledgementType.RELEASE));

        assertThat(queue.partition.failed()).extracting(Run::first).containsExactly(1L);
        assertThat(figures(10).drops()).isEqualTo(new Drops(1, 0, 8));
    }

    @Test
    void aRetryThatCompactionHasRemovedIsCounted() {
        say(lease(HOUR_MS), Kind.RELEASE);
        queue.deliverable = base -> base > 0;

        assertThat(queue.fetch(PROXY)).containsExactly("10-10/1");
        assertThat(figures(0).drops()).isEqualTo(new Drops(0, 0, 1));
    }

    @Test
    void aSelectionFromAnOffsetLeavesEarlierRetriesWaiting() {
        queue.fetch("java", 10, true);
        queue.say("java", 0, 9, AcknowledgementType.RELEASE);

        assertThat(queue.partition.select(PROXY, 5, queue.logEnd).map(Selection::nextOffset))
                .contains(5L);
        assertThat(queue.partition.select(PROXY, 10, queue.logEnd).map(Selection::nextOffset))
                .contains(10L);
        assertThat(queue.partition.select(PROXY, 11, queue.logEnd))
                .as("new records come in order")
                .isEmpty();
    }

    @Test
    void aLeaderThatCannotStoreAFailureWritesNoDeadLetter() {
        queue.deliveryLimit = 1;
        queue.deadLetterTopic = "dlq.jobs";
        lease(1_000);

        queue.pass(1_000);

        assertThat(queue.partition.failed()).isEmpty();
        assertThat(queue.sync().partition.failed()).extracting(Run::first).containsExactly(0L);
    }

    @Test
    void aPartitionWithoutWorkersStaysToRefuseTheVerdictOnAnExpiredLease() {
        queue.deliveryLimit = 1;
        Lease lease = lease(1_000);
        queue.pass(1_000);
        queue.sync().pass(HOUR_MS - 1);
        assertThat(queue.partition.isSettled()).isFalse();
        assertThat(say(lease, Kind.ACCEPT)).isEqualTo(Status.EXPIRED);

        queue.pass(1);

        assertThat(queue.partition.isSettled()).isTrue();
    }

    @Test
    void busyWorkersGetTheRecordsBehindOneThatMustRunAlone() {
        queue.deliveryLimit = 3;
        lease(1_000);
        queue.pass(1_000);
        say(lease(HOUR_MS), Kind.RELEASE);
        say(lease(HOUR_MS), Kind.UNUSED);
        queue.failOver();

        assertThat(queue.fetch(new Demand("busy", 2, true, true, true, true))).containsExactly("1-2/1");
        assertThat(queue.fetch(new Demand("idle", 2, true, true, false, true))).containsExactly("0-0/3");
    }

    @ParameterizedTest
    @CsvSource({"true, 0-0/3 1-1/1", "false, 1-2/1"})
    void aRecordThatWasAlwaysReleasedRunsAmongOthers(boolean trustsReleases, String fetched) {
        queue.deliveryLimit = 3;
        say(lease(HOUR_MS), Kind.RELEASE);
        Lease second = lease(HOUR_MS);
        queue.failOver();
        say(second, Kind.RELEASE);
        queue.failOver();

        assertThat(queue.fetch(new Demand("busy", 2, true, true, true, trustsReleases)))
                .containsExactly(fetched.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1100", "1, 60000", "20, 1000", "300, 10"})
    void jobsThatAreGivenBackWithoutEndKeepTheirDeliveriesAndLetOthersPass(int unwanted, int pauseMs) {
        int finished = 0;
        for (int round = 0; finished < 100; round++) {
            assertThat(round).as("leases for %d finished jobs", finished).isLessThan(120 + 10 * unwanted);
            Lease job = lease(HOUR_MS);
            if (job.offset() < unwanted) {
                say(job, Kind.UNUSED, 1_000, "");

            } else {
                say(job, Kind.ACCEPT);
                finished++;
            }
            queue.pass(pauseMs);
        }

        assertThat(queue.partition.isSettled())
                .as("it may be forgotten between two calls")
                .isFalse();
        queue.pass(15 * 60_000);
        assertThat(queue.fetch(PROXY)).containsExactly("0-0/1");
    }

    @Test
    void aWorkerThatGivesEveryJobBackDoesNotFillItsPartitionWithDelays() {
        queue.logEnd = 100_000;
        for (int round = 0; round < 40_000; round++) {
            say(lease(HOUR_MS), Kind.UNUSED, 1_000, "");
            queue.pass(2);
        }

        assertThat(queue.tally().delayed()).isLessThan(DeliveryRules.MAX_DELAYED / 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateVerdictOnAnExpiredLeaseIsRefusedHoweverManyLeasesFollow(boolean othersExpire) {
        queue.deliveryLimit = 1;
        queue.logEnd = 10_000;
        Lease expired = lease(1_000);
        queue.pass(1_000);
        Lease used = lease(1_000);
        say(used, Kind.ACCEPT);
        for (int i = 0; i < 2_100; i++) {
            Lease other = lease(1_000);
            if (othersExpire) {
                queue.pass(1_000);
            } else {
                say(other, Kind.ACCEPT);
            }
        }

        assertThat(List.of(say(expired, Kind.ACCEPT), say(expired, Kind.REJECT)))
                .containsOnly(othersExpire ? Status.GONE : Status.EXPIRED);
        assertThat(say(used, Kind.ACCEPT)).isEqualTo(Status.TAKEN);
    }

    @Test
    void aJobBesideManyDelaysAndLeasesWritesOnlyItsOwnBatches() {
        queue.logEnd = 100_000;
        for (int i = 0; i < 5_000; i++) {
            say(lease(HOUR_MS), Kind.RELEASE, HOUR_MS, "");
            say(lease(HOUR_MS), Kind.ACCEPT);
            if (i % 5 == 0) {
                lease(HOUR_MS);
            }
        }
        long before = queue.writtenBatches;

        for (int i = 0; i < 1_000; i++) {
            say(lease(HOUR_MS), Kind.ACCEPT);
        }

        assertThat(queue.writtenBatches - before).isEqualTo(2 * 1_000);
    }

    /** Writes get lost, come late and come twice, and the coordinator loses its newest records. */
    @Test
    void changesAddUpToTheWholeState() {
        for (int seed = 0; seed < 200; seed++) {
            TestQueue queue = afterTroubles(seed);
            queue.partition.confirm(any -> {}, queue.nowMs);
            StoredState stored = queue.sync().coordinator.stored();

            queue.partition.confirm(any -> {}, queue.nowMs);
            queue.partition.answered(
                    queue.partition.takeCall(queue.nowMs).orElseThrow(),
                    StateAnswer.of(StateRequest.Write.WHOLE_STATE_NEEDED),
                    queue.nowMs);
            var whole = (StateRequest.Write)
                    queue.partition.takeCall(queue.nowMs + 1_000).orElseThrow().request();

            assertThat(whole.since()).isZero();
            assertThat(words(stored)).as("seed %d", seed).isEqualTo(words(whole.state()));
            assertThat(queue.partition.failed().stream().mapToLong(Run::size).sum())
                    .isEqualTo(queue.tally().awaitingDeadLetter());
        }
    }

    private static List<String> words(StoredState state) {
        Stream<String> batches = state.batches().stream()
                .map(batch -> batch.first() + "-" + batch.last() + " " + batch.state() + " " + batch.deliveryCount()
                        + " " + batch.note().untilMs());
        return Stream.concat(Stream.of(state.startOffset() + " " + state.drops()), batches)
                .toList();
    }

    private static TestQueue afterTroubles(int seed) {
        Random random = new Random(seed);
        TestQueue queue = new TestQueue(0);

        queue.deadLetterTopic = "dlq.jobs";
        queue.backoffMs = 500;
        queue.sync().fetch("java", 60, true);
        TestState backup = queue.coordinator.afterCompaction();
        List<StateCall> sent = new ArrayList<>();
        for (int turn = 0; turn < 150; turn++) {
            long offset = random.nextInt(80);
            var verdict = AcknowledgementType.values()[random.nextInt(AcknowledgementType.values().length)];
            queue.partition.acknowledge(
                    "java", List.of(new Acknowledgement(offset, offset, verdict)), any -> {}, queue.nowMs);
            queue.fetch("java", random.nextInt(3), true);
            queue.pass(1_000);
            queue.partition.confirm(any -> {}, queue.nowMs);
            sent.add(queue.partition.takeCall(queue.nowMs).orElseThrow());
            StateCall call = sent.get(Math.max(0, sent.size() - 1 - random.nextInt(3)));
            StateAnswer answer = queue.coordinator.call(call.request());
            if (random.nextBoolean()) {
                queue.partition.answered(call, answer, queue.nowMs);
            }
            if (turn == 50) {
                backup = queue.coordinator.afterCompaction();
            } else if (turn == 70) {
                queue.coordinator = backup;
            }
            for (int i = 0; i < 3 && turn % 25 == 24; i++) {
                queue.pass(1_000);
                queue.sync();
            }
        }
        return queue;
    }

    @Test
    void aRecordThatNoWorkerHasGotUsesUpNoDelivery() {
        queue.fetch(new Demand("hangs", 1, true, true, false, true));
        queue.pass(TestQueue.LOCK_MS);
        queue.fetch(new Demand("dies", 1, true, true, false, true));
        queue.partition.release("dies", queue.nowMs);
        say(lease(HOUR_MS), Kind.UNUSED);
        queue.fetch(PROXY);
        Lease overtaken = new Lease(0, ++lastNumber);
        say(overtaken, Kind.UNUSED);
        assertThat(say(overtaken, Kind.GRANT)).isEqualTo(Status.USED);

        queue.failOver();

        assertThat(queue.fetch("java", 1, true)).containsExactly("0-0/1");
    }

    @Test
    void theBackOffDoublesForMembersTooAndOutlastsAFailover() {
        queue.backoffMs = 10_000;
        queue.deliveryLimit = 10;
        queue.logEnd = 1;
        queue.batchRecords = 1;
        queue.fetch("java", 1, true);
        for (int delayMs : List.of(10_000, 20_000, 40_000, TestQueue.MAX_BACKOFF_MS, TestQueue.MAX_BACKOFF_MS)) {
            queue.say("java", 0, 0, AcknowledgementType.RELEASE);
            queue.failOver();
            queue.pass(delayMs - 1);
            assertThat(queue.fetch("java", 1, true)).isEmpty();
            queue.pass(1);
            assertThat(queue.fetch("java", 1, true)).hasSize(1);
        }
    }

    @Test
    void onlyAReleaseOverHttpWithoutADelayHasThatBackOff() {
        queue.httpBackoffMs = 10_000;
        queue.logEnd = 1;
        queue.batchRecords = 1;
        for (int delayMs : List.of(10_000, 20_000)) {
            say(lease(HOUR_MS), Kind.RELEASE);
            queue.pass(delayMs - 1);
            assertThat(queue.fetch(PROXY)).isEmpty();
            queue.pass(1);
        }

        say(lease(HOUR_MS), Kind.RELEASE, 0, "");
        assertThat(queue.fetch("java", 1, true)).containsExactly("0-0/4");
        queue.say("java", 0, 0, AcknowledgementType.RELEASE);
        assertThat(queue.fetch("java", 1, true)).containsExactly("0-0/5");
    }

    @Test
    void aNamedMemberOfTheProxyBacksOffAfterItsReleaseAndNotAfterItsEnd() {
        Demand named = new Demand("named", 1, true, false, false, true);
        queue.httpBackoffMs = 10_000;
        queue.logEnd = 1;
        queue.batchRecords = 1;
        queue.fetch(named);

        queue.say("named", 0, 0, AcknowledgementType.RELEASE);
        queue.pass(9_999);
        assertThat(queue.fetch(named)).isEmpty();
        queue.pass(1);
        assertThat(queue.fetch(named)).containsExactly("0-0/2");

        queue.partition.release("named", queue.nowMs);
        assertThat(queue.fetch(named)).containsExactly("0-0/3");
    }

    @Test
    void aSlowJobAndADelayedOneStopNoneBehindThem() {
        queue.logEnd = 100_000;
        lease(HOUR_MS);
        say(lease(HOUR_MS), Kind.RELEASE, HOUR_MS, "");

        for (List<String> got = queue.fetch("java", 500, true); !got.isEmpty(); got = queue.fetch("java", 500, true)) {
            String[] range = got.get(0).split("[-/]");
            queue.say("java", Long.parseLong(range[0]), Long.parseLong(range[1]), AcknowledgementType.ACCEPT);
        }

        assertThat(figures(0))
                .isEqualTo(new QueueFigures(
                        0, 1, 1, 0, 0, -1, Drops.NONE, 0, HandledLetters.NONE, Optional.of(KeyWaits.NONE)));
        assertThat(queue.tally().runs()).isEqualTo(3);
    }

    @Test
    void aPartitionThatIsFullOfDelaysStopsDeliveringAndDelaysTheJobsThatAreOut() {
        queue.logEnd = 100_000;
        List<Lease> out = Stream.generate(() -> lease(HOUR_MS)).limit(1_999).toList();
        for (int i = 0; i < DeliveryRules.MAX_DELAYED; i++) {
            if (i == DeliveryRules.MAX_DELAYED - 1) {
                assertThat(figures(0).heldBack()).isZero();
            }
            assertThat(say(lease(HOUR_MS), Kind.RELEASE, 60_000, "")).isEqualTo(Status.TAKEN);
        }

        assertThat(queue.fetch(PROXY)).isEmpty();
        assertThat(out)
                .allSatisfy(lease ->
                        assertThat(say(lease, Kind.RELEASE, 60_000, "")).isEqualTo(Status.TAKEN));
        assertThat(figures(0))
                .isEqualTo(new QueueFigures(
                        88_001,
                        0,
                        11_999,
                        0,
                        0,
                        -1,
                        Drops.NONE,
                        88_001,
                        HandledLetters.NONE,
                        Optional.of(KeyWaits.NONE)));
        queue.pass(60_000);
        assertThat(queue.fetch(PROXY)).containsExactly("0-0/2");
    }

    @Test
    void everyRecordThatEndsWithoutAcceptIsCountedByItsCause() {
        queue.deliveryLimit = 2;
        queue.deadLetterTopic = "dlq.jobs";
        say(lease(BY_SETTING), Kind.REJECT, BY_SETTING, "no such user");
        say(lease(BY_SETTING), Kind.RELEASE);
        lease(1_000);
        queue.pass(1_000);
        Lease slow = lease(HOUR_MS);
        queue.fetch("java", 3, true);
        queue.say(
                "java",
                new Acknowledgement(3, 3, AcknowledgementType.GAP),
                new Acknowledgement(4, 4, AcknowledgementType.ACCEPT),
                new Acknowledgement(5, 5, AcknowledgementType.RELEASE));
        queue.failOver();
        QueueFigures expected = new QueueFigures(
                900, 1, 0, 2, 2, -1, new Drops(1, 1, 95), 0, HandledLetters.NONE, Optional.of(KeyWaits.NONE));

        assertThat(figures(100))
                .as("before the share partition has seen the log start")
                .isEqualTo(expected);
        queue.partition.logStartsAt(100, queue.nowMs);
        assertThat(figures(100)).isEqualTo(expected);
        assertThat(queue.partition.failed())
                .extracting(run -> run.standing().reason())
                .containsExactly("no such user", "");
        assertThat(say(slow, Kind.ACCEPT)).isEqualTo(Status.TAKEN);
    }

    @Test
    void acknowledgementsInRandomOrderStoreLittleAndSurviveCompaction() {
        queue.logEnd = 2_000;
        queue.fetch("java", 2_000, true);
        List<Long> offsets = new ArrayList<>(LongStream.range(0, 2_000).boxed().toList());
        Collections.shuffle(offsets, new Random(1));

        for (long offset : offsets) {
            queue.say("java", offset, offset, AcknowledgementType.ACCEPT);
            if (offset % 50 == 0) {
                assertThat(queue.coordinator.afterCompaction().stored()).isEqualTo(queue.coordinator.stored());
            }
        }

        assertThat(queue.coordinator.bytes() / offsets.size())
                .as("twice Kafka's 140")
                .isLessThan(280);
        queue.coordinator.call(new StateRequest.Delete(TestState.ID));
        assertThat(queue.coordinator.afterCompaction().bytes()).isZero();
    }

    @Test
    void aLateWriteUndoesNoLaterOne() {
        TestQueue jobs = new TestQueue(0).sync();
        jobs.fetch("java", 5, true);
        jobs.partition.acknowledge(
                "java", List.of(new Acknowledgement(1, 1, AcknowledgementType.RELEASE)), any -> {}, 0);
        List<StateCall> late =
                new ArrayList<>(List.of(jobs.partition.takeCall(0).orElseThrow()));
        for (long offset : List.of(2L, 3L)) {
            jobs.pass(1_000);
            jobs.partition.acknowledge(
                    "java",
                    List.of(new Acknowledgement(offset, offset, AcknowledgementType.ACCEPT)),
                    any -> {},
                    jobs.nowMs);
            late.add(jobs.partition.takeCall(jobs.nowMs).orElseThrow());
        }

        Collections.reverse(late);
        late.forEach(call -> jobs.partition.answered(call, jobs.coordinator.call(call.request()), jobs.nowMs));

        assertThat(jobs.say("java", 0, 0, AcknowledgementType.ACCEPT).code())
                .as("the locks have lasted")
                .isZero();
        jobs.failOver();
        assertThat(jobs.fetch("other", 2, true)).containsExactly("1-1/2", "4-4/1");
    }
}
