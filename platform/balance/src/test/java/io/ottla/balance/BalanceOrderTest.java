package io.ottla.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BalanceOrderTest {
    /** Commands of earlier releases send these names. */
    @Test
    void ordersKeepTheirNamesOnTheWire() {
        assertThat(Stream.of("execute", "cancel", "drain", "uncordon", "unpin")
                        .flatMap(name -> BalanceOrder.named(name).stream()))
                .containsExactly(BalanceOrder.values());
        assertThat(BalanceOrder.named("EXECUTE")).isEmpty();
    }
}
