package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalResultsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int KEYS = 20;
    private static final int WINDOWS = 100;
    /** The wall clock stands still, as it almost does while a backlog is read. */
    private static final Map<String, Object> BACKLOG = Map.of(
            "__emit.interval.ms.kstreams.windowed.aggregation__", 1000L,
            "statestore.cache.max.bytes", 10_000L,
            "metrics.recording.level", "DEBUG");

    @TempDir
    Path folder;

    /** Records are ten minutes apart, so each has a window of its own. */
    private RunningTask readBacklog(String kind, DslStoreSuppliers stores) {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> group =
                builder.<String, String>stream("in").groupByKey();
        EmitStrategy emit = EmitStrategy.onWindowClose();
        KTable<Windowed<String>, Long> counts = switch (kind) {
            case "tumbling" ->
                group.windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                        .emitStrategy(emit)
                        .count(Materialized.as(stores));
            case "sliding" ->
                group.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(MINUTE))
                        .emitStrategy(emit)
                        .count(Materialized.as(stores));
            default ->
                group.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                        .emitStrategy(emit)
                        .count(Materialized.as(stores));
        };
        counts.toStream()
                .map((window, count) -> KeyValue.pair(window.toString(), count.toString()))
                .to("out");
        RunningTask task = RunningTask.start(
                builder, folder.resolve(kind + stores.getClass().getSimpleName()), BACKLOG);
        for (int window = 1; window <= WINDOWS + 1; window++) {
            for (int key = 0; key < KEYS; key++) {
                task.pipe("in", "k" + key, "v", 10 * window * MINUTE.toMillis());
            }
        }
        return task;
    }

    private void forEachKind(Consumer<RunningTask> check) {
        for (String kind : List.of("tumbling", "sliding", "session")) {
            for (var stores : List.of(BuiltInDslStoreSuppliers.ROCKS_DB, BuiltInDslStoreSuppliers.IN_MEMORY)) {
                try (var task = readBacklog(kind, stores)) {
                    check.accept(task);
                }
            }
        }
    }

    @Test
    void eachWindowOfABacklogHasOneResultAndThenExpires() {
        forEachKind(task -> {
            task.host.now += 1000;
            task.pipe("in", "k0", "v", 10 * (WINDOWS + 1) * MINUTE.toMillis());
            assertThat(task.output().size()).isEqualTo(KEYS * WINDOWS);
            assertThat(task.output()).doesNotHaveDuplicates().allMatch(result -> result.endsWith("=1"));
            assertThat(task.metric("window-aggregate-final-emit-total")).containsExactly((double) KEYS * WINDOWS);
            task.pipe("in", "k0", "v", 10 * (WINDOWS + 1) * MINUTE.toMillis());
            task.commit();
            assertThat(task.metric("num-keys")).allMatch(keys -> keys < KEYS * WINDOWS / 4);
        });
    }

    @Test
    void aCommitLeavesNoResultThatARestoredStoreWouldLack() {
        forEachKind(task -> {
            task.commit();
            assertThat(task.output().size()).isEqualTo(KEYS * WINDOWS);
        });
    }

    @Test
    void aReplayAfterAKillCompletesTheWindowThatWasOpenAtTheCommit() {
        Map<String, Object> uncached =
                Map.of("__emit.interval.ms.kstreams.windowed.aggregation__", 0L, "statestore.cache.max.bytes", 0L);
        for (boolean keepsFiles : List.of(true, false)) {
            Path files = folder.resolve("killed" + keepsFiles);
            RunningTask killed = RunningTask.start(finalCounts(), files, uncached);
            killed.pipe("in", "k", "v", 10 * MINUTE.toMillis());
            killed.commit();
            var commits = killed.task.offsets();
            replay(killed);
            killed.close();
            try (RunningTask next =
                    RunningTask.start(finalCounts(), keepsFiles ? files : folder.resolve("other"), uncached)) {
                next.task.stop();
                if (!keepsFiles) {
                    next.task.keepWindowsFor(commits.values());
                    next.restore("counts", killed);
                }
                commits.forEach(next.task::resume);
                next.task.start();
                replay(next);
                // The changelog has the two replayed records already, and the files do not. The one before the commit
                // is not lost.
                assertThat(next.output()).first().isEqualTo("[k@600000/660000]=" + (keepsFiles ? 3 : 5));
            }
        }
    }

    private static StreamsBuilder finalCounts() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("counts"))
                .toStream()
                .map((window, count) -> KeyValue.pair(window.toString(), count.toString()))
                .to("out");
        return builder;
    }

    private static void replay(RunningTask task) {
        for (long minute : new long[] {10, 10, 20, 30, 40}) {
            task.pipe("in", "k", "v", minute * MINUTE.toMillis());
        }
    }

    @Test
    void aSuppressedWindowIsEmittedOnceWhenItCloses() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(10), Duration.ofMillis(5)))
                .reduce(String::concat)
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, value) -> window.toString())
                .to("out");
        try (var task = RunningTask.start(
                builder, folder, Map.of("statestore.cache.max.bytes", 0, "metrics.recording.level", "DEBUG"))) {
            task.pipe("in", "k", "a", 1);
            task.pipe("in", "k", "b", 14);
            task.pipe("in", "k", "c", 2);
            assertThat(task.output()).isEmpty();
            task.pipe("in", "k", "d", 15);
            assertThat(task.output()).containsExactly("[k@0/10]=ac");
            assertThat(task.metric("suppression-emit-total")).containsExactly(1.0);
        }
    }
}
