package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A record whose input is committed leaves the buffer of a join, and its result waits in the cache of a count. */
class ReleasedEntriesTest {
    @TempDir
    Path folder;

    private static StreamsBuilder counting(boolean grace) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        KStream<String, String> joined = grace
                ? in.leftJoin(
                        builder.table(
                                "table",
                                Materialized.<String, String>as(
                                        Stores.persistentVersionedKeyValueStore("t", Duration.ofDays(1)))),
                        (value, row) -> value,
                        Joined.<String, String, String>as("j").withGracePeriod(Duration.ofMillis(10)))
                : in.leftJoin(
                        builder.<String, String>stream("other"),
                        (value, other) -> value,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)));
        joined.groupByKey()
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to("out");
        return builder;
    }

    private RunningTask start(boolean grace, String name) {
        RunningTask task = RunningTask.start(counting(grace), folder.resolve(name), Map.of());
        task.host.killable = true;
        return task;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillBeforeTheCommitLosesNoResult(boolean grace) {
        try (RunningTask killed = start(grace, "killed");
                RunningTask next = start(grace, "next")) {
            killed.pipe("in", "early", "v", 100);
            killed.commit();
            killed.pipe("in", "later", "v", 200);
            assertThat(killed.output()).isEmpty();
            next.task.stores().keySet().forEach(store -> next.restore(store, killed));
            next.pipe("in", "later", "v", 200);
            next.commit();
            assertThat(next.output()).containsExactly("early=1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitDeletesWhatHasLeftAndNothingLeavesTwice(boolean grace) {
        try (RunningTask first = start(grace, "first");
                RunningTask next = start(grace, "next")) {
            first.pipe("in", "a", "v", 100);
            first.pipe("in", "b", "v", 200);
            first.pipe("in", "c", "v", 300);
            first.commit();
            assertThat(first.output()).containsExactly("a=1", "b=1");
            next.task.stores().keySet().forEach(store -> next.restore(store, first));
            next.pipe("in", "d", "v", 400);
            next.commit();
            assertThat(next.output()).containsExactly("c=1");
        }
    }

    @Test
    void aSuppressedKeyThatReturnsDuringACommitStaysInTheChangelog() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in").suppress(Suppressed.untilTimeLimit(Duration.ofMillis(10), BufferConfig.unbounded()));
        try (RunningTask task = RunningTask.start(builder, folder, Map.of("statestore.cache.max.bytes", 0))) {
            task.host.killable = true;
            task.pipe("in", "a", "v", 100);
            task.pipe("in", "b", "v", 200);
            task.task.flushCaches();
            task.pipe("in", "a", "v", 300);
            task.commit();
            assertThat(task.sent)
                    .filteredOn(record -> record.topic().contains("SUPPRESS"))
                    .extracting(record -> Utils.utf8(record.key()) + (record.value() == null ? " left" : " waits"))
                    .containsExactly("b waits", "a waits", "b left");
        }
    }
}
