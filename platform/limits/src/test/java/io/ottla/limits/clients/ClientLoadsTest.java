package io.ottla.limits.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientLoadsTest {
    private long nowNanos;
    private final ClientLoads loads = new ClientLoads(() -> nowNanos);

    private ClientLoads.Meter meter(String clientId) {
        return loads.meter(ClientKey.of(ClientKey.KAFKA, "User:ann", clientId), "10.0.0.7", "librdkafka 2.8");
    }

    private void pass(int seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void aHeavyClientGetsARowBesideAnyNumberOfLightOnes() {
        IntStream.range(0, 5_000).forEach(id -> meter("old-" + id).answered(100, 10, false, nowNanos));
        ClientLoads.Meter heavy = meter("heavy");

        for (int second = 0; second < 120; second++) {
            pass(1);
            heavy.answered(1_000_000, 50, second % 2 == 0, nowNanos);
            for (int id = 0; id < 100; id++) {
                meter("new-" + second + "-" + id).answered(100, 10, false, nowNanos);
            }
        }

        List<ClientLoad> all = loads.all();
        assertThat(all).hasSizeLessThanOrEqualTo(ClientLoads.MAX_ROWS + 1);
        assertThat(all).extracting(load -> load.key().clientId()).startsWith("heavy", ClientKey.OTHERS);
        assertThat(all.getFirst().perSecond().bytesIn()).isCloseTo(1_000_000, withinPercentage(5));
        assertThat(all.getFirst().perSecond().errors()).isCloseTo(0.5, withinPercentage(5));
        assertThat(all.getFirst().addresses()).containsExactly("10.0.0.7");
    }

    @Test
    void aRateEndsWithItsLoadAndAnIdleRowGoes() {
        ClientLoads.Meter batch = meter("batch");
        batch.answered(1_000_000, 0, false, nowNanos);

        pass(70);
        assertThat(loads.all().getFirst().perSecond()).isEqualTo(ClientLoad.Counts.NONE);
        pass(1_000);
        assertThat(loads.all()).isEmpty();

        batch.answered(7, 0, false, nowNanos);
        assertThat(loads.all().getFirst().total().bytesIn()).isEqualTo(7);
    }

    @Test
    void aKeyIsShortAndPrintable() {
        assertThat(ClientKey.of(ClientKey.KAFKA, "User:a\nb", "x".repeat(199) + "😀".repeat(9_000)))
                .isEqualTo(new ClientKey(ClientKey.KAFKA, "a?b", "x".repeat(199)));
        assertThat(ClientKey.of(ClientKey.KAFKA, "", "ottla-console-1-57").clientId())
                .isEqualTo("ottla-console");
    }

    @Test
    void pushedMetricsAreBoundedAndEndWithTheirClient() {
        List<ClientPushes.Value> values = Collections.nCopies(999, new ClientPushes.Value("rate", "", 1));
        ClientKey key = ClientKey.of(ClientKey.KAFKA, "User:ann", "app");

        IntStream.range(0, 25)
                .forEach(id -> loads.pushed().put(new ClientPushes.Push(key, "i" + id, values), 60_000, 1));

        assertThat(loads.pushed().all()).hasSize(20);
        assertThat(loads.pushed().omitted()).isEqualTo(25 + 5 * 999);
        pass(181);
        assertThat(loads.pushed().all()).isEmpty();
    }
}
