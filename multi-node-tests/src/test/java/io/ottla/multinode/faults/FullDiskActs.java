package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RetriableException;

/** A producer fills the disks of all nodes, and an operator frees them without more room (safety rule R13). */
final class FullDiskActs {
    private static final long LEAST_ROOM_BYTES = 24 << 20;

    /** With acks=1 the leader goes on until its own disk is full, whatever its followers do. */
    private static final Map<String, Object> ONE_TRY = Map.of("retries", 0, "enable.idempotence", false, "acks", "1");

    private FullDiskActs() {}

    static void fillAll(Scene scene, int restarted) {
        String topic = scene.createTopic("filling", scene.shuffled(scene.nodes()), Map.of());
        List<String> ownTopics = scene.nodes().stream()
                .map(node -> scene.createTopic("rest-of-" + node, List.of(node), Map.of()))
                .toList();
        // What is freed must be well above the twentieth that a full disk needs.
        long room = LEAST_ROOM_BYTES
                + scene.nodes().stream()
                                .mapToLong(node -> used(scene, node))
                                .max()
                                .orElseThrow()
                        / 2;
        scene.note("leave each disk " + (room >> 20) + " MiB");
        scene.nodes()
                .forEach(node -> scene.stage().disk(node).limit(scene.node(node).data(), used(scene, node) + room));
        try (Producer<String, String> producer =
                JavaClients.producer(scene.cluster().bootstrap(), ONE_TRY)) {
            for (int bytes : List.of(500_000, 20_000, 1_000)) {
                sendUntilFull(scene, producer, new ProducerRecord<>(topic, "x".repeat(bytes)));
            }
            // A follower may have room left for all that its full leader took. A node that gives up its reserve has
            // room again.
            scene.watch().await("a warning of each node", () -> {
                for (String own : ownTopics) {
                    for (int bytes : List.of(20_000, 1_000)) {
                        sendUntilRefused(producer, new ProducerRecord<>(own, "x".repeat(bytes)));
                    }
                }
                assertThat(scene.nodes())
                        .allSatisfy(node -> assertThat(
                                        scene.node(node).readiness().warnings().toString())
                                .contains("full_disk:"));
            });
        }

        scene.note("the controller works");
        scene.deleteTopic(scene.createTopic("entry", scene.nodes().subList(0, 1), Map.of()));
        scene.end(List.of(restarted));
        scene.start(restarted);
        int way = scene.random().nextInt(3);
        free(scene, topic, way);

        scene.watch().awaitProgress();
        if (way > 0) {
            scene.deleteTopic(topic);
        }
        ownTopics.forEach(scene::deleteTopic);
        scene.nodes().forEach(node -> scene.stage().disk(node).repair());
    }

    private static void sendUntilFull(
            Scene scene, Producer<String, String> producer, ProducerRecord<String, String> record) {
        scene.watch().await("a full disk", () -> sendUntilRefused(producer, record));
    }

    private static void sendUntilRefused(Producer<String, String> producer, ProducerRecord<String, String> record) {
        Throwable refusal = null;
        while (refusal == null) {
            refusal = catchThrowable(() -> JavaClients.get(producer.send(record)));
        }
        assertThat(refusal).isInstanceOf(RetriableException.class).isInstanceOf(KafkaStorageException.class);
    }

    private static void free(Scene scene, String topic, int way) {
        List<String> words = List.of(
                        List.of("topic", "delete", topic, "--yes"),
                        List.of("topic", "delete-records", topic, "--all", "--yes"),
                        List.of("topic", "alter", topic, "--config", "retention.ms=1", "--yes"))
                .get(way);
        scene.note(String.join(" ", words));
        Ottla.at(scene.cluster().bootstrap(), words.toArray(String[]::new)).output();
    }

    private static long used(Scene scene, int node) {
        return Folders.files(scene.node(node).data()).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }
}
