package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerlessEntryTest {
    @ParameterizedTest
    @CsvSource({
        "UP, 3, false, UP",
        "UP, 2, true, JOINING",
        "UP, 0, true, JOINING",
        "UP, -1, false, JOINING",
        "OUTSIDE, 0, false, OUTSIDE"
    })
    void onlyAMemberAtLevelThreeIsAWayIn(Standing told, int level, boolean refused, Standing taken) {
        assertThat(BrokerlessEntry.refusal(told, level).isPresent()).isEqualTo(refused);
        assertThat(BrokerlessEntry.standing(told, level)).isEqualTo(taken);
    }
}
