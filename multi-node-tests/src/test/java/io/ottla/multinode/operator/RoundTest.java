package io.ottla.multinode.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class RoundTest {
    private static final List<Act> ALL = List.of(Act.values());

    @Test
    void aRunBeginsWithEveryActOnce() {
        assertThat(Round.draw(ALL, 100, 7).subList(0, ALL.size()))
                .map(Round::act)
                .containsExactlyInAnyOrderElementsOf(ALL);
    }

    @Test
    void aSeedGivesTheSameRoundsHoweverLongTheRunIs() {
        assertThat(Round.draw(ALL, 100, 7).subList(0, 40))
                .isEqualTo(Round.draw(ALL, 40, 7))
                .isNotEqualTo(Round.draw(ALL, 40, 8));
    }

    @Test
    void drawsOnlyTheActsThatAreNamed() {
        assertThat(Round.draw(Act.named("pause, move-all"), 30, 7))
                .map(Round::act)
                .containsOnly(Act.PAUSE, Act.MOVE_ALL);
    }

    @Test
    void refusesAnUnknownActAndListsTheKnown() {
        assertThatThrownBy(() -> Act.named("pause,reboot")).hasMessageContainingAll("'reboot'", "swap-two");
    }
}
