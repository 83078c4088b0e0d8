package io.ottla.streams.operator;

import static io.ottla.streams.operator.WindowedCounts.MINUTE;
import static org.apache.kafka.streams.kstream.Suppressed.BufferConfig.unbounded;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.operator.WindowedCounts.Kind;
import io.ottla.streams.operator.WindowedCounts.Results;
import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.state.SessionStore;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A restart ends the effect of a timestamp that is ahead of the wall clock, and opens no window that has had its result. */
class TimeAheadTest {
    private static final long NOW = 1000 * MINUTE;
    private static final Map<String, Object> SETTINGS = Map.of(
            "__emit.interval.ms.kstreams.windowed.aggregation__",
            0L,
            "statestore.cache.max.bytes",
            0,
            "default.dsl.store",
            "in_memory");

    @TempDir
    Path folder;

    static Stream<WindowedCounts> aggregations() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Results.values()).map(results -> new WindowedCounts(kind, results)));
    }

    @ParameterizedTest
    @MethodSource("aggregations")
    void recordsOfThePresentCountAgainAndNoFinalResultIsRepeated(WindowedCounts counts) {
        for (boolean keepsStores : List.of(false, true)) {
            List<String> results = afterRestart(counts, keepsStores, new long[] {-10, 30, 50}, -10, -5, -5, -1);

            assertThat(results).anyMatch(result -> result.startsWith("-5 ") && result.endsWith("=2"));
            if (counts.results() == Results.UPDATES) {
                assertThat(results).anyMatch(result -> result.matches("-10 .*=2"));
            } else {
                assertThat(results).isNotEmpty().allMatch(result -> result.matches("-5 .*=2"));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("aggregations")
    void theFirstRecordMayBeTheWrongOne(WindowedCounts counts) {
        assertThat(afterRestart(counts, false, new long[] {50}, -5, -1)).anyMatch(result -> result.matches("-5 .*=1"));
    }

    @ParameterizedTest
    @MethodSource("aggregations")
    void aStreamThatIsAlwaysAheadOpensNoClosedWindow(WindowedCounts counts) {
        assertThat(afterRestart(counts, false, new long[] {10, 20, 30}, 10, 20, 30, 40))
                .anyMatch(result -> result.matches("30 .*=2"))
                .noneMatch(result -> result.matches(counts.results() == Results.UPDATES ? "10 .*" : "[12]0 .*"));
    }

    /** The key "old" has a session that the wrong record closes. Only an update may add to it. */
    @ParameterizedTest
    @EnumSource(Results.class)
    void sessionsWithinTheGapOfTheLastGoodRecordCount(Results results) {
        StreamsBuilder builder = new StreamsBuilder();
        var counts = builder.<String, String>stream("in")
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(10)))
                .emitStrategy(
                        results == Results.ON_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate())
                .count(Materialized.<String, Long, SessionStore<Bytes, byte[]>>as("counts")
                        .withRetention(Duration.ofDays(1)));
        (results == Results.SUPPRESSED ? counts.suppress(Suppressed.untilWindowCloses(unbounded())) : counts)
                .toStream((window, _) -> window.key())
                .filter((_, count) -> count != null)
                .mapValues(count -> "" + count)
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        try (var task = RunningTask.start(builder, folder, SETTINGS)) {
            task.host.now = NOW;
            task.pipe("in", "old", "v", NOW - 1);
            pipe(task, 50);
            restart(task, task);

            task.pipe("in", "old", "v", NOW);
            pipe(task, 0, 1, 5, 9, 30);

            assertThat(task.output()).contains("0=1", "1=1", "5=1", "9=1");
            assertThat(task.output())
                    .filteredOn(result -> result.startsWith("old"))
                    .containsExactly(results == Results.UPDATES ? "old=2" : "old=1");
        }
    }

    /** The results of the second run. Each record has its minute, counted from now, as its time and its key. */
    private List<String> afterRestart(WindowedCounts counts, boolean keepsStores, long[] before, long... after) {
        try (var first = RunningTask.start(counts.builder(), folder, SETTINGS);
                var other = RunningTask.start(counts.builder(), folder, SETTINGS)) {
            pipe(first, before);
            RunningTask next = keepsStores ? first : other;
            restart(first, next);
            pipe(next, after);
            return next.output();
        }
    }

    private static void restart(RunningTask first, RunningTask next) {
        var commits = first.task.offsets();
        next.task.stop();
        next.host.now = NOW;
        next.task.keepWindowsFor(commits.values());
        if (next != first) {
            next.task.stores().keySet().forEach(store -> next.restore(store, first));
        }
        commits.forEach(next.task::resume);
        next.task.start();
        next.sent.clear();
    }

    private static void pipe(RunningTask task, long... minutes) {
        task.host.now = NOW;
        for (long minute : minutes) {
            task.pipe("in", "" + minute, "v", NOW + minute * MINUTE);
            task.commit();
        }
    }
}
