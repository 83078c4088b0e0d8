package io.ottla.limits.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {
    private final List<String> lines = new ArrayList<>();

    @Test
    void writesAFewLinesASecondAndTellsHowManyItDidNot() {
        RateLimitedLog log = new RateLimitedLog(lines::add);
        for (int i = 0; i < 100; i++) {
            log.warn(TimeUnit.SECONDS.toNanos(1), "bad");
        }
        assertThat(lines).hasSize(5);

        log.warn(TimeUnit.SECONDS.toNanos(2), "bad again");

        assertThat(lines).hasSize(6).endsWith("bad again (95 similar warnings suppressed)");
    }

    @Test
    void writesOneLineAMinuteAndCountsAll() {
        RateLimitedLog log = RateLimitedLog.onceAMinute(lines::add);
        for (int second = -30; second <= 30; second++) {
            log.warn(TimeUnit.SECONDS.toNanos(second), "at " + second);
        }

        assertThat(lines).containsExactly("at -30", "at 30 (59 similar warnings suppressed)");
        assertThat(log.count()).isEqualTo(61);
    }
}
