package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

class GraceBufferTest {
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
            IntStream.range(0, 4000).forEach(time -> task.pipe("in", "k", "v", time / 2));
            long skipped = counters.getPerfContext().getInternalDeleteSkippedCount();
            counters.setPerfLevel(PerfLevel.DISABLE);
            assertThat(task.output()).hasSize(3980);
            assertThat(skipped).isLessThan(4000);
        }
    }
}
