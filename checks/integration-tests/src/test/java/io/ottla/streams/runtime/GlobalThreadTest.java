package io.ottla.streams.runtime;

import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("part:streams")
class GlobalThreadTest extends OnCluster {
    @Test
    void aFailureOfOneGlobalThreadCanShutDownAllInstances() {
        settings.put("session.timeout.ms", 45_000);
        settings.put("heartbeat.interval.ms", 100);
        settings.put("default.dsl.store", "in_memory");
        createTopic(id + "-events");
        List<KafkaStreams> both = List.of(startReading(Serdes.String()), startReading(Serdes.Long()));
        await(() -> both.stream().allMatch(streams -> streams.state() == KafkaStreams.State.RUNNING));
        write("not a number");
        await(() -> both.stream().allMatch(streams -> streams.state() == KafkaStreams.State.ERROR));
    }

    private <V> KafkaStreams startReading(Serde<V> values) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id + "-events").foreach((key, value) -> {});
        builder.globalTable(id, Consumed.with(Serdes.String(), values));
        KafkaStreams streams = create(builder);
        streams.setUncaughtExceptionHandler(
                error -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
        streams.start();
        return streams;
    }
}
