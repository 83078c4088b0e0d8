package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.scala.kstream.KGroupedStream;
import org.apache.kafka.streams.scala.kstream.KTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.Function1;
import scala.collection.Iterable;
import scala.jdk.javaapi.CollectionConverters;

/** Kafka's Scala DSL, called from Java. Its counts of streams cast the table to an internal class. */
@Tag("nodes")
@Tag("part:streams")
@SuppressWarnings("deprecation") // Kafka 4.3 deprecates its Scala DSL, which applications still use.
class ScalaDslTest extends OnCluster {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration DAY = Duration.ofDays(1);

    @Test
    void countsWordsInEveryWay() {
        write("a b a");
        StreamsBuilder builder = new StreamsBuilder();
        Function1<String, Iterable<String>> split = line -> CollectionConverters.asScala(List.of(line.split(" ")));
        KGroupedStream<String, String> words = new org.apache.kafka.streams.scala.StreamsBuilder(builder)
                .stream(id, Consumed.with(TEXT, TEXT))
                        .flatMapValues(split)
                        .groupBy((key, word) -> word, Grouped.with("words", TEXT, TEXT));
        KTable<String, Object> counts = words.count(Materialized.as("store"));
        report(words.windowedBy(TimeWindows.ofSizeWithNoGrace(DAY)).count(Materialized.as("days")), "days");
        report(
                words.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(DAY)).count(Materialized.as("sessions")),
                "sessions");
        report(counts, "counts");

        KafkaStreams streams = start(builder);

        awaitValue(streams, "a", 2L);
        for (String output : List.of("counts", "days", "sessions")) {
            assertThat(firstRecord(id + "." + output).value()).isIn("1", "2");
        }
    }

    private void report(KTable<?, Object> counts, String output) {
        createTopic(id + "." + output);
        counts.inner()
                .toStream((key, count) -> output)
                .filter((key, count) -> count != null)
                .mapValues(count -> count.toString())
                .to(id + "." + output, Produced.with(TEXT, TEXT));
    }
}
