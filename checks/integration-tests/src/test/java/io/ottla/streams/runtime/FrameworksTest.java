package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.binder.kafka.KafkaStreamsMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.kafka.config.KafkaStreamsConfiguration;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;

@Tag("nodes")
@Tag("part:streams")
class FrameworksTest extends OnCluster {

    @Test
    void springCountsWordsAndMicrometerReadsTheMetrics() throws Exception {
        write("a b a");
        var factory = new StreamsBuilderFactoryBean(new KafkaStreamsConfiguration(settings));
        factory.afterPropertiesSet();
        Objects.requireNonNull(factory.getObject()).<String, String>stream(id)
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count(Materialized.as("store"));
        Object bean = factory;
        if (bean instanceof SmartInitializingSingleton singleton) {
            singleton.afterSingletonsInstantiated();
        }
        factory.start();
        KafkaStreams streams = Objects.requireNonNull(factory.getKafkaStreams());
        try (var binder = new KafkaStreamsMetrics(streams)) {
            awaitValue(streams, "a", 2L);
            var registry = new SimpleMeterRegistry();
            binder.bindTo(registry);
            assertThat(registry.get("kafka.stream.thread.process.total")
                            .functionCounter()
                            .count())
                    .isPositive();
        } finally {
            factory.stop();
        }
        await(() -> streams.state() == KafkaStreams.State.NOT_RUNNING);
    }
}
