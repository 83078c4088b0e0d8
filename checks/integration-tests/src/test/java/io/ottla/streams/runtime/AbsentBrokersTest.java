package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance starts while no broker answers. */
@Tag("system")
@Tag("part:streams")
class AbsentBrokersTest extends OnCluster {
    @ParameterizedTest
    @CsvSource({"processing.guarantee, exactly_once_v2", "group.protocol, streams"})
    void aThreadWithoutTasksWaitsLongerThanTheTaskTimeout(String setting, String value) {
        write("a");
        cluster.stopBroker(1);
        settings.putAll(Map.of(setting, value, "task.timeout.ms", 0, "max.block.ms", 3000));
        AtomicInteger attempts = new AtomicInteger();
        intercept("getProducer", (client, arguments) -> {
            attempts.incrementAndGet();
            return null;
        });
        KafkaStreams streams;
        try {
            streams = start(counter());
            await(() -> attempts.get() > 1 || failure.isDone());
        } finally {
            cluster.startBroker(1);
        }
        assertThat(failure).isNotDone();
        awaitValue(streams, "a", 1L);
    }
}
