package io.ottla.streams.runtime.earlier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparedSettingsTest {
    private final Properties settings = new Properties();

    SparedSettingsTest() {
        settings.putAll(Map.of(
                "application.id", "app",
                "bootstrap.servers", "unused.invalid:9092",
                "built.in.metrics.version", "0.10.0-2.4",
                "consumer.enable.metrics.push", "false",
                "client.tag.zone", "a"));
    }

    @Test
    void anInstanceTakesSettingsThatChangeNoResult(@TempDir Path state) throws IOException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            settings.putAll(Map.of(
                    "bootstrap.servers",
                    "localhost:" + silent.getLocalPort(),
                    "state.dir",
                    state.toString(),
                    "rack.aware.assignment.strategy",
                    "other",
                    "rack.aware.assignment.tags",
                    "row"));

            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
                assertThat(streams.state()).isEqualTo(KafkaStreams.State.CREATED);
            }
        }
    }

    @Test
    void rightSettingsStayAndNoMetricsArePushed() {
        assertThat(SparedSettings.config(settings).originals())
                .containsEntry("client.tag.zone", "a")
                .containsEntry("enable.metrics.push", false);
    }

    @Test
    void otherMistakesAreRefused() {
        settings.put("processing.guarantee", "twice");

        assertThatThrownBy(() -> SparedSettings.config(settings)).hasMessageContaining("processing.guarantee");
    }
}
