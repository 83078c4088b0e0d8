package io.ottla.integration.mirror;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A plugin that adds a line to {@code noted.file} for each record that a consumer reads from {@code noted.topic}. */
public final class NotedReads implements ConsumerInterceptor<byte[], byte[]> {
    private String topic = "";
    private Path file = Path.of("");

    /** Writes a jar with this class, since a flow's plugins do not see the class path of the tests. */
    static void pack(Path jar) throws IOException {
        String name = NotedReads.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = requireNonNull(NotedReads.class.getResourceAsStream("/" + name))) {
            out.putNextEntry(new JarEntry(name));
            in.transferTo(out);
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {
        topic = String.valueOf(settings.get("noted.topic"));
        file = Path.of(String.valueOf(settings.get("noted.file")));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
        List<String> lines = new ArrayList<>();
        records.records(topic).forEach(record -> lines.add(record.partition() + "@" + record.offset()));
        try {
            Files.write(file, lines, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
}
