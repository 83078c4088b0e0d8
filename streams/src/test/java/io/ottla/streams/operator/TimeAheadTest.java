package io.ottla.streams.operator;

import static io.ottla.streams.operator.WindowedCounts.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.operator.WindowedCounts.Kind;
import io.ottla.streams.operator.WindowedCounts.Results;
import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    void recordsOfThePresentCountAgainAndClosedWindowsStayClosed(WindowedCounts counts) {
        for (boolean keepsStores : List.of(false, true)) {
            List<String> results = afterRestart(counts, keepsStores, new long[] {-10, 30, 50}, -10, -5, -5, -1);

            assertThat(results).noneMatch(result -> result.startsWith("-10 "));
            assertThat(results).anyMatch(result -> result.startsWith("-5 ") && result.endsWith("=2"));
            if (counts.results() != Results.UPDATES) {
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
                .noneMatch(result -> result.matches("[12]0 .*"));
    }

    /** The results of the second run. Each record has its minute, counted from now, as its time and its key. */
    private List<String> afterRestart(WindowedCounts counts, boolean keepsStores, long[] before, long... after) {
        try (var first = RunningTask.start(counts.builder(), folder, SETTINGS);
                var other = RunningTask.start(counts.builder(), folder, SETTINGS)) {
            pipe(first, before);
            var commits = first.task.offsets();
            RunningTask next = keepsStores ? first : other;
            next.task.stop();
            next.host.now = NOW;
            next.task.keepWindowsFor(commits.values());
            if (!keepsStores) {
                next.task.stores().keySet().forEach(store -> next.restore(store, first));
            }
            commits.forEach(next.task::resume);
            next.task.start();
            next.sent.clear();
            pipe(next, after);
            return next.output();
        }
    }

    private static void pipe(RunningTask task, long... minutes) {
        task.host.now = NOW;
        for (long minute : minutes) {
            task.pipe("in", "" + minute, "v", NOW + minute * MINUTE);
            task.commit();
        }
    }
}
