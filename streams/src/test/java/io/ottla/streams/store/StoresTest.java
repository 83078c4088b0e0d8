package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.VersionedKeyQuery;
import org.apache.kafka.streams.query.WindowKeyQuery;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoresTest {
    private static <S extends StateStore> S open(StoreBuilder<S> builder, Path folder) {
        S store = builder.build();
        store.init(
                new org.apache.kafka.streams.processor.api.MockProcessorContext<Void, Void>(
                                new Properties(), new TaskId(0, 0), folder.toFile())
                        .getStateStoreContext(),
                store);
        return store;
    }

    @Test
    void windowStoresAgreeWithAModel(@TempDir Path folder) {
        Duration retention = Duration.ofSeconds(100);
        for (var supplier : List.of(
                Stores.inMemoryWindowStore("w", retention, retention, false),
                Stores.persistentWindowStore("w", retention, retention, false))) {
            var store = open(Stores.windowStoreBuilder(supplier, Serdes.String(), Serdes.Integer()), folder);
            Map<String, NavigableMap<Long, Integer>> model = new HashMap<>();
            Random random = new Random(1);
            long newest = 0;
            for (int i = 0; i < 500; i++) {
                String key = List.of("", "a", "a\0", "ab").get(random.nextInt(4));
                long start = 1000L * (i + random.nextInt(150));
                newest = Math.max(newest, start);
                store.put(key, i, start);
                var windows = model.computeIfAbsent(key, unused -> new TreeMap<>());
                windows.put(start, i);
                var live = windows.tailMap(newest - retention.toMillis(), false);
                assertThat(values(store.fetch(key, 0, Long.MAX_VALUE))).containsExactlyElementsOf(live.values());
                assertThat(values(store.backwardFetch(key, 0, Long.MAX_VALUE)))
                        .containsExactlyElementsOf(live.descendingMap().values());
            }
            store.close();
        }
    }

    @Test
    void aWindowQueryShowsNoTimestampThatTheFilesLack(@TempDir Path folder) {
        Duration day = Duration.ofDays(1);
        var store = open(
                Stores.timestampedWindowStoreBuilder(
                        Stores.persistentWindowStore("w", day, day, false), Serdes.String(), Serdes.Integer()),
                folder);
        store.put("k", ValueAndTimestamp.make(7, 5), 0);

        WindowKeyQuery<String, Integer> query =
                WindowKeyQuery.withKeyAndWindowStartRange("k", Instant.EPOCH, Instant.EPOCH);
        assertThat(values(store.query(query, PositionBound.unbounded(), new QueryConfig(false))
                        .getResult()))
                .containsExactly(7);
        store.close();
    }

    private static List<Integer> values(WindowStoreIterator<Integer> windows) {
        return Cursor.drain(windows).stream().map(entry -> entry.value).toList();
    }

    @Test
    void aVersionedStoreKeepsItsHistoryThroughSweeps(@TempDir Path folder) {
        var store = open(
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore("v", Duration.ofMillis(100)),
                        Serdes.String(),
                        Serdes.Integer()),
                folder);
        store.put("idle", 7, 0);
        for (int i = 0; i <= 3000; i++) {
            store.put("k", i, 10L * i);
        }
        assertThat(store.get("idle")).isEqualTo(new VersionedRecord<>(7, 0));
        assertThat(store.get("k", 29_905)).isEqualTo(new VersionedRecord<>(2990, 29_900));
        assertThat(store.get("k", 29_899)).isNull();
        assertThat(queryAsOf(store, 30_000)).isEqualTo(new VersionedRecord<>(3000, 30_000));
        assertThat(queryAsOf(store, 29_905)).isEqualTo(new VersionedRecord<>(2990, 29_900, 29_910));
        assertThat(queryAsOf(store, 29_899)).isNull();
        assertThat(store.put("k", 1, 29_995)).isEqualTo(30_000);
        assertThat(store.put("k", 1, 5)).isEqualTo(VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT);
        store.close();
    }

    private static VersionedRecord<Integer> queryAsOf(StateStore store, long timeMs) {
        var query = VersionedKeyQuery.<String, Integer>withKey("k").asOf(Instant.ofEpochMilli(timeMs));
        return store.query(query, PositionBound.unbounded(), new QueryConfig(false))
                .getResult();
    }

    @Test
    void anLruStoreEvictsTheLeastRecentlyUsedKey(@TempDir Path folder) {
        var store = open(Stores.keyValueStoreBuilder(Stores.lruMap("l", 2), Serdes.String(), Serdes.Integer()), folder);
        store.put("a", 1);
        store.put("b", 2);
        assertThat(store.get("a")).isEqualTo(1);
        store.put("c", 3);
        assertThat(Cursor.drain(store.all())).isEqualTo(List.of(KeyValue.pair("a", 1), KeyValue.pair("c", 3)));
    }

    @Test
    void windowChangelogKeysHaveTheKnownBytes() {
        assertThat(HexFormat.of().formatHex(ChangelogKeys.ofWindow(Bytes.wrap(new byte[] {0x6b}), 0x1a289d13940L, 2)))
                .isEqualTo("6b000001a289d1394000000002");
    }
}
