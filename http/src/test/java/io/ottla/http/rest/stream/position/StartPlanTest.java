package io.ottla.http.rest.stream.position;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.http.rest.stream.position.Gap.Move;
import io.ottla.http.rest.stream.position.TopicBounds.Range;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StartPlanTest {
    private static final TopicBounds ORDERS = new TopicBounds(
            "orders", Uuid.randomUuid(), new TreeMap<>(Map.of(0, new Range(0, 55, 60), 1, new Range(20, 30, 30))));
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
    void thePositionOfAnotherTopicIsRefused() {
        assertThatThrownBy(() -> resumed(Optional.of(Position.Topic.of("payments", Uuid.randomUuid())), Map.of(0, 1L)))
                .hasMessage("The position belongs to another topic than orders");
    }

    @Test
    void aStartThatIsNoPositionHasNoGap() {
        assertThat(StartPlan.of(new StreamStart.Beginning(), ORDERS, Map.of())).isEqualTo(plan(0, 20));
        assertThat(StartPlan.of(new StreamStart.End(), ORDERS, Map.of())).isEqualTo(plan(55, 30));
        assertThat(StartPlan.of(new StreamStart.Offset(5), ORDERS, Map.of())).isEqualTo(plan(5, 20));
        assertThat(StartPlan.of(new StreamStart.Offset(40), ORDERS, Map.of())).isEqualTo(plan(40, 30));
        assertThat(StartPlan.of(new StreamStart.Time(1), ORDERS, Map.of(1, 22L)))
                .isEqualTo(plan(55, 22));
    }

    private static StartPlan resumed(Optional<Position.Topic> topic, Map<Integer, Long> offsets) {
        return StartPlan.of(new StreamStart.Resumed(Position.of(topic, offsets)), ORDERS, Map.of());
    }

    private static StartPlan plan(long first, long second) {
        return new StartPlan(Map.of(0, first, 1, second), Optional.empty());
    }

    private static StartPlan plan(long first, long second, boolean recreated, Move... moves) {
        return new StartPlan(Map.of(0, first, 1, second), Optional.of(new Gap(recreated, List.of(moves))));
    }
}
