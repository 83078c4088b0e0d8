package io.ottla.streams.operator;

import static io.ottla.streams.operator.WindowedCounts.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The committed time of an aggregation goes with its store, whatever names its nodes get. */
class UpgradedWindowsTest {
    private static final TimeWindows WINDOWS = TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1));

    @TempDir
    Path folder;

    @Test
    void anAddedFilterOpensNoClosedWindow() {
        try (var before = start(false, false);
                var after = start(false, true)) {
            before.pipe("a", "closed", "v", MINUTE);
            before.pipe("a", "open", "v", 5 * MINUTE);
            upgrade(before, after);

            after.pipe("a", "closed", "v", MINUTE);
            after.pipe("a", "open", "v", 5 * MINUTE);

            assertThat(after.output()).containsExactly("open=vv");
        }
    }

    @Test
    void eachInputOfACogroupKeepsItsOwnTime() {
        try (var before = start(true, false);
                var after = start(true, true)) {
            before.pipe("a", "k", "v", 5 * MINUTE);
            before.pipe("b", "k", "v", 3 * MINUTE);
            upgrade(before, after);

            after.pipe("a", "closed for a", "v", 4 * MINUTE);
            after.pipe("b", "closed for b", "v", 2 * MINUTE);
            after.pipe("b", "open for b", "v", 4 * MINUTE);

            assertThat(after.output()).containsExactly("open for b=v");
        }
    }

    private static void upgrade(RunningTask before, RunningTask after) {
        before.commit();
        var commits = before.task.offsets();
        after.task.stop();
        after.task.keepWindowsFor(commits.values());
        after.restore("texts", before);
        commits.forEach(after.task::resume);
        after.task.start();
    }

    private RunningTask start(boolean cogroup, boolean filters) {
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> first = group(builder, "a", filters);
        var table = cogroup
                ? first.<String>cogroup((_, value, text) -> text + value)
                        .cogroup(group(builder, "b", filters), (_, value, text) -> text + value)
                        .windowedBy(WINDOWS)
                        .aggregate(() -> "", Materialized.as("texts"))
                : first.windowedBy(WINDOWS).reduce(String::concat, Materialized.as("texts"));
        table.toStream((window, _) -> window.key()).to("out");
        RunningTask task = RunningTask.start(
                builder, folder, Map.of("statestore.cache.max.bytes", 0, "default.dsl.store", "in_memory"));
        task.host.now = 1000 * MINUTE;
        return task;
    }

    private static KGroupedStream<String, String> group(StreamsBuilder builder, String topic, boolean filters) {
        KStream<String, String> stream = builder.stream(topic);
        return (filters ? stream.filter((_, _) -> true) : stream)
                .groupByKey(Grouped.with(topic, Serdes.String(), Serdes.String()));
    }
}
