package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A source connector that has copied a file to a topic and stored its position. */
record ConnectorData(Path file) {
    private static final String NAME = "lines";

    static ConnectorData write(OttlaProcess node, Path folder) throws IOException {
        Plugins.installFileConnectors(Plugins.of(node));
        JavaClients.createTopic(node.bootstrap(), NAME, 1, Map.of());
        ConnectorData data = new ConnectorData(Files.createFile(folder.resolve("lines.txt")));
        Path settings = Files.write(
                folder.resolve("lines.properties"),
                List.of(
                        "name=" + NAME,
                        "connector.class=FileStreamSource",
                        "value.converter=org.apache.kafka.connect.storage.StringConverter",
                        "topic=" + NAME,
                        "file=" + data.file));
        Scripts.overHttp(node, "connect", "create", settings.toString());
        data.assertCopies(node, "before");
        String position = "\"position\":" + Files.size(data.file);
        await().untilAsserted(() ->
                assertThat(Scripts.overHttp(node, "connect", "offsets", NAME)).containsIgnoringWhitespaces(position));
        return data;
    }

    /** Checks that the connector starts by itself and goes on at its position. */
    void assertWhole(OttlaProcess node) throws IOException {
        assertCopies(node, "after");
    }

    private void assertCopies(OttlaProcess node, String phase) throws IOException {
        List<String> more =
                IntStream.range(0, 1_000).mapToObj(line -> phase + " " + line).toList();
        List<String> all = Files.readAllLines(Files.write(file, more, StandardOpenOption.APPEND));
        await().untilAsserted(() -> assertThat(JavaClients.readAll(node.bootstrap(), NAME))
                .extracting(ConsumerRecord::value)
                .isEqualTo(all));
    }
}
