package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the examples of docs/streams.md. */
@Tag("nodes")
@Tag("part:streams")
class ManualTest extends OnCluster {
    private static KafkaStreams examples(String bootstrap, String stateDir) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("lines")
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count(Materialized.as("words"))
                .toStream()
                .mapValues(count -> count.toString())
                .to("counts");
        KStream<String, String> orders = builder.stream("orders");
        KStream<String, String> payments = builder.stream("payments");
        JoinWindows window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(5));
        orders.join(payments, (order, payment) -> order + " paid by " + payment, window)
                .to("paid");
        Properties props = new Properties();
        props.put("application.id", "tour");
        props.put("bootstrap.servers", bootstrap);
        props.put("state.dir", stateDir);
        props.put("commit.interval.ms", "100");
        props.put("default.key.serde", Serdes.StringSerde.class);
        props.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(builder.build(), props);
        streams.start();
        return streams;
    }

    @Test
    void theExamplesGiveTheResultsShown() {
        List.of("lines", "counts", "orders", "payments", "paid").forEach(OnCluster::createTopic);
        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            long now = System.currentTimeMillis();
            producer.send(new ProducerRecord<>("lines", "to be or not to be"));
            producer.send(new ProducerRecord<>("payments", 0, now - 360_000, "7", "cash"));
            producer.send(new ProducerRecord<>("orders", 0, now, "7", "book"));
            producer.send(new ProducerRecord<>("payments", 0, now, "7", "card"));
        }
        try (KafkaStreams streams = examples(String.valueOf(settings.get("bootstrap.servers")), folder.toString())) {
            var query =
                    StoreQueryParameters.fromNameAndType("words", QueryableStoreTypes.<String, Long>keyValueStore());
            await(() -> Objects.equals(streams.store(query).get("be"), 2L));
            assertThat(firstRecord("counts").value()).isEqualTo("1");
            assertThat(firstRecord("paid").value()).isEqualTo("book paid by card");
        }
    }

    @Test
    void theManualShowsThisCode() throws IOException {
        String source = Files.readString(Path.of("src/test/java/io/ottla/streams/runtime/ManualTest.java"));
        List<String> blocks = Pattern.compile("(?s)```java(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/streams.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).isNotEmpty().allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block));
    }
}
