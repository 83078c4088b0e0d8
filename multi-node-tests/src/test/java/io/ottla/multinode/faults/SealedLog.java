package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** An idle topic of one partition with three sealed segments and three replicas. The node that an act is about leads it. */
final class SealedLog {
    static final int SEALED_SEGMENTS = 3;

    static final int RECORDS = 35;
    private static final int RECORD_BYTES = 100_000;

    private final Scene scene;
    private final int node;
    private final String topic;
    private final List<Integer> replicas;
    private long start;
    private int written;

    private SealedLog(Scene scene, String topic, List<Integer> replicas) {
        this.scene = scene;
        this.node = replicas.get(0);
        this.topic = topic;
        this.replicas = replicas;
    }

    /** An empty topic with these settings, whose only replica is on this node. */
    static SealedLog soleAndEmpty(Scene scene, int node, Map<String, String> settings) {
        return new SealedLog(scene, scene.createTopic("sole", List.of(node), settings), List.of(node));
    }

    /** Creates the topic, and writes to it. */
    static SealedLog on(Scene scene, int node) {
        List<Integer> replicas = new ArrayList<>(List.of(node));
        replicas.addAll(scene.shuffled(scene.others(node)).subList(0, 2));
        Map<String, String> settings =
                Map.of("min.insync.replicas", "2", "segment.bytes", "1048576", "file.delete.delay.ms", "0");
        SealedLog log = new SealedLog(scene, scene.createTopic("sealed", replicas, settings), replicas);
        log.append(RECORDS);
        log.awaitEqualReplicas();
        return log;
    }

    String topic() {
        return topic;
    }

    TopicPartition partition() {
        return new TopicPartition(topic, 0);
    }

    /** Writes so many more records. */
    void append(int records) {
        try (Producer<String, String> producer =
                JavaClients.producer(scene.cluster().bootstrap(), Map.of())) {
            for (int end = written + records; written < end; written++) {
                JavaClients.get(producer.send(new ProducerRecord<>(topic, value(written))));
            }
        }
    }

    /** The nodes with a replica, its own first. */
    List<Integer> holders() {
        return replicas;
    }

    /** The file of a sealed segment on a node, counted from 0. */
    Path sealedSegment(int holder, int index) {
        return segments(holder).get(index);
    }

    /** Waits until its node leads. */
    void awaitLeader() {
        scene.awaitLeader(partition(), node);
    }

    void assertReadable() {
        List<ConsumerRecord<String, String>> records =
                JavaClients.readAll(scene.cluster().bootstrap(), topic);
        assertThat(records.stream()
                        .filter(record -> record.value().equals(value(record.offset())))
                        .map(ConsumerRecord::offset))
                .as("offsets of the intact records of %s", topic)
                .isEqualTo(LongStream.range(start, written).boxed().toList());
    }

    /** A reader begins before these steps, and gets all records at the latest after them. */
    void assertReadableAfter(Runnable steps) {
        CompletableFuture<Void> reader =
                CompletableFuture.runAsync(this::assertReadable, task -> new Thread(task).start());
        steps.run();
        scene.watch().await("the end of the reader", () -> assertThat(reader).isDone());
        JavaClients.get(reader);
    }

    void deleteBefore(long offset) {
        try (Admin admin = JavaClients.admin(scene.cluster().bootstrap())) {
            JavaClients.get(admin.deleteRecords(Map.of(partition(), RecordsToDelete.beforeOffset(offset)))
                    .all());
        }
        start = offset;
    }

    void assertFirstSegmentCanBeDeleted() {
        Path first = segments(node).get(0);
        deleteBefore(RECORDS / 2);
        scene.watch().await("the deletion of " + first, () -> assertThat(first).doesNotExist());
    }

    /** Readers get all records at once, and again when its node leads with the same bytes as the other replicas. */
    void assertWholeAndDelete() {
        assertReadable();
        awaitEqualReplicas();
        awaitLeader();
        assertReadable();
        scene.deleteTopic(topic);
    }

    private void awaitEqualReplicas() {
        scene.watch()
                .await(
                        "equal replicas of " + topic,
                        () -> assertThat(replicas.stream()
                                        .map(holder -> segments(holder).stream()
                                                .map(Folders::read)
                                                .collect(Collectors.joining()))
                                        .map(bytes -> bytes.length() + " characters with the hash " + bytes.hashCode())
                                        .toList())
                                .satisfies(
                                        copies -> assertThat(Set.copyOf(copies)).hasSize(1)));
    }

    private List<Path> segments(int holder) {
        return scene.node(holder).folderOf(partition()).stream()
                .flatMap(folder -> Folders.files(folder).stream())
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    private static String value(long offset) {
        return offset + "x".repeat(RECORD_BYTES);
    }
}
