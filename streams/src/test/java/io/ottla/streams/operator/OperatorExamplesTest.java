package io.ottla.streams.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One example for the rule of each operator. The oracle compares the corners with Kafka's library. */
class OperatorExamplesTest {
    private static final Duration TEN = Duration.ofMillis(10);

    private final StreamsBuilder builder = new StreamsBuilder();

    @TempDir
    Path folder;

    /** Each input is "topic key value time". Without a cache every update shows. */
    private List<String> run(String... inputs) {
        try (var task = RunningTask.start(builder, folder, Map.of("statestore.cache.max.bytes", 0))) {
            for (String input : inputs) {
                String[] words = input.split(" ");
                task.pipe(words[0], words[1], words[2].equals("null") ? null : words[2], Long.parseLong(words[3]));
            }
            return task.output();
        }
    }

    private KGroupedStream<String, String> grouped() {
        return builder.<String, String>stream("in").groupByKey();
    }

    private static void print(KTable<Windowed<String>, String> table) {
        table.toStream((window, value) -> window.toString()).to("out");
    }

    @Test
    void aHoppingWindowTakesRecordsUntilItCloses() {
        print(grouped()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(TEN).advanceBy(TEN.dividedBy(2)))
                .reduce(String::concat));
        assertThat(run("in k a 7", "in k b 12", "in k c 8"))
                .containsExactly("[k@0/10]=a", "[k@5/15]=a", "[k@5/15]=ab", "[k@10/20]=b", "[k@5/15]=abc");
    }

    @Test
    void aSlidingWindowEndsAtEachRecordAndStartsAfterIt() {
        print(grouped()
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(TEN))
                .reduce(String::concat));
        assertThat(run("in k a 20", "in k b 25")).containsExactly("[k@10/20]=a", "[k@21/31]=b", "[k@15/25]=ab");
    }

    @Test
    void anAggregatorThatChangesItsArgumentPutsNoLateRecordIntoItsRightWindow() {
        Serde<StringBuilder> texts = Serdes.serdeFrom(
                (topic, text) -> text == null ? null : text.toString().getBytes(UTF_8),
                (topic, bytes) -> bytes == null ? null : new StringBuilder(new String(bytes, UTF_8)));
        print(grouped()
                .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(TEN, TEN))
                .aggregate(StringBuilder::new, (key, value, all) -> all.append(value), Materialized.with(null, texts))
                .mapValues(StringBuilder::toString));
        assertThat(run("in k a 25", "in k b 20"))
                .containsExactly("[k@15/25]=a", "[k@15/25]=ab", "[k@10/20]=b", "[k@21/31]=a");
    }

    @Test
    void aRecordBetweenTwoSessionsMergesThem() {
        print(grouped()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(TEN, TEN.multipliedBy(2)))
                .reduce(String::concat));
        assertThat(run("in k a 0", "in k b 20", "in k c 10"))
                .containsExactly("[k@0/0]=a", "[k@20/20]=b", "[k@0/0]=null", "[k@20/20]=null", "[k@0/20]=abc");
    }

    @Test
    void anOuterJoinEmitsARecordAloneOnlyWhenItsWindowHasClosed() {
        builder.<String, String>stream("left")
                .outerJoin(
                        builder.<String, String>stream("right"),
                        (left, right) -> left + "+" + right,
                        JoinWindows.ofTimeDifferenceWithNoGrace(TEN))
                .to("out");
        assertThat(run(
                        "left k a 0",
                        "left j b 1",
                        "right k c 10",
                        "right i d 12",
                        "left h e 30",
                        "left g f 29",
                        "left f g 50"))
                .containsExactly("k=a+c", "j=b+null", "i=null+d", "g=f+null", "h=e+null");
    }

    @Test
    void aTableJoinDeletesItsResultWithEitherRow() {
        builder.<String, String>table("left")
                .join(builder.<String, String>table("right"), String::concat)
                .toStream()
                .to("out");
        assertThat(run("left k a 0", "right k b 1", "left k c 2", "right k null 3"))
                .containsExactly("k=ab", "k=cb", "k=null");
    }

    @Test
    void aTimeLimitEmitsTheLastUpdateOfAKey() {
        builder.table("in", Consumed.with(Serdes.String(), Serdes.String()))
                .suppress(Suppressed.untilTimeLimit(TEN, Suppressed.BufferConfig.unbounded()))
                .toStream()
                .to("out");
        assertThat(run("in k a 0", "in k b 9", "in j c 10")).containsExactly("k=b");
    }
}
