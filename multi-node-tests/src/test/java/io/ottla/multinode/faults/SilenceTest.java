package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.workload.Load.Client;
import io.ottla.multinode.workload.Load.Work;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SilenceTest {
    private static final Client BUSY = new Client(Work.RECORDS, "busy");
    private static final Client STUCK = new Client(Work.READS, "stuck");

    private final Silence silence = new Silence(3);
    private long looks;

    @Test
    void failsWhenOneClientStandsStillAndNoNodeSaysWhy() {
        look(3, 7, true);

        assertThatThrownBy(() -> look(1, 7, true)).hasMessageContaining("stuck stood still");
    }

    @Test
    void aWarningOrAStepBeginsTheCountAnew() {
        assertThatCode(() -> {
                    look(3, 7, true);
                    look(5, 7, false);
                    look(2, 7, true);
                    look(3, 8, true);
                })
                .doesNotThrowAnyException();
    }

    private void look(int times, long stepsOfStuck, boolean allSeemWell) {
        for (int look = 0; look < times; look++) {
            silence.look(Map.of(BUSY, looks++, STUCK, stepsOfStuck), () -> allSeemWell);
        }
    }
}
