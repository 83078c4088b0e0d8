package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureBudgetTest {
    @Test
    void remembersOnlySoManyFailingAddresses() throws Exception {
        Sizes.ofLimit("net.FailureBudget", "MAX_ADDRESSES", (addresses, within) -> {
            FailureBudget budget = new FailureBudget(0);
            IntStream.range(0, addresses).forEach(address -> budget.record(address, true, 1_000_000, 0));

            assertThat(budget.waitNanos(0, 0) > 0)
                    .as("the first of %d waits", addresses)
                    .isEqualTo(within);
            assertThat(budget.waitNanos(addresses - 1, 0)).isPositive();
        });
    }
}
