package io.ottla.streams.oracle;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;

/** Sends windowed keys through every kind of sink, and lists their partitions. Odd seeds use sessions. */
final class WindowedKeysScenario {
    private WindowedKeysScenario() {}

    static String run(int seed, String directory) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "app",
                "state.dir",
                directory,
                "default.dsl.store",
                "in_memory",
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        Serde<String> text = Serdes.String();
        try (var driver = new TopologyTestDriver(topology(seed % 2 == 1), settings)) {
            SentPartitions partitions = new SentPartitions(driver);
            var input = driver.createInputTopic("in", text.serializer(), text.serializer());
            for (int i = 0; i < 24; i++) {
                input.pipeInput("k" + i % 3, "v", 7L * i);
            }
            return partitions.toString();
        }
    }

    private static Topology topology(boolean sessions) {
        Serde<String> text = Serdes.String();
        Serde<Windowed<String>> keys = sessions
                ? WindowedSerdes.sessionWindowedSerdeFrom(String.class)
                : WindowedSerdes.timeWindowedSerdeFrom(String.class, 10);
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> grouped =
                builder.<String, String>stream("in").groupByKey(Grouped.with(text, text));
        KTable<Windowed<String>, String> table = sessions
                ? grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10)))
                        .reduce(String::concat)
                : grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                        .reduce(String::concat);
        KStream<Windowed<String>, String> stream = table.toStream(Named.as("windows"));
        stream.to("given", Produced.with(keys, text));
        stream.to((key, value, context) -> "chosen", Produced.with(keys, text));
        stream.repartition(Repartitioned.with(keys, text).withName("explicit"));
        stream.groupBy((key, value) -> key, Grouped.with("stream", keys, text)).count();
        stream.selectKey((key, value) -> key).toTable(Named.as("rekeyed"), Materialized.with(keys, text));
        table.groupBy(KeyValue::pair, Grouped.with("table", keys, text)).count();
        return builder.build().addSink("sink", "added", keys.serializer(), text.serializer(), "windows");
    }
}
