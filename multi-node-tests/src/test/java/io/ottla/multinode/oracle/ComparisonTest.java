package io.ottla.multinode.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.oracle.Output.Kind;
import io.ottla.multinode.oracle.Topic.Row;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparison sees each kind of difference. A record is written as {@code partition/key/value/timestamp/header}. */
class ComparisonTest {
    private static final Flow<?> CERTAIN = new Flow<>(null, "", EnumSet.allOf(Certain.class));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "STREAM | 0/k/a/1/h 1/l/b/2/h | 1/l/b/2/h 0/k/a/1/h | false | false",
                "STREAM | 0/k/a/1/h 0/k/b/2/h | 0/k/b/2/h 0/k/a/1/h | true  | false",
                "STREAM | 0/k/a/1/h           | 0/k/a/1/h 0/k/a/1/h | true  | false",
                "STREAM | 0/k/a/1/h 0/k/b/2/h | 0/k/a/1/h           | true  | true",
                "STREAM | 0/k/a/1/h           | 1/k/a/1/h           | true  | true",
                "STREAM | 0/k/a/1/h           | 0/k/a/2/h           | true  | false",
                "STREAM | 0/k/a/1/h           | 0/k/a/1/other       | true  | false",
                "TABLE  | 0/k/a/1/h 0/k/b/2/h | 0/k/b/2/h           | false | false",
                "TABLE  | 0/k/a,b/1/h         | 0/k/a*2,b/1/h       | true  | false",
                "TABLE  | 0/k/a,b/1/h         | 0/k/a/1/h 0/k/b/1/h | true  | true",
                "COUNTS | 0/k/9/1/h           | 0/k/10/1/h          | true  | false",
                "COUNTS | 0/k/9/1/h           | 0/k/8/1/h           | true  | true"
            })
    void comparesOutputs(Kind kind, String expected, String actual, boolean differs, boolean loses) {
        Comparison comparison = new Comparison(
                List.of(new Output("out", 2, kind, CERTAIN)), topic("out", expected), topic("out", actual));

        assertThat(!comparison.differences().isEmpty()).isEqualTo(differs);
        assertThat(!comparison.losses().isEmpty()).isEqualTo(loses);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "s-changelog                 | 0/k/a/1/h 0/k/b/1/h         | 0/k/b/2/h                   | false",
                "s-changelog                 | 0/k/a/1/h                   | 0/k/b/1/h                   | true",
                "s-changelog                 | 0/k/a/1/h                   | 1/k/a/1/h                   | true",
                "s-this-join-store-changelog | 0/k0001/a/1/h 0/k0002/b/1/h | 0/k0001/b/1/h 0/k0007/a/1/h | false",
                "s-this-join-store-changelog | 0/k0001/a/1/h 0/k0002/b/1/h | 0/k0001/a/1/h               | true",
                "s-repartition               | 0/k/a/1/h 1/l/a/1/h         | 0/k/b/1/h                   | false",
                "s-repartition               | 0/k/a/1/h                   | 1/k/a/1/h                   | true"
            })
    void comparesInternalTopics(String name, String expected, String actual, boolean differs) {
        Comparison comparison = new Comparison(List.of(), topic(name, expected), topic(name, actual));

        assertThat(!comparison.differences().isEmpty()).isEqualTo(differs);
    }

    /** The header stands for the writer's stack trace. The reference has one letter, and the key "-" is null. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0/k/a/1/ottla                               | false",
                "0/k/a/1/reader 0/k/a/1/ottla                | false",
                "0/k/a/1/reader 0/k/a/1/reader 0/k/a/1/ottla | false",
                "0/-/a/1/ottla 1/-/a/1/reader                | false",
                "0/k/a/1/ottla 0/k/a/1/ottla                 | true",
                "0/k/a/1/ottla 0/k/a/1/reader                | true",
                "0/k/a/1/processor 0/k/a/1/ottla             | true",
                "0/k/a/1/reader 0/k/a/1/ottla 0/k/a/1/ottla  | true",
                "0/k/a/1/reader 0/k/a/1/ottla 0/k/a/1/reader | true",
                "0/-/a/1/reader 1/-/a/1/ottla 0/-/a/1/ottla  | true",
                "0/k/a/1/reader 1/k/a/1/ottla                | true",
                "0/k/a/1/reader 0/l/a/1/ottla                | true",
                "0/k/a/1/reader 0/k/b/1/ottla                | true",
                "0/k/a/1/reader 0/k/a/2/ottla                | true"
            })
    void onlyADeadLetterOfKafkasReaderMayBeWrittenAgain(String actual, boolean differs) {
        Comparison comparison = new Comparison(
                List.of(new Output("dead", 2, Kind.DEAD_LETTERS, CERTAIN)),
                letters(actual.contains("-") ? "0/-/a/1/reader" : "0/k/a/1/reader"),
                letters(actual));

        assertThat(!comparison.differences().isEmpty()).isEqualTo(differs);
    }

    private static Map<String, Topic> letters(String records) {
        String trace = "__streams.errors.stacktrace=";
        return topic(
                "dead",
                records.replace("processor", trace + "org.apache.kafka.streams.processor.internals.ProcessorNode")
                        .replace("reader", trace + "org.apache.kafka.streams.processor.internals.RecordDeserializer")
                        .replace("ottla", trace + "io.ottla.streams.task.InputQueue"));
    }

    @Test
    void comparesNamesPartitionCountsAndSettingsAlsoAfterAReplay() {
        Topic topic = new Topic(2, Map.of(), List.of());
        List<Map<String, Topic>> others = List.of(
                Map.of("other", topic),
                Map.of("one", new Topic(4, Map.of(), List.of())),
                Map.of("one", new Topic(2, Map.of("retention.ms", "1"), List.of())));

        assertThat(others)
                .allSatisfy(other -> assertThat(new Comparison(List.of(), Map.of("one", topic), other).losses())
                        .isNotEmpty());
    }

    private static Map<String, Topic> topic(String name, String records) {
        List<Row> rows = Stream.of(records.split(" "))
                .map(record -> record.split("/"))
                .map(parts -> new Row(
                        Integer.parseInt(parts[0]),
                        parts[1].equals("-") ? null : parts[1],
                        parts[2],
                        Long.parseLong(parts[3]),
                        List.of(parts[4])))
                .toList();
        return Map.of(name, new Topic(2, Map.of(), rows));
    }
}
