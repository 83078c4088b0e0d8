package io.ottla.streams.operator;

import static io.ottla.streams.operator.WindowedCounts.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.operator.WindowedCounts.Kind;
import io.ottla.streams.operator.WindowedCounts.Results;
import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.kafka.streams.KeyValue;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Under at least once, the replay after a kill may count a record twice, but no window ends with less than it has. */
class ReplayedWindowsProperties {
    private static final int SEEDS = Integer.getInteger("ottla.seeds", 60);
    private static final int RECORDS = 120;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aReplayCountsNoWindowTooLow(Kind kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            check(new WindowedCounts(kind, Results.values()[seed % 3]), seed);
        }
    }

    /** A cache is flushed at the close; a cache or the buffer of suppress has lost a right window; a replayed session ends after the stream time. */
    @ParameterizedTest
    @CsvSource({"HOPPING, 740", "SLIDING, 414", "SLIDING, 469", "SESSION, 658"})
    void rareCases(Kind kind, int seed) {
        check(new WindowedCounts(kind, Results.values()[seed % 3]), seed);
    }

    private void check(WindowedCounts counts, int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        boolean onDisk = seed % 10 == 0;
        boolean keepsFiles = seed % 20 == 0;
        Map<String, Object> settings = new HashMap<>(Map.of(
                "__emit.interval.ms.kstreams.windowed.aggregation__",
                0L,
                "statestore.cache.max.bytes",
                List.of(0, 1000, 3000).get(random.nextInt(3)),
                "enable.transactional.statestores",
                !keepsFiles && random.nextBoolean(),
                "default.dsl.store",
                onDisk ? "rocksDB" : "in_memory"));
        List<KeyValue<String, Long>> input = input(random);
        int committed = random.nextInt(5) == 0 ? 0 : random.nextInt(RECORDS / 2);
        Path files = folder.resolve("killed" + seed);

        RunningTask killed = RunningTask.start(counts.builder(), files, settings);
        pipe(killed, input.subList(0, committed));
        killed.commit();
        var commits = killed.task.offsets();
        int checkpoint = killed.sentTo("counts-changelog").size();
        pipe(killed, input.subList(committed, committed + random.nextInt(RECORDS - committed)));
        killed.close();

        List<String> results = new ArrayList<>(killed.output());
        try (var next = RunningTask.start(counts.builder(), keepsFiles ? files : folder.resolve("" + seed), settings)) {
            next.task.stop();
            next.host.now = killed.host.now;
            next.task.keepWindowsFor(commits.values());
            var changes = killed.sentTo("counts-changelog");
            next.restore("counts", changes.subList(keepsFiles ? checkpoint : 0, changes.size()));
            if (counts.results() == Results.SUPPRESSED) {
                next.restore("held-store", killed);
            }
            commits.forEach(next.task::resume);
            next.task.start();
            pipe(next, input.subList(committed, input.size()));
            next.commit();
            results.addAll(next.output());

            Map<String, Long> right = undisturbed(counts, input);
            Map<String, Long> last = lastOf(results);
            String what = "seed " + seed + ", " + counts + ", " + settings;
            assertThat(right).isNotEmpty();
            right.forEach((window, count) ->
                    assertThat(last.get(window)).as("%s in %s", window, what).isGreaterThanOrEqualTo(count));
            if (counts.results() != Results.UPDATES) {
                for (String result : next.output()) {
                    lastOf(List.of(result))
                            .forEach((window, count) -> assertThat(count)
                                    .as("a final result of %s in %s", window, what)
                                    .isGreaterThanOrEqualTo(right.getOrDefault(window, 0L)));
                }
            }
        }
    }

    /** Records are out of order within the grace. The last one closes all windows. */
    private static List<KeyValue<String, Long>> input(Random random) {
        List<KeyValue<String, Long>> input = new ArrayList<>();
        long time = 10 * MINUTE;
        while (input.size() < RECORDS) {
            time += random.nextInt(15) * 1000L;
            input.add(KeyValue.pair("k" + random.nextInt(3), time - random.nextInt(10) * 1000L));
        }
        input.add(KeyValue.pair("end", time + 10 * MINUTE));
        return input;
    }

    /** The final results. */
    private Map<String, Long> undisturbed(WindowedCounts counts, List<KeyValue<String, Long>> input) {
        try (var task = RunningTask.start(
                new WindowedCounts(counts.kind(), Results.ON_CLOSE).builder(),
                folder,
                Map.of("default.dsl.store", "in_memory", "__emit.interval.ms.kstreams.windowed.aggregation__", 0L))) {
            pipe(task, input);
            return lastOf(task.output());
        }
    }

    private static void pipe(RunningTask task, List<KeyValue<String, Long>> records) {
        task.host.now = 1000 * MINUTE;
        task.host.killable = true;
        records.forEach(record -> task.pipe("in", record.key, "v", record.value));
    }

    private static Map<String, Long> lastOf(List<String> results) {
        Map<String, Long> last = new TreeMap<>();
        for (String result : results) {
            String[] words = result.split("=", -1);
            last.put(words[0], Long.valueOf(words[1]));
        }
        return last;
    }
}
