package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DowningPatienceTest {
    @ParameterizedTest
    @CsvSource({
        "1500, CONTROLLER, false, 1500",
        "1500, NEXT_CONTROLLER, false, 3000",
        "1500, OTHER_NODE, false, 10500",
        "1500, NOTHING, false, 30000",
        "1500, CONTROLLER, true, 10500",
        "1500, OTHER_NODE, true, 30000",
        "1500, NOTHING, true, 30000",
        "9000, CONTROLLER, false, 9000",
        "9000, NOTHING, false, 180000"
    })
    void aSilentMemberIsDownedOnlyAfterTheTimeThatItsDependantsBear(
            long silenceMs, DowningPatience.Waiting waiting, boolean starting, long borneMs) {
        DowningPatience patience = new DowningPatience(silenceMs);
        long missedForMs = borneMs - silenceMs;

        assertThat(patience.isOver(missedForMs - 1, waiting, starting)).isFalse();
        assertThat(patience.isOver(missedForMs, waiting, starting)).isTrue();
    }
}
