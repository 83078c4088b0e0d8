package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

class GraceBufferTest {
    private static final int KEYS = 50;

    @TempDir
    Path folder;

    private RunningTask join(long graceMs) {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> table = builder.table(
                "table", Materialized.as(Stores.persistentVersionedKeyValueStore("t", Duration.ofDays(1))));
        builder.<String, String>stream("in")
                .leftJoin(
                        table,
                        (value, row) -> value + "+" + row,
                        Joined.<String, String, String>as("j").withGracePeriod(Duration.ofMillis(graceMs)))
                .to("out");
        return RunningTask.start(builder, folder, Map.of());
    }

    @Test
    void recordsWaitForALateRowAndLeaveInTimeOrderAlsoAfterARestart() {
        try (var task = join(10)) {
            task.pipe("in", "k", "second", 25);
            task.pipe("in", "k", "first", 20);
            task.pipe("in", null, "keyless", 25);
            task.pipe("table", "k", "row", 22);
            assertThat(task.output()).containsExactly("null=keyless+null");
            task.commit();
        }
        try (var task = join(10)) {
            task.pipe("in", "k", "waits", 35);
            task.pipe("in", "k", "due", 25);
            task.pipe("in", "k", "late", 21);
            assertThat(task.output()).containsExactly("k=first+null", "k=second+row", "k=due+row", "k=late+null");
        }
    }

    @ParameterizedTest
    @CsvSource({"new, k=v+new", ", k=v+null"})
    void theNewestRowOutlastsALateOneAndCompaction(String newest, String joined) {
        List<ProducerRecord<byte[], byte[]>> changelog;
        try (var task = join(0)) {
            task.pipe("table", "k", "old", 10);
            task.pipe("table", "k", newest, 20);
            task.pipe("table", "k", "corrected", 10);
            changelog = task.sentTo("-t-changelog");
        }
        folder = folder.resolve("elsewhere");
        try (var task = join(0)) {
            task.restore("t", changelog.subList(changelog.size() - 1, changelog.size()));
            task.pipe("in", "k", "v", 30);
            assertThat(task.output()).containsExactly(joined);
        }
    }

    @Test
    void aRefusedWriteIsNotLogged() {
        try (var task = join(0)) {
            long later = Duration.ofDays(2).toMillis();
            task.pipe("table", "k", "row", 10);
            task.pipe("table", "other", "row", later);
            task.pipe("table", "k", "again", 10);
            assertThat(task.<VersionedKeyValueStore<String, String>>store("t").delete("k", 20))
                    .isNull();
            assertThat(task.sentTo("-t-changelog"))
                    .extracting(ProducerRecord::timestamp)
                    .containsExactly(10L, later);
        }
    }

    /** Kafka's library and earlier releases log a refused write, and compaction then leaves only that one. */
    @Test
    void aRestoreKeepsARowThatIsOlderThanTheHistory() {
        try (var task = join(0)) {
            long later = Duration.ofDays(2).toMillis();
            task.restore(
                    "t",
                    List.of(
                            new ProducerRecord<>("t", 0, later, Utils.utf8("other"), Utils.utf8("row")),
                            new ProducerRecord<>("t", 0, 10L, Utils.utf8("k"), Utils.utf8("old"))));
            task.pipe("in", "k", "v", later);
            assertThat(task.output()).containsExactly("k=v+old");
        }
    }

    /** Kafka's library and earlier releases log what they refuse, and an input that serves as the changelog has it too. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRestoreDoesNotChangeARowByAWriteThatWasRefused(int seed) {
        Random random = new Random(seed);
        long hour = Duration.ofHours(1).toMillis();
        List<ProducerRecord<byte[], byte[]>> input = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            byte[] key = Utils.utf8("k" + (i < KEYS ? i : random.nextInt(KEYS)));
            long time = i < KEYS ? 0 : Math.max(0, i - random.nextInt(2) * random.nextInt(60)) * hour;
            byte[] value = i >= KEYS && random.nextInt(4) == 0 ? null : Utils.utf8("v" + i);
            input.add(new ProducerRecord<>("table", 0, time, key, value));
        }
        List<String> live;
        try (var task = join(0)) {
            input.forEach(task::pipe);
            live = rows(task);
        }
        folder = folder.resolve("elsewhere");
        try (var task = join(0)) {
            task.restore("t", input);
            assertThat(rows(task)).isEqualTo(live);
        }
    }

    @Test
    void aRestoreKeepsTheWritesThatARestartHasAllowed() {
        List<ProducerRecord<byte[], byte[]>> changelog = new ArrayList<>();
        try (var task = join(0)) {
            task.pipe("table", "k0", "old", 10);
            task.pipe("table", "k1", "old", 10);
            task.pipe("table", "k2", "far ahead", Duration.ofDays(2).toMillis());
            task.commit();
            changelog.addAll(task.sentTo("-t-changelog"));
        }
        List<String> live;
        try (var task = join(0)) {
            task.pipe("table", "k0", "new", 20);
            task.pipe("table", "k1", null, 20);
            changelog.addAll(task.sentTo("-t-changelog"));
            live = rows(task);
        }
        folder = folder.resolve("elsewhere");
        try (var task = join(0)) {
            task.restore("t", changelog);
            assertThat(rows(task)).isEqualTo(live).startsWith("new", "none");
        }
    }

    private static List<String> rows(RunningTask task) {
        VersionedKeyValueStore<String, String> store = task.store("t");
        return IntStream.range(0, KEYS)
                .mapToObj(key -> store.get("k" + key))
                .map(row -> row == null ? "none" : row.value())
                .toList();
    }

    /** Far more bytes wait than the heap holds of them, and some records are larger than that. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void recordsLeaveOnceAndInTimeOrderFromALargeBuffer(int seed) {
        Random random = new Random(seed);
        NavigableMap<String, Long> waiting = new TreeMap<>();
        List<String> expected = new ArrayList<>();
        long streamTime = 0;
        try (var task = join(300)) {
            for (int i = 0; i < 2000; i++) {
                long time = 10_000 + i + (random.nextInt(200) == 0 ? 400 : -random.nextInt(350));
                String key = time + "-" + (10_000 + i);
                key = "0".repeat(12 - key.length()) + key;
                task.pipe("in", key, "v".repeat(random.nextInt(100) == 0 ? 200_000 : random.nextInt(2000)), time);
                streamTime = Math.max(streamTime, time);
                waiting.put(key, time);
                while (!waiting.isEmpty() && waiting.firstEntry().getValue() <= streamTime - 300) {
                    expected.add(waiting.pollFirstEntry().getKey());
                }
                if (random.nextInt(300) == 0) {
                    task.commit();
                }
            }
            assertThat(task.sentTo("out"))
                    .extracting(record -> Utils.utf8(record.key()))
                    .isEqualTo(expected);
        }
    }

    @Test
    void theChangelogHasTheTimeOfSending() {
        try (var task = join(10)) {
            task.pipe("in", "k", "v", 20);
            task.pipe("in", "k", "v", 30);
            assertThat(task.sentTo("Buffer-changelog")).hasSize(3).allMatch(record -> record.timestamp() == null);
        }
    }

    @Test
    void theWorkForARecordDoesNotGrowWithThoseThatHaveLeft() throws Exception {
        RocksDB.loadLibrary();
        try (var task = join(10);
                RocksDB counters = RocksDB.open(folder.resolve("counters").toString())) {
            // The counters belong to the thread, so any database shows them.
            counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
            counters.getPerfContext().reset();
            task.pipe("table", "k", "row", 0);
            IntStream.range(0, 4000).forEach(time -> task.pipe("in", "k", "v", time / 2));
            long skipped = counters.getPerfContext().getInternalDeleteSkippedCount();
            long seeks = counters.getPerfContext().getSeekOnMemtableCount();
            counters.setPerfLevel(PerfLevel.DISABLE);
            assertThat(task.output()).hasSize(3980);
            assertThat(skipped).isLessThan(4000);
            assertThat(seeks)
                    .as("seeks: one in the table for each record, and few in the buffer")
                    .isLessThan(4100);
        }
    }
}
