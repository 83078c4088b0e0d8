package io.ottla.protocol.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Sizes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UsageTableTest {
    @Test
    void evictsOnlyTheOldestMetersBeyondItsCapacity() throws Exception {
        Sizes.ofLimit("quota.UsageTable", "CAPACITY", (clients, within) -> {
            UsageTable<Integer, Object> table = new UsageTable<>(Object::new);
            List<Object> meters =
                    IntStream.range(0, clients).mapToObj(table::of).toList();

            int oldestKept = within ? 0 : clients - UsageTable.CAPACITY;
            assertThat(table.of(oldestKept)).as("of %d clients", clients).isSameAs(meters.get(oldestKept));
            if (!within) {
                assertThat(table.of(oldestKept - 1)).isNotSameAs(meters.get(oldestKept - 1));
            }
        });
    }
}
