package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedFailuresTest {
    private final RepeatedFailures failures = new RepeatedFailures(3);

    @Test
    void theThirdFailureOnOneRecordEndsRestartsIfOthersWereWrittenAgain() {
        assertThat(failures.failed(at(0, 99), false)).isEmpty();
        assertThat(failures.failed(at(91, 91), true)).isEmpty();
        assertThat(failures.failed(null, true)).isEmpty();
        assertThat(failures.failed(at(91, 91), false)).get().asString().contains("3 times");
    }

    @Test
    void outagesOtherRecordsAndALimitOfZeroKeepRestarting() {
        RepeatedFailures moving = new RepeatedFailures(3);
        RepeatedFailures endless = new RepeatedFailures(0);
        for (int run = 0; run < 10; run++) {
            assertThat(failures.failed(at(7, 7), run == 0)).isEmpty();
            assertThat(moving.failed(at(run, run), true)).isEmpty();
            assertThat(endless.failed(at(7, 7), true)).isEmpty();
        }
    }

    private static Culprit at(long first, long last) {
        return new Culprit("", List.of(new Culprit.Span("t-0", first, last)));
    }
}
