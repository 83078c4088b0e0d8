package io.ottla.protocol.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UsageTableTest {
    private static final long LATER_MS = UsageTable.IDLE_MS + 1;

    @Test
    void forgetsAnIdleRateUnlessItsWindowsStillHoldUsage() {
        for (int windowSeconds : List.of(1, 3_600)) {
            Windows windows = new Windows(11, windowSeconds);
            UsageTable<String, WindowedRate> table =
                    new UsageTable<>(() -> new WindowedRate(windows), WindowedRate::isAtRest);
            WindowedRate first = table.of("first", 0);
            first.charge(1_000, 10, 0);

            table.of("second", LATER_MS);

            assertThat(table.of("first", LATER_MS) == first).isEqualTo(windowSeconds > 1);
        }
    }

    @Test
    void forgetsAnIdleBucketOnlyWhenItIsFullAgain() {
        for (int partitions : List.of(100, 10_000)) {
            Windows windows = new Windows(11, 1);
            UsageTable<String, MutationBucket> table =
                    new UsageTable<>(() -> new MutationBucket(windows), MutationBucket::isAtRest);
            MutationBucket first = table.of("first", 0);
            first.charge(partitions, 1, 0);

            table.of("second", LATER_MS);

            assertThat(table.of("first", LATER_MS) == first).isEqualTo(partitions > 100);
        }
    }

    @Test
    void keepsAMeterThatIsStillUsed() {
        UsageTable<String, Object> table = new UsageTable<>(Object::new, (meter, nowMs) -> true);
        Object first = table.of("first", 0);
        table.of("first", UsageTable.IDLE_MS);

        table.of("second", LATER_MS);

        assertThat(table.of("first", LATER_MS)).isSameAs(first);
    }

    @Test
    void evictsOnlyTheOldestMetersBeyondItsCapacity() throws Exception {
        Sizes.ofLimit("quota.UsageTable", "CAPACITY", (clients, within) -> {
            UsageTable<Integer, Object> table = new UsageTable<>(Object::new, (meter, nowMs) -> true);
            List<Object> meters = IntStream.range(0, clients)
                    .mapToObj(client -> table.of(client, 0))
                    .toList();

            int oldestKept = within ? 0 : clients - UsageTable.CAPACITY;
            assertThat(table.of(oldestKept, 0)).as("of %d clients", clients).isSameAs(meters.get(oldestKept));
            if (!within) {
                assertThat(table.of(oldestKept - 1, 0)).isNotSameAs(meters.get(oldestKept - 1));
            }
        });
    }
}
