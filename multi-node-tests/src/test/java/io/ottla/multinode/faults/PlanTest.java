package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.faults.Round.Strike;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
    @Test
    void aDrawnRunBeginsWithEveryActAndGoesOnWithPairsToo() {
        List<Round> rounds = Plan.drawn(Optional.of(200), 7);

        assertThat(rounds.subList(0, Act.values().length))
                .flatMap(Round::strikes)
                .map(Strike::act)
                .containsExactlyInAnyOrder(Act.values());
        assertThat(rounds)
                .filteredOn(round -> round.strikes().size() == 2)
                .isNotEmpty()
                .flatMap(Round::strikes)
                .allMatch(strike -> strike.act().lasts());
    }

    @Test
    void aSeedGivesTheSameRoundsHoweverLongTheRunIs() {
        assertThat(Plan.drawn(Optional.of(100), 7).subList(0, 60))
                .isEqualTo(Plan.drawn(Optional.of(60), 7))
                .isNotEqualTo(Plan.drawn(Optional.of(60), 8));
    }

    @Test
    void namedActsComeInTheirOrderAndAlone() {
        Plan plan = plan("ottla.acts", "move-all, pause@controller+kill");

        assertThat(plan.chapters())
                .flatMap(Plan.Chapter::rounds)
                .map(Round::toString)
                .containsExactly("move-all", "pause@controller+kill");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ottla.acts | pause,reboot | no 'reboot'; choose from [kill,",
                "ottla.acts | pause@leader | choose from [any, controller, other]",
                "ottla.acts | pause+move-all | cannot overlap",
                "ottla.acts | pause+pause | cannot overlap",
                "ottla.loads | stream | choose from [records,",
                "ottla.nodes | 4 | 3 or 5 nodes"
            })
    void refusesWhatItCannotRunAndNamesTheChoices(String property, String value, String message) {
        assertThatThrownBy(() -> plan(property, value)).hasMessageContaining(message);
    }

    private static Plan plan(String property, String value) {
        Properties given = new Properties();
        given.setProperty(property, value);
        return Plan.of(given);
    }
}
