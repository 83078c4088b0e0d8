package io.ottla.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuotaMetricsTest {
    @Test
    void clientsBeyondTheLimitAreCountedTogether() throws Exception {
        Sizes.ofLimit("metrics.QuotaMetrics", "MAX_CLIENTS", (clients, within) -> {
            QuotaMetrics metrics = new QuotaMetrics();
            IntStream.range(0, clients)
                    .forEach(id -> metrics.throttled(new QuotaMetrics.Client("q", "u", "c" + id), 1));

            assertThat(metrics.snapshot().containsKey(new QuotaMetrics.Client("q", "", "")))
                    .as("%d clients", clients)
                    .isEqualTo(!within);
            assertThat(metrics.snapshot().values().stream()
                            .mapToLong(QuotaMetrics.Throttled::count)
                            .sum())
                    .isEqualTo((long) clients);
        });
    }
}
