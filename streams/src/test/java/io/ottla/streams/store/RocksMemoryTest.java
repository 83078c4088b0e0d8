package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("part:streams")
class RocksMemoryTest {
    private static final int STORES = 24;
    private static final int VALUE_BYTES = 4096;

    /** Each store gets less than its own write buffer holds, so only the shared budget can cause flushes. */
    @Test
    void storesWithTwiceTheBudgetOfDataStayWithinIt(@TempDir Path folder) {
        var context = new MockProcessorContext<Void, Void>(new Properties(), new TaskId(0, 0), folder.toFile());
        var storeContext = context.getStateStoreContext();
        List<KeyValueStore<Long, byte[]>> stores = new ArrayList<>();
        try {
            for (int i = 0; i < STORES; i++) {
                KeyValueStore<Long, byte[]> store = Stores.keyValueStoreBuilder(
                                Stores.persistentKeyValueStore("store-" + i), Serdes.Long(), Serdes.ByteArray())
                        .build();
                store.init(storeContext, store);
                stores.add(store);
            }
            long budget = gauges(context, "block-cache-capacity").max().orElseThrow();
            long keys = 2 * budget / STORES / VALUE_BYTES;
            LongStream.range(0, keys).forEach(key -> stores.forEach(store -> store.put(key, new byte[VALUE_BYTES])));
            assertThat(gauges(context, "cur-size-active-mem-table").sum()).isBetween(1L, budget);

            stores.forEach(store -> store.commit(Map.of()));
            for (KeyValueStore<Long, byte[]> store : stores) {
                LongStream.range(0, keys)
                        .forEach(key -> assertThat(store.get(key)).hasSize(VALUE_BYTES));
            }
            // A cache for each store would hold a twelfth of the budget. Pinned entries may exceed it a little.
            assertThat(gauges(context, "block-cache-usage").max().orElseThrow())
                    .isBetween(budget / 2, budget + budget / 10);
        } finally {
            stores.forEach(KeyValueStore::close);
        }
    }

    private static LongStream gauges(MockProcessorContext<?, ?> context, String name) {
        return context.metrics().metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue());
    }
}
