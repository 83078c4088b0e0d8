package io.ottla.http.rest.stream.position;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.http.rest.stream.position.Gap.Move;
import io.ottla.http.rest.stream.position.TopicBounds.Range;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StartPlanTest {
    private static final long NOW = 1_800_000_000;
    private static final TopicBounds ORDERS = new TopicBounds(
            "orders",
            Uuid.randomUuid(),
            new TreeMap<>(Map.of(0, new Range(0, 55, 60, 3), 1, new Range(20, 30, 30, 3))),
            OptionalLong.empty());
    private static final Optional<Position.Topic> SAME = Optional.of(ORDERS.topic());

    @Test
    void aPositionWithinTheLogHolds() {
        assertThat(resumed(SAME, Map.of(0, 60L, 1, 20L))).isEqualTo(plan(60, 20));
    }

    @Test
    void deletedRecordsAreAGap() {
        assertThat(resumed(SAME, Map.of(0, 7L, 1, 19L))).isEqualTo(plan(7, 20, false, new Move(1, 19, 20)));
        assertThat(resumed(Optional.empty(), Map.of(0, 7L, 1, 0L))).isEqualTo(plan(7, 20, false, new Move(1, 0, 20)));
    }

    @Test
    void anAddedPartitionHasAGapUnlessTheClientListsItsOwnOffsets() {
        assertThat(resumed(SAME, Map.of(0, 7L))).isEqualTo(plan(7, 20, false, new Move(1, 0, 20)));
        assertThat(resumed(Optional.empty(), Map.of(0, 7L))).isEqualTo(plan(7, 20));
    }

    @Test
    void aPartitionThatHasLostItsEndIsReadAgain() {
        assertThat(resumed(SAME, Map.of(0, 61L, 1, 25L))).isEqualTo(plan(0, 25, false, new Move(0, 61, 0)));
    }

    @Test
    void aNewTopicOfTheSameNameIsReadFromItsBeginning() {
        assertThat(resumed(Optional.of(Position.Topic.of("orders", Uuid.randomUuid())), Map.of(0, 0L, 1, 25L)))
                .isEqualTo(plan(0, 20, true, new Move(0, 0, 0), new Move(1, 25, 20)));
        assertThat(resumed(Optional.empty(), Map.of(0, 100L, 1, 25L)))
                .isEqualTo(plan(0, 20, false, new Move(0, 100, 0), new Move(1, 25, 20)));
    }

    @Test
    void aLaterLeaderMustConfirmWhatWasRead() {
        Position position = Position.of(SAME, Map.of(0, 7L, 1, 25L));
        position.setEpoch(0, 2);
        position.setEpoch(1, 3);

        assertThat(StartPlan.of(new StreamStart.Resumed(position), ORDERS, Map.of(), NOW)
                        .earlierEpochs())
                .isEqualTo(Map.of(0, 2));
    }

    @Test
    void aReaderOfACompactedTopicIsToldOnlyIfATombstoneAfterItsPositionMayHaveExpired() {
        assertThat(afterSeconds(61, 7).gap())
                .contains(new Gap(Gap.Cause.DELETIONS_EXPIRED, List.of(new Move(0, 7, 7))));
        assertThat(afterSeconds(60, 7).gap()).isEmpty();
        assertThat(afterSeconds(60, 7).wholeAtSeconds()).isEqualTo(NOW - 60);
        assertThat(afterSeconds(1_000_000, 60).gap()).isEmpty();
        assertThat(afterSeconds(1_000_000, 60).wholeAtSeconds()).isEqualTo(NOW);
    }

    private static StartPlan afterSeconds(long away, long offset) {
        Position position = Position.of(SAME, Map.of(0, offset, 1, 30L));
        position.setWholeAt(NOW - away);
        TopicBounds compacted =
                new TopicBounds(ORDERS.name(), ORDERS.id(), ORDERS.partitions(), OptionalLong.of(60_000));
        return StartPlan.of(new StreamStart.Resumed(position), compacted, Map.of(), NOW);
    }

    @Test
    void thePositionOfAnotherTopicIsRefused() {
        assertThatThrownBy(() -> resumed(Optional.of(Position.Topic.of("payments", Uuid.randomUuid())), Map.of(0, 1L)))
                .hasMessage("The position belongs to another topic than orders");
    }

    @Test
    void aStartThatIsNoPositionHasNoGap() {
        assertThat(StartPlan.of(new StreamStart.Beginning(), ORDERS, Map.of(), NOW))
                .isEqualTo(plan(0, 20));
        assertThat(StartPlan.of(new StreamStart.End(), ORDERS, Map.of(), NOW)).isEqualTo(plan(55, 30));
        assertThat(StartPlan.of(new StreamStart.Offset(5), ORDERS, Map.of(), NOW))
                .isEqualTo(plan(5, 20));
        assertThat(StartPlan.of(new StreamStart.Offset(40), ORDERS, Map.of(), NOW))
                .isEqualTo(plan(40, 30));
        assertThat(StartPlan.of(new StreamStart.Time(1), ORDERS, Map.of(1, 22L), NOW))
                .isEqualTo(plan(55, 22));
    }

    private static StartPlan resumed(Optional<Position.Topic> topic, Map<Integer, Long> offsets) {
        return StartPlan.of(new StreamStart.Resumed(Position.of(topic, offsets)), ORDERS, Map.of(), NOW);
    }

    private static StartPlan plan(long first, long second) {
        return new StartPlan(Map.of(0, first, 1, second), Map.of(), 0, Optional.empty());
    }

    private static StartPlan plan(long first, long second, boolean recreated, Move... moves) {
        return new StartPlan(
                Map.of(0, first, 1, second),
                Map.of(),
                0,
                Optional.of(new Gap(recreated ? Gap.Cause.TOPIC_RECREATED : Gap.Cause.RECORDS_GONE, List.of(moves))));
    }
}
