package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A source connector that has copied a file to a topic and stored its position.
 *
 * @param file relative to the working directory, because the connector stores its name
 */
record ConnectorData(Path file) {
    private static final String NAME = "lines";

    static NodeSettings enable(NodeSettings settings) {
        return settings.with("ottla.connect.offset.flush.interval.ms", "200");
    }

    /** Puts the plugin and the file where the fixture's connector looks for them. */
    static ConnectorData install(Fixture fixture) throws IOException {
        Plugins.installFileConnectors(Files.createDirectories(fixture.folder().resolve("node/plugins")));
        Path folder = Path.of("target/fixtures", fixture.release().label());
        Files.createDirectories(folder);
        return new ConnectorData(Files.write(folder.resolve("lines.txt"), lines("before")));
    }

    static void write(OttlaProcess node, Fixture fixture) throws IOException {
        ConnectorData data = install(fixture);
        JavaClients.createTopic(node.bootstrap(), NAME, 1, Map.of());
        Path settings = Files.write(
                fixture.folder().resolve("lines.properties"),
                List.of(
                        "name=" + NAME,
                        "connector.class=FileStreamSource",
                        "value.converter=org.apache.kafka.connect.storage.StringConverter",
                        "topic=" + NAME,
                        "file=" + data.file));
        Scripts.overHttp(node, "connect", "create", settings.toString());
        data.assertCopied(node);
        String position = "\"position\":" + Files.size(data.file);
        await().untilAsserted(() ->
                assertThat(Scripts.overHttp(node, "connect", "offsets", NAME)).containsIgnoringWhitespaces(position));
    }

    /** Checks that the connector starts by itself and goes on at its position. */
    void assertWhole(OttlaProcess node) throws IOException {
        Files.write(file, lines("after"), StandardOpenOption.APPEND);
        assertCopied(node);
    }

    private void assertCopied(OttlaProcess node) throws IOException {
        List<String> all = Files.readAllLines(file);
        await().untilAsserted(() -> assertThat(JavaClients.readAll(node.bootstrap(), NAME))
                .extracting(ConsumerRecord::value)
                .isEqualTo(all));
    }

    private static List<String> lines(String phase) {
        return IntStream.range(0, 1_000).mapToObj(line -> phase + " " + line).toList();
    }
}
