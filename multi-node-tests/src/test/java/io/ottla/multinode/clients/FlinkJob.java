package io.ottla.multinode.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One run of {@code peers/FlinkCopy.java}, in a folder of its own. */
record FlinkJob(String bootstrap, String name, Path dir, PeerProcess process) {
    /** Flink's start takes 10 s of CPU, and it waits between its restarts. */
    static final Duration WITHIN = Duration.ofMinutes(4);

    static void createTopics(String bootstrap, String name) {
        JavaClients.createTopic(bootstrap, name + "-in", 3, Map.of());
        JavaClients.createTopic(bootstrap, name + "-out", 3, Map.of());
    }

    static FlinkJob start(
            Peers peers, String bootstrap, String name, String naming, String sinkUid, String... settings) {
        Path dir = peers.folder("flink-" + name);
        List<String> arguments = new ArrayList<>(List.of(bootstrap, name, naming, sinkUid));
        arguments.addAll(List.of(settings));
        return new FlinkJob(
                bootstrap,
                name,
                dir,
                peers.startSource(
                        dir, "flink", List.of("-Xmx768m"), "FlinkCopy.java", arguments.toArray(String[]::new)));
    }

    /** The setting that restores this checkpoint or savepoint. */
    static String from(Path state) {
        return "execution.state-recovery.path=" + state.toUri();
    }

    /** The values of the input's first records. */
    static List<String> values(int count) {
        return IntStream.range(0, count).mapToObj(number -> "order-" + number).toList();
    }

    void feed(int from, int to) {
        try (var producer = JavaClients.producer(bootstrap, Map.of())) {
            values(to).subList(from, to).stream()
                    .map(value -> producer.send(new ProducerRecord<>(name + "-in", value, value)))
                    .toList()
                    .forEach(JavaClients::get);
        }
    }

    /** The committed values of the output. */
    List<String> output() {
        return JavaClients.readAll(bootstrap, name + "-out").stream()
                .map(ConsumerRecord::value)
                .sorted()
                .toList();
    }

    /** Waits until the output has each of the first records once. */
    void awaitOutput(int count) {
        await().atMost(WITHIN)
                .pollInterval(Duration.ofSeconds(1))
                .failFast("the job has ended", () -> !process.isAlive())
                .ignoreExceptions()
                .until(() -> output().size() >= count);
        assertThat(output()).isEqualTo(values(count).stream().sorted().toList());
    }

    /** The newest checkpoint that is complete. */
    Optional<Path> lastCheckpoint() {
        return children(dir.resolve("checkpoints").toFile())
                .flatMap(FlinkJob::children)
                .filter(checkpoint -> new File(checkpoint, "_metadata").exists())
                .max(Comparator.comparing(
                        checkpoint -> Integer.parseInt(checkpoint.getName().substring("chk-".length()))))
                .map(File::toPath);
    }

    /** Returns the savepoint. */
    Path stopWithSavepoint() throws IOException {
        Files.writeString(dir.resolve("stop"), "");
        awaitEnd();
        assertThat(process.log()).contains("The savepoint is");
        return children(dir.resolve("savepoints").toFile())
                .findAny()
                .orElseThrow()
                .toPath();
    }

    void awaitEnd() {
        await().atMost(WITHIN).until(() -> !process.isAlive());
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }
}
