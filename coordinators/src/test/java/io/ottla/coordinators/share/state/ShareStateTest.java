package io.ottla.coordinators.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.epoch.EpochStart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the share coordinator stores, and whom it fences. */
class ShareStateTest {
    private final TestState state = new TestState();

    @Test
    void refusesLeadersUntilTheStateIsInitialized() {
        assertThat(read(0)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(write(2, 0, 5)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(state.stored()).isEqualTo(StoredState.NONE);
    }

    @Test
    void remindsASilentLeaderWhileDeadLettersAreOwed() {
        initialize(2, 10);
        read(0);
        state.call(new StateRequest.Write(
                TestState.ID, new StoredState(2, 0, 10, List.of(new StateBatch(10, 10, DeliveryState.ARCHIVING, 1)))));

        state.after(2_999);
        assertThat(state.reminders).isEmpty();
        LongStream.of(3_000, 5_999, 6_000).forEach(state::after);
        assertThat(state.reminders).containsExactly(TestState.ID, TestState.ID);

        write(2, 0, 11);
        state.after(600_000);
        assertThat(state.reminders).hasSize(2);
    }

    @Test
    void aReadFencesEarlierLeaders() {
        initialize(2, 10);
        read(4);
        assertThat(write(2, 4, 12)).isEqualTo(Errors.NONE);
        read(5);

        assertThat(write(2, 4, 20)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(read(4)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(state.stored()).isEqualTo(new StoredState(2, 5, 12, List.of()));
    }

    @ParameterizedTest(name = "the next leader begins at {0}")
    @CsvSource({"5, 5, 0", "25, 25, 0", "27, 25, 0", "28, 25, 1", "30, 25, 3", "90, 25, 3"})
    void offsetsThatALaterLeaderHasGivenOutAgainCountAsUndelivered(long next, long start, int finished) {
        initialize(2, 0);
        read(4);
        state.call(new StateRequest.Write(
                TestState.ID,
                new StoredState(2, 4, 25, List.of(new StateBatch(27, 29, DeliveryState.ACKNOWLEDGED, 1)))));
        List<EpochStart> epochs = List.of(new EpochStart(4, 2), new EpochStart(6, next), new EpochStart(7, 100));

        StateAnswer answer = state.call(new StateRequest.Read(TestState.ID, 7, 0, epochs));

        assertThat(answer.state().startOffset()).isEqualTo(start);
        assertThat(answer.completeCount()).isEqualTo(finished);
        assertThat(state.afterCompaction().stored()).isEqualTo(answer.state());
    }

    @Test
    void neitherAResetNorTheLeadersOwnProgressIsTakenBackByTheEpochs() {
        StateRequest.Read read =
                new StateRequest.Read(TestState.ID, 7, 0, List.of(new EpochStart(0, 0), new EpochStart(7, 5)));
        initialize(2, 25);
        assertThat(state.call(read).state().startOffset()).isEqualTo(25);

        write(2, 7, 40);

        assertThat(state.call(read).state().startOffset()).isEqualTo(40);
    }

    @Test
    void aRepeatedInitializationKeepsTheProgress() {
        initialize(2, 10);
        read(0);
        write(2, 0, 12);

        assertThat(List.of(initialize(2, 10), initialize(7, -1), initialize(1, 0)))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.FENCED_STATE_EPOCH);
        assertThat(state.stored().startOffset()).isEqualTo(12);
    }

    @Test
    void aResetFencesTheLeaderThatHasTheOldState() {
        initialize(2, 10);
        read(0);
        initialize(3, 0);

        assertThat(write(2, 0, 12)).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(state.stored().startOffset()).isZero();
    }

    @Test
    void aGroupThatIsCreatedAgainInTheSameEpochFencesItToo() {
        initialize(2, 10);
        read(0);
        state.call(new StateRequest.Delete(TestState.ID));
        initialize(2, -1);

        assertThat(write(2, 0, 12)).isEqualTo(Errors.FENCED_STATE_EPOCH);
    }

    @Test
    void everyReadIsWrittenAndAnUnchangedStateIsNot() {
        initialize(2, 10);
        read(0);
        read(0);
        write(2, 0, 10);
        write(2, 0, 3);

        assertThat(state.records()).isEqualTo(3);
    }

    @Test
    void aKeyNamesItsSharePartition() {
        assertThat(SharePartitionId.parse(TestState.ID.key())).contains(TestState.ID);
        assertThat(Stream.of("", ":", "g:1", "g:x:1", ":" + new Uuid(1, 2) + ":1", "g:" + new Uuid(1, 2) + ":x")
                        .flatMap(key -> SharePartitionId.parse(key).stream()))
                .isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachOffsetKeepsItsFurthestStateInAnyOrderOfWrites(long seed) {
        Random random = new Random(seed);
        List<DeliveryState> states = List.of(DeliveryState.AVAILABLE, DeliveryState.ARCHIVING, DeliveryState.ARCHIVED);
        List<StateBatch> writes = new ArrayList<>();
        SortedMap<Long, Integer> furthest = new TreeMap<>();
        for (int i = 0; i < 12; i++) {
            long first = random.nextInt(60);
            int progress = random.nextInt(states.size());
            StateBatch batch =
                    new StateBatch(first, first + random.nextInt(15), states.get(progress), random.nextInt(4));
            writes.add(batch);
            LongStream.rangeClosed(first, batch.last())
                    .forEach(offset -> furthest.merge(offset, 10 * progress + batch.deliveryCount(), Math::max));
        }
        List<StateBatch> atOnce = StateBatches.combine(List.of(), writes, 7);
        Collections.shuffle(writes, random);
        List<StateBatch> inTurn = List.of();
        for (StateBatch write : writes) {
            inTurn = StateBatches.combine(inTurn, List.of(write), 7);
        }

        SortedMap<Long, Integer> found = new TreeMap<>();
        atOnce.forEach(batch -> LongStream.rangeClosed(batch.first(), batch.last())
                .forEach(offset -> assertThat(
                                found.put(offset, 10 * states.indexOf(batch.state()) + batch.deliveryCount()))
                        .isNull()));
        assertThat(found).isEqualTo(furthest.tailMap(7L));
        assertThat(inTurn).isEqualTo(atOnce);
    }

    static LongStream seeds() {
        return LongStream.range(0, 100);
    }

    private Errors initialize(int stateEpoch, long startOffset) {
        return state.call(new StateRequest.Initialize(TestState.ID, stateEpoch, startOffset))
                .error();
    }

    private Errors read(int leaderEpoch) {
        return state.call(new StateRequest.Read(TestState.ID, leaderEpoch)).error();
    }

    private Errors write(int stateEpoch, int leaderEpoch, long startOffset) {
        return state.call(new StateRequest.Write(
                        TestState.ID, new StoredState(stateEpoch, leaderEpoch, startOffset, List.of())))
                .error();
    }
}
