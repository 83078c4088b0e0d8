package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** After the first compaction, one file has most of these keys. */
    @ParameterizedTest
    @ValueSource(ints = {400_000, 4_000_000})
    @EnabledOnOs(OS.LINUX)
    void aLookUpReadsAFewBlocksHoweverManyKeysThereAre(int keys, @TempDir Path folder) throws IOException {
        var context = new MockProcessorContext<Void, Void>(new Properties(), new TaskId(0, 0), folder.toFile());
        KeyValueStore<String, Long> store = Stores.keyValueStoreBuilder(
                        Stores.persistentKeyValueStore("counts"), Serdes.String(), Serdes.Long())
                .build();
        store.init(context.getStateStoreContext(), store);
        try {
            LongStream.range(0, keys).forEach(number -> store.put(key(number), 1L));
            store.commit(Map.of());
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> gauges(context, "compaction-pending").sum()
                                    + gauges(context, "num-running-compactions").sum()
                            == 0);

            long before = bytesReadByThisThread();
            LongStream.range(0, 1_000)
                    .forEach(number ->
                            assertThat(store.get(key(number * (keys / 1_000)))).isOne());

            assertThat((bytesReadByThisThread() - before) / 1_000).isLessThan(16 << 10);
        } finally {
            store.close();
        }
    }

    private static String key(long number) {
        return "user-" + new SplittableRandom(number).nextLong(10_000_000_000L);
    }

    private static long bytesReadByThisThread() throws IOException {
        return Long.parseLong(
                Files.readAllLines(Path.of("/proc/thread-self/io")).get(0).replace("rchar: ", ""));
    }

    private static LongStream gauges(MockProcessorContext<?, ?> context, String name) {
        return context.metrics().metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToLong(metric -> ((Number) metric.metricValue()).longValue());
    }
}
