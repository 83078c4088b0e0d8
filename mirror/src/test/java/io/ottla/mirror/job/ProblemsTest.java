package io.ottla.mirror.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProblemsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"interceptor.classes", "metric.reporters", "partition.assignment.strategy", "sasl.login.class"})
    void namesTheClassThatAClientLacks(String setting) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "localhost:9", "group.id", "g", setting, "com.example.Absent");

        Throwable failure = catchThrowable(
                () -> new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()).close());

        assertThat(Problems.describe(failure)).contains("com.example.Absent");
    }

    @Test
    void quotesNoOtherCause() {
        Throwable failure = new KafkaException("no login", new IllegalArgumentException("password=secret"));

        assertThat(Problems.describe(failure)).isEqualTo("no login (IllegalArgumentException)");
    }
}
