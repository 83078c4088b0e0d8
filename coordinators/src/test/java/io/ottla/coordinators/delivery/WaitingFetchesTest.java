package io.ottla.coordinators.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Stall;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WaitingFetchesTest {
    private static final long MINUTE_MS = 60_000;
    private static final Supplier<Optional<String>> HOLDER = () -> Optional.of("worker-1");

    private final WaitingFetches fetches = new WaitingFetches(null, null);

    @Test
    void aPartitionAtItsLimitIsStalledWhenItHasFinishedNothingForAMinute() {
        assertThat(fetches.atLimit(tally(0), HOLDER, true, false, 0)).isEmpty();
        assertThat(fetches.atLimit(tally(1), HOLDER, true, false, MINUTE_MS)).isEmpty();
        assertThat(fetches.atLimit(tally(1), HOLDER, true, false, 2 * MINUTE_MS - 1))
                .isEmpty();

        assertThat(fetches.atLimit(tally(1), HOLDER, true, false, 2 * MINUTE_MS))
                .contains(new Stall(
                        "new records wait behind its limit of records in flight: 90 are held and 10 delayed,"
                                + " and the oldest has offset 7 and is held by worker-1",
                        MINUTE_MS));
        assertThat(fetches.atLimit(tally(1), HOLDER, false, false, 3 * MINUTE_MS))
                .isEmpty();
    }

    @Test
    void aPartitionThatIsFullOfDelaysNamesThatLimit() {
        DeliveryTally full = new DeliveryTally(7, 10_007, 0, 0, 0, 10_000, 0, 0, 1);
        assertThat(fetches.atLimit(full, Optional::empty, true, false, 0)).isEmpty();

        assertThat(fetches.atLimit(full, Optional::empty, true, false, MINUTE_MS)
                        .orElseThrow()
                        .toString())
                .contains("new records wait behind its limit of delayed records: 0 are held and 10000 delayed");
    }

    private static DeliveryTally tally(long complete) {
        return new DeliveryTally(7, 107 + complete, complete, 90, 0, 10, 0, 0, 3);
    }
}
