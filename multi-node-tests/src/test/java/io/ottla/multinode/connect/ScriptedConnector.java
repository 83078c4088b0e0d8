package io.ottla.multinode.connect;

import io.ottla.multinode.harness.JavaClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One connector of the plugin in {@code peers/Scripted.java}, with its folder and its topic of two partitions. */
final class ScriptedConnector {
    static final int PARTITIONS = 2;

    private final String bootstrap;
    private final String name;
    private final Path dir;
    private final boolean sink;
    private int fed;

    ScriptedConnector(String bootstrap, Path parent, String name, boolean sink) throws IOException {
        this.bootstrap = bootstrap;
        this.name = name;
        this.sink = sink;
        dir = Files.createDirectories(parent.resolve(name));
    }

    ScriptedConnector withTopic() {
        JavaClients.createTopic(bootstrap, name, PARTITIONS, Map.of("max.message.bytes", sink ? "4000000" : "100000"));
        return this;
    }

    String name() {
        return name;
    }

    /** Its settings, with more given as {@code name=value}. */
    Map<String, String> config(String... more) {
        return FileCopy.plus(
                Map.of(
                        "connector.class",
                        sink ? "scripted.Scripted$Sink" : "scripted.Scripted$Source",
                        sink ? "topics" : "topic",
                        name,
                        "dir",
                        dir.toString()),
                more);
    }

    /** Adds this many records to each partition of its input. */
    void feed(int count) {
        if (sink) {
            try (var producer = JavaClients.producer(bootstrap, Map.of())) {
                values(fed, fed + count).stream()
                        .map(value -> producer.send(new ProducerRecord<>(name, value.charAt(0) - '0', null, value)))
                        .toList()
                        .forEach(JavaClients::get);
            }
        } else {
            set("available-" + (fed + count));
            var unused = dir.resolve("available-" + (fed - 10)).toFile().delete();
        }
        fed += count;
    }

    /** All records of its input. */
    List<String> input() {
        return values(0, fed);
    }

    /** All records that it has written. */
    List<String> output() {
        return sink
                ? lines("target")
                : JavaClients.readAll(bootstrap, name).stream()
                        .map(ConsumerRecord::value)
                        .toList();
    }

    /** Whether the last record of each partition was put, or acknowledged by the broker. */
    boolean hasAcceptedAll() {
        return lines("accepted").containsAll(values(fed - 1, fed));
    }

    /** Whether a sink's committed offsets are at the end of its input. */
    boolean hasCommittedAll(Admin admin) {
        return JavaClients.get(admin.listConsumerGroupOffsets("connect-" + name).partitionsToOffsetAndMetadata())
                        .values()
                        .stream()
                        .filter(offset -> offset != null && offset.offset() == fed)
                        .count()
                == PARTITIONS;
    }

    void set(String file) {
        try {
            Files.writeString(dir.resolve(file), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void clear(String file) throws IOException {
        Files.delete(dir.resolve(file));
    }

    boolean has(String file) {
        return Files.exists(dir.resolve(file));
    }

    List<String> lines(String file) {
        try {
            return has(file) ? Files.readAllLines(dir.resolve(file)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> values(int from, int to) {
        return IntStream.range(0, PARTITIONS)
                .boxed()
                .flatMap(partition -> IntStream.range(from, to).mapToObj(at -> partition + ":" + at))
                .toList();
    }

    long bytesOf(String file) {
        return dir.resolve(file).toFile().length();
    }
}
