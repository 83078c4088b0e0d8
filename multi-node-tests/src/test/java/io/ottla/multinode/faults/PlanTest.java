package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.faults.Round.Strike;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanTest {
    @Test
    void aDrawnRunBeginsWithEveryActAndGoesOnWithPairsToo() {
        List<Round> rounds = Plan.drawn(Optional.of(200), 7);

        assertThat(rounds.subList(0, Act.faults().size()))
                .flatMap(Round::strikes)
                .map(Strike::act)
                .containsExactlyInAnyOrderElementsOf(Act.faults());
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
    void aMixUpgradesAndRaisesTheLevelOnceAndHasHalfOfTheRest() {
        for (long seed = 0; seed < 50; seed++) {
            Mix mix = Mix.of(seed, 1_000);
            List<Act> acts = mix.rounds().stream()
                    .flatMap(round -> round.strikes().stream())
                    .map(Strike::act)
                    .toList();

            assertThat(acts).startsWith(Act.UPGRADE).containsOnlyOnce(Act.UPGRADE, Act.RAISE_LEVEL);
            assertThat(Set.copyOf(acts))
                    .hasSizeBetween(
                            2 + Act.faults().size() / 2, 3 + Act.faults().size() / 2);
            assertThat(mix.loads()).filteredOn(Mix.PARTS::contains).hasSizeBetween(4, 5);
            assertThat(mix.loads().get(0)).isIn(Loads.RECORDS, Loads.PLAIN);
            assertThat(mix.rounds()).startsWith(Mix.of(seed, 10).rounds().toArray(Round[]::new));
        }
    }

    @Test
    void everyTwoPartsMeetInTheMixesOfSomeSeeds() {
        List<List<Loads>> mixes = LongStream.range(0, 40)
                .mapToObj(seed -> Mix.of(seed, 1).loads())
                .toList();

        for (Loads one : Mix.PARTS) {
            assertThat(mixes).anyMatch(loads -> !loads.contains(one));
            assertThat(Mix.PARTS)
                    .allMatch(other -> mixes.stream().anyMatch(loads -> loads.containsAll(List.of(one, other))));
        }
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

    @ParameterizedTest
    @CsvSource({", 3, true", ", 4, false", "false, 2, false", "true, 8, true"})
    void theMixedRunIsEasedBelowFourCoresUnlessTheOptionSaysOtherwise(String option, int cores, boolean eased) {
        Properties given = new Properties();
        Optional.ofNullable(option).ifPresent(value -> given.setProperty("ottla.eased", value));

        assertThat(Plan.isEased(given, cores)).isEqualTo(eased);
    }

    @Test
    void theLineThatRepeatsAMixedRunSaysWhetherItWasEased() {
        Properties given = new Properties();
        given.setProperty("ottla.eased", "false");
        assertThat(Plan.mixed(given).eased()).isFalse();
        assertThat(Plan.mixed(given).command()).endsWith(" EASED=false");

        given.setProperty("ottla.eased", "yes");
        assertThatThrownBy(() -> Plan.mixed(given)).hasMessage("EASED is true or false, not 'yes'");
    }

    private static Plan plan(String property, String value) {
        Properties given = new Properties();
        given.setProperty(property, value);
        return Plan.of(given);
    }
}
