package io.ottla.parts.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StallRuleTest {
    private static final long LIMIT_MS = 60_000;

    private final StallRule rule = new StallRule();

    @Test
    void workWithoutProgressIsStalledFromItsFirstWait() {
        rule.waiting(1_000);
        rule.waiting(30_000);
        assertThat(rule.stall(60_999, LIMIT_MS, "a leader")).isEmpty();
        assertThat(rule.stall(61_000, LIMIT_MS, "a leader")).contains(new Stall(1_000, "a leader"));
    }

    @Test
    void aProblemOutlastsRetriesAndEndsWithProgress() {
        rule.failed("refused", 1_000);
        rule.waiting(50_000);
        assertThat(rule.stall(70_000, LIMIT_MS, "a leader")).contains(new Stall(1_000, "refused"));
        rule.progressed(70_000);
        assertThat(rule.problem()).isEmpty();
        assertThat(rule.stall(129_999, LIMIT_MS, "a leader")).isEmpty();
        assertThat(rule.stall(130_000, LIMIT_MS, "a leader")).contains(new Stall(70_000, "a leader"));
    }

    @Test
    void nothingIsStalledWithoutWork() {
        rule.failed("refused", 1_000);
        rule.idle();
        rule.progressed(2_000);
        assertThat(rule.problem()).isEmpty();
        assertThat(rule.stall(1_000_000, LIMIT_MS, "a leader")).isEmpty();
    }

    @Test
    void aStallIsShownWithItsStartAndIsNeverZeroSecondsOld() {
        Stall stall = new Stall(86_400_500, "refused");
        assertThat(stall.document()).isEqualTo(Map.of("since", "1970-01-02T00:00:00Z", "reason", "refused"));
        assertThat(stall.seconds(86_490_500)).isEqualTo(90);
        assertThat(stall.seconds(0)).isEqualTo(1);
    }
}
