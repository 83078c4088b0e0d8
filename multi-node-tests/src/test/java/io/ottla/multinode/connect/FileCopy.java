package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A file and the topic that a file source copies it to. */
record FileCopy(String bootstrap, String topic, Path file) {
    static FileCopy create(String bootstrap, String topic, Path dir) throws IOException {
        JavaClients.createTopic(bootstrap, topic, 1, Map.of());
        return new FileCopy(bootstrap, topic, Files.createFile(dir.resolve(topic + ".txt")));
    }

    /** The source's settings, with more given as {@code name=value}. */
    Map<String, String> source(String... more) {
        return plus(Map.of("connector.class", "FileStreamSource", "file", file.toString(), "topic", topic), more);
    }

    /** The settings of a sink that copies the topic to a second file. */
    Map<String, String> sink(String... more) {
        return plus(Map.of("connector.class", "FileStreamSink", "file", file + ".out", "topics", topic), more);
    }

    void append(String... lines) throws IOException {
        Files.write(file, List.of(lines), StandardOpenOption.APPEND);
    }

    List<String> values() {
        return JavaClients.readAll(bootstrap, topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    void awaitTopic(String... lines) {
        await().untilAsserted(() -> assertThat(values()).containsExactly(lines));
    }

    void awaitSink(String... lines) {
        await().untilAsserted(() -> assertThat(Path.of(file + ".out")).exists().hasContent(String.join("\n", lines)));
    }

    static Map<String, String> plus(Map<String, String> base, String... more) {
        Map<String, String> all = new HashMap<>(base);
        for (String setting : more) {
            String[] parts = setting.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return all;
    }
}
