package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long FAR_AHEAD = Duration.ofDays(30).toMillis();

    @TempDir
    Path folder;

    @Test
    void aRestartEndsTheEffectOfATimestampFarAhead() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("s")
                        .withCachingDisabled())
                .toStream()
                .map((window, count) -> KeyValue.pair(window.key(), count.toString()))
                .to("out");
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "k", "v", FAR_AHEAD);
            task.commit();
        }
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            IntStream.range(0, 4).forEach(time -> task.pipe("in", "k", "v", time));
            assertThat(task.output()).containsExactly("k=1", "k=2", "k=3", "k=4");
        }
    }

    @Test
    void aVersionedTableCountsAnExpiredWriteAndTakesItAfterARestart() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as(Stores.persistentVersionedKeyValueStore("s", MINUTE)))
                .toStream()
                .to("out");
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "a", "ahead", FAR_AHEAD);
            task.pipe("in", "b", "lost", 1);
            task.commit();
            assertThat(task.metric("dropped-records-total")).containsExactly(1.0);
        }
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "b", "kept", 1);
            assertThat(task.output()).containsExactly("b=kept");
        }
    }

    @Test
    void aWriteToAnExpiredWindowIsCountedUnlessItIsRestored() {
        for (var supplier : List.of(
                Stores.inMemoryWindowStore("s", MINUTE, MINUTE, false),
                Stores.persistentWindowStore("s", MINUTE, MINUTE, false))) {
            var builder = Stores.windowStoreBuilder(supplier, Serdes.String(), Serdes.String());
            try (var task = RunningTask.withStore(
                            builder,
                            folder.resolve("a"),
                            Map.of(),
                            (store, record) -> store.put("k", "v", record.timestamp()));
                    var copy = RunningTask.withStore(builder, folder.resolve("b"), Map.of(), (store, record) -> {})) {
                task.pipe("in", "k", "v", FAR_AHEAD);
                task.pipe("in", "k", "v", 1);
                copy.restore("s", task);
                assertThat(task.metric("dropped-records-total")).containsExactly(1.0);
                assertThat(copy.metric("dropped-records-total")).containsExactly(0.0);
                assertThat(RunningTask.texts(copy.<WindowStore<?, ?>>store("s").all()))
                        .hasSize(1);
            }
        }
    }

    @Test
    void expiredWindowsStayReadableForAsLongAsTheCacheWouldHoldThem() {
        var builder = Stores.windowStoreBuilder(
                        Stores.inMemoryWindowStore("s", MINUTE, MINUTE, false), Serdes.String(), Serdes.String())
                .withCachingEnabled();
        String kibibyte = "x".repeat(1024);
        try (var task = RunningTask.withStore(
                builder, folder, Map.of(), (store, record) -> store.put("k", kibibyte, record.timestamp()))) {
            WindowStore<String, String> store = task.store("s");
            IntStream.range(0, 8_000).forEach(minute -> task.pipe("in", "k", "v", minute * MINUTE.toMillis()));
            task.commit();
            assertThat(store.fetch("k", 0)).isNotNull();
            IntStream.range(8_000, 24_000).forEach(minute -> task.pipe("in", "k", "v", minute * MINUTE.toMillis()));
            task.commit();
            assertThat(store.fetch("k", 0)).isNull();
        }
    }

    @Test
    void aBatchOfTheChangelogDeletesAndExpiresInItsOrder() {
        var builder = Stores.windowStoreBuilder(
                Stores.persistentWindowStore("s", MINUTE, MINUTE, false), Serdes.String(), Serdes.String());
        try (var task = RunningTask.withStore(
                        builder,
                        folder.resolve("a"),
                        Map.of(),
                        (store, record) -> store.put(record.key(), record.value(), record.timestamp()));
                var copy = RunningTask.withStore(builder, folder.resolve("b"), Map.of(), (store, record) -> {})) {
            task.pipe("in", "expired", "v", 1);
            task.pipe("in", "deleted", "v", FAR_AHEAD);
            task.pipe("in", "kept", "v", FAR_AHEAD);
            task.pipe("in", "deleted", null, FAR_AHEAD);
            copy.restore("s", task);
            copy.commit();
        }
        try (var copy = RunningTask.withStore(builder, folder.resolve("b"), Map.of(), (store, record) -> {})) {
            assertThat(RunningTask.texts(copy.<WindowStore<?, ?>>store("s").all()))
                    .singleElement()
                    .asString()
                    .startsWith("[kept@");
        }
    }
}
