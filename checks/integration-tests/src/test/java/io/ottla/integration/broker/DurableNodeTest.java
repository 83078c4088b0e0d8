package io.ottla.integration.broker;

import static io.ottla.integration.broker.OperatedNodes.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One setting makes records, offsets, transactions and queues durable, and the write-ahead log brings them back (safety rule R14). */
@Tag("nodes")
@Tag("part:broker")
class DurableNodeTest {
    private static final TopicPartition ORDERS = new TopicPartition(TOPIC, 0);
    private static final List<String> COORDINATORS =
            List.of("offsets.topic", "transaction.state.log", "share.coordinator.state.topic");

    @TempDir
    Path root;

    @Test
    void segmentsThatLostTheirEndsGetThemBack() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(root, 1)) {
            nodes.set(1, "log.flush.interval.messages", "1");
            COORDINATORS.forEach(topic -> nodes.set(1, topic + ".num.partitions", "1"));
            nodes.start(1);
            nodes.fill(1, 1);
            work(nodes, 10);
            Map<Path, byte[]> before = files(nodes);
            work(nodes, 20);
            nodes.awaitWhole(1, 104);
            Map<Path, byte[]> left = files(nodes);
            before.keySet().removeIf(file -> !file.toString().endsWith(".log"));
            assertThat(before)
                    .hasSize(4)
                    .allSatisfy((file, bytes) -> assertThat(left.get(file)).hasSizeGreaterThan(bytes.length));
            left.putAll(before);

            // Even a kill closes the logs of a node in this JVM.
            nodes.kill(1);
            for (Path file : files(nodes).keySet()) {
                Files.delete(file);
            }
            for (Map.Entry<Path, byte[]> file : left.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
            nodes.start(1);

            nodes.awaitWhole(1, 104);
            assertWorked(nodes, 20);
        }
    }

    private static void work(OperatedNodes nodes, long offset) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", nodes.bootstrap(), "transactional.id", "payment-" + offset);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                Admin admin = nodes.admin()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "paid"));
            producer.commitTransaction();
            admin.alterConsumerGroupOffsets("readers", Map.of(ORDERS, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
            admin.alterShareGroupOffsets("workers", Map.of(ORDERS, offset))
                    .all()
                    .get();
        }
    }

    private static void assertWorked(OperatedNodes nodes, long offset) throws Exception {
        try (Admin admin = nodes.admin()) {
            String id = "payment-" + offset;
            assertThat(admin.describeTransactions(List.of(id))
                            .description(id)
                            .get()
                            .state()
                            .toString())
                    .endsWith("Commit");
            assertThat(admin.listConsumerGroupOffsets("readers")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .hasEntrySatisfying(
                            ORDERS, committed -> assertThat(committed.offset()).isEqualTo(offset));
            assertThat(admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo("workers")
                            .get())
                    .hasEntrySatisfying(
                            ORDERS, queue -> assertThat(queue.startOffset()).isEqualTo(offset));
        }
    }

    /** A running node renames its temporary files meanwhile. */
    private static Map<Path, byte[]> files(OperatedNodes nodes) {
        return Awaitility.await()
                .ignoreExceptionsMatching(failure ->
                        failure instanceof NoSuchFileException || failure.getCause() instanceof NoSuchFileException)
                .until(() -> read(nodes), _ -> true);
    }

    private static Map<Path, byte[]> read(OperatedNodes nodes) throws IOException {
        Map<Path, byte[]> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(nodes.data(1).resolve("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readAllBytes(file));
            }
        }
        return contents;
    }
}
